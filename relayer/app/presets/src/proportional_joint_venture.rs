//! A joint venture in which each group's weight is its number of members. Changes to the rules or the membership also
//! need a majority of the groups.

use folkmoot_api::charter::{Basis, CharterSpec, Weighting};
use folkmoot_rules::Rule;

use super::setting::with;
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "proportional-joint-venture",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let charter = CharterSpec {
        weighting: Weighting {
            basis: Basis::ByMembers,
            cap: None,
        },
        ..setting.plain(Rule::majority())
    };
    // Otherwise the largest group could rewrite the charter or expel the others on its own.
    let guarded = Rule::double_majority();
    with(
        charter,
        [setting.foundations(guarded), setting.membership(guarded)],
    )
}
