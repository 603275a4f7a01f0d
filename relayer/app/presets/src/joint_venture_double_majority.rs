//! A joint venture of groups of very different sizes: a proposal needs a majority of both the members and the groups.

use folkmoot_api::charter::{Basis, CharterSpec, Weighting};
use folkmoot_rules::Rule;

use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "joint-venture-double-majority",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let mut charter = setting.plain(Rule::double_majority());
    charter.weighting = Weighting {
        basis: Basis::ByMembers,
        cap: None,
    };
    charter.upstream.round.rule = Rule::double_majority();
    charter
}
