//! A stakeholder group: the people whom a project serves. They guard its purpose, ratify its terms and can veto its
//! decisions, but they can't direct it.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_rules::{Base, Count, Ratio, Rule, Seconds, Threshold};

use super::setting::with;
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "stakeholder-group",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    // This is shorter than the week that the group promises for reviews, so that a veto is decided in time.
    let round = Round::new(majority_of_seats(), setting.period(Seconds::days(5)));
    let veto = Procedure::new("veto", Covers::Kinds(vec![ActionKind::Veto]), round);
    let mut charter = setting.plain(Rule::consensus_minus_one());
    charter.upstream.round.rule = majority_of_seats();
    with(charter, [veto])
}

/// Counts against all seats, so that two out of five can never veto or ratify.
const fn majority_of_seats() -> Rule {
    Rule::Threshold(Threshold {
        quorum: Ratio::HALF,
        threshold: Ratio::HALF,
        strict: true,
        base: Base::Eligible,
        count: Count::Seats,
    })
}
