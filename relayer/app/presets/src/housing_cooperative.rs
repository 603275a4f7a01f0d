//! A housing cooperative: one vote per household, and a high threshold for removing a member.

use folkmoot_api::charter::{CharterSpec, Delegating, Filling, Role};
use folkmoot_rules::{Rule, Seconds};

use super::setting::{round, with};
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "housing-cooperative",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let elected = |name: &str, duties: &str| Role {
        name: name.to_owned(),
        duties: duties.to_owned(),
        commitment: "some hours a month".to_owned(),
        term: Some(Seconds::days(365)),
        places: 1,
        filling: Filling::Acclamation {
            window: Seconds::days(7),
        },
        apprentice: true,
        allowance: None,
    };
    let plain = CharterSpec {
        roles: vec![
            elected("treasurer", "keeps the accounts, and proposes the budget"),
            elected("caretaker", "sees to repairs"),
        ],
        delegation: Delegating::InVotes,
        ..setting.plain(Rule::majority())
    };
    let budget = setting.budget(round(Rule::two_thirds(), setting.week()));
    with(
        plain,
        [
            budget,
            setting.membership(Rule::three_quarters()),
            setting.foundations(Rule::three_quarters()),
        ],
    )
}
