//! A sociocratic circle: a team that decides by consent, so a proposal passes unless someone objects.

use folkmoot_api::charter::{CharterSpec, Filling, Role};
use folkmoot_rules::{Rule, Seconds};

use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "sociocratic-circle",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    CharterSpec {
        roles: vec![
            role(
                "facilitator",
                "leads the rounds, so that everybody is heard",
            ),
            role(
                "secretary",
                "keeps what was decided, and calls the meetings",
            ),
        ],
        ..setting.plain(Rule::sociocratic_circles())
    }
}

/// Builds a role that is also filled by consent: a nominee is elected unless someone objects.
fn role(name: &str, duties: &str) -> Role {
    Role {
        name: name.to_owned(),
        duties: duties.to_owned(),
        commitment: "some hours a week".to_owned(),
        term: Some(Seconds::days(182)),
        places: 1,
        filling: Filling::Acclamation {
            window: Seconds::days(3),
        },
        apprentice: true,
        allowance: None,
    }
}
