//! A cell: a small core team with contributors around it, and optionally an oversight group that reviews its decisions.

use folkmoot_api::charter::{CharterSpec, Proposers};
use folkmoot_api::msg::Standing;
use folkmoot_rules::Rule;

use super::setting::{round, with};
use super::{Blueprint, Setting};

/// The core team stays below ten, so that everyone can still talk to everyone else.
const CORE_TEAM: u32 = 9;

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "cell",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let consent = Rule::sociocratic_circles();
    let mut budget = setting.budget(round(consent, setting.week()));
    budget.stages.extend(setting.house_may_stop());
    let mut foundations = setting.foundations(consent);
    foundations.stages.extend(setting.house_must_agree());
    let mut charter = setting.plain(consent);
    for procedure in &mut charter.procedures {
        procedure.proposers = Proposers::Standing(Standing::Contributor);
    }
    charter.core_limit = Some(CORE_TEAM);
    with(charter, [budget, foundations])
}
