//! A federation: groups stay autonomous and decide a few things together.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Covers, ElectorateKind, Procedure, Proposers, Round};
use folkmoot_api::msg::Standing;
use folkmoot_rules::Rule;

use super::setting::with;
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "federation",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let lasting = Rule::two_thirds();
    let mut charter = with(
        setting.plain(Rule::majority()),
        [setting.membership(lasting), setting.foundations(lasting)],
    );
    for procedure in &mut charter.procedures {
        procedure.electorate = ElectorateKind::GroupSeats;
    }
    if setting.budget_above.is_empty() {
        return charter;
    }
    let round = || Round::new(Rule::majority(), setting.week());
    let budget = Procedure {
        electorate: ElectorateKind::GroupSeats,
        ..setting.budget(round())
    };
    // This procedure comes after the budget procedure, so it covers only the smaller payments.
    let small = Covers::Kinds(vec![ActionKind::Spend]);
    let own = Procedure {
        electorate: ElectorateKind::Representatives,
        proposers: Proposers::Standing(Standing::Observer),
        ..Procedure::new("own matters", small, round())
    };
    with(charter, [budget, own])
}
