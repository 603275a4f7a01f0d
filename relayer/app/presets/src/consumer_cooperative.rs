//! A consumer cooperative: many members with one vote each, of whom only some take part in each decision.

use folkmoot_api::charter::{CharterSpec, Delegating, Filling, Role};
use folkmoot_rules::{Ratio, Rule, Seconds};

use super::setting::{round, with};
use super::{Adjustment, Blueprint, Setting, deciding};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "consumer-cooperative",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let elected = |name: &str, duties: &str| Role {
        name: name.to_owned(),
        duties: duties.to_owned(),
        commitment: "a few hours a month".to_owned(),
        term: Some(Seconds::days(365)),
        places: 1,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    };
    let plain = CharterSpec {
        roles: vec![
            elected("chair", "calls and leads the members' meetings"),
            elected("treasurer", "keeps the accounts, and proposes the budget"),
            Role {
                places: 3,
                ..elected(
                    "board",
                    "oversees the business between the members' meetings",
                )
            },
        ],
        delegation: Delegating::InVotes,
        ..setting.plain(Rule::majority())
    };
    let budget = setting.budget(round(Rule::two_thirds(), setting.week()));
    let mut charter = with(plain, [budget, setting.foundations(Rule::two_thirds())]);
    let low_quorum = Adjustment {
        quorum: Ratio::new(1, 4).ok(),
        ..Adjustment::default()
    };
    let rounds = charter.procedures.iter_mut().filter_map(deciding);
    for round in rounds.chain([&mut charter.upstream.round]) {
        low_quorum.apply(round);
    }
    charter
}
