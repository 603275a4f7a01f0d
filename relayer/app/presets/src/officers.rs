//! The officers and meetings that any type of group can start with, in addition to its preset's charter.

use folkmoot_api::books::TREASURER_ROLE;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::{CharterSpec, Filling, Role};
use folkmoot_api::founding::SetUp;
use folkmoot_api::meetings::{MIN_VOTING, MeetingRules};
use folkmoot_api::special_rules::{SpecialRules, is_unlimited_role};
use folkmoot_rules::Seconds;

use crate::bylaws::default_bylaws;

/// The role that leads meetings.
pub const CHAIR: &str = "chair";
/// The role that keeps the minutes.
pub const SECRETARY: &str = "secretary";
/// The role that keeps the books. The contract recognises it by this name.
pub const TREASURER: &str = TREASURER_ROLE;
/// The directors' role. It decides nothing unless a special rule names it.
pub const BOARD: &str = "board";

/// The founder's choices about offices.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Offices {
    /// The number of directors. `None` keeps the preset's board, if it has one.
    pub board: Option<u32>,
    /// Whether members take turns as chair, secretary and treasurer. A board is always elected.
    pub rotation: bool,
}

/// Builds a role with one place, which the members fill for a year.
#[must_use]
pub fn office(name: &str) -> Role {
    let duties = match name {
        CHAIR => "calls and leads the meetings",
        SECRETARY => "keeps what was decided",
        TREASURER => "keeps the accounts",
        BOARD => "oversees the business between the members' meetings",
        _ => "",
    };
    Role {
        name: name.to_owned(),
        duties: duties.to_owned(),
        commitment: "a few hours a month".to_owned(),
        term: Some(Seconds::days(365)),
        places: 1,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    }
}

/// Puts a chair, a secretary, a treasurer and any board first among the roles. They replace roles of the same names.
pub fn add_offices(charter: &mut CharterSpec, offices: Offices) {
    let filling = if offices.rotation {
        Filling::Rotation
    } else {
        Filling::Decision
    };
    let mut roles = Vec::from([CHAIR, SECRETARY, TREASURER].map(|name| Role {
        filling,
        ..office(name)
    }));
    roles.extend(offices.board.map(|places| Role {
        places,
        ..office(BOARD)
    }));
    charter
        .roles
        .retain(|own| roles.iter().all(|added| added.name != own.name));
    charter.roles.splice(0..0, roles);
}

/// Returns rules under which a meeting with two weeks' notice decides on the day.
#[must_use]
pub const fn meeting_rules() -> MeetingRules {
    MeetingRules::new(Seconds::days(14), Seconds(MIN_VOTING))
}

/// Returns the usual settings for a charter: meetings decide, and elected officers stay until they have successors.
#[must_use]
pub fn set_up(charter: &CharterSpec) -> SetUp {
    let holds_over = |role: &&Role| {
        role.filling == Filling::Decision
            && role.term.is_some()
            && role.allowance.is_none()
            && !is_unlimited_role(charter, &role.name)
    };
    let mut rules = SpecialRules::default();
    let elected = charter.roles.iter().filter(holds_over);
    rules.holdover.extend(elected.map(|role| role.name.clone()));
    let mut settings = SetUp::default();
    settings.meetings = Some(meeting_rules());
    settings.special_rules = (!rules.holdover.is_empty()).then_some(rules);
    settings
}

/// Returns bylaws with open elections. A secret election needs tellers, whom only a vote can appoint.
#[must_use]
pub fn bylaws(charter: &CharterSpec, ballot_box: &str) -> Bylaws {
    Bylaws {
        secret_elections: false,
        ..default_bylaws(charter, ballot_box)
    }
}
