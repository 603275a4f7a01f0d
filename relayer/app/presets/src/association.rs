//! An association: a majority decides, and the offices rotate.

use folkmoot_api::charter::{CharterSpec, Delegating, Filling, Role};
use folkmoot_rules::{Rule, Seconds};

use super::setting::with;
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "association",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    // The terms differ in length, so that the offices don't all rotate at once.
    let offices = [
        ("chair", "calls and leads the meetings", 91),
        ("secretary", "keeps what was decided", 182),
        ("treasurer", "keeps the accounts", 365),
    ];
    let roles = offices.map(|(name, duties, days)| Role {
        name: name.to_owned(),
        duties: duties.to_owned(),
        commitment: "some hours a month".to_owned(),
        term: Some(Seconds::days(days)),
        places: 1,
        filling: Filling::Rotation,
        apprentice: true,
        allowance: None,
    });
    let plain = CharterSpec {
        roles: roles.into(),
        delegation: Delegating::InVotes,
        ..setting.plain(Rule::majority())
    };
    with(plain, [setting.foundations(Rule::two_thirds())])
}
