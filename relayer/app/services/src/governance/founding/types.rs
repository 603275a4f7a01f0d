//! The inputs and results of founding a complete group. Amounts are in the currency's smallest unit.

use folkmoot_api::meetings::MeetingRules;
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_protocol::site_api::founding::GroupRequest;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::opening::OpeningMoney;

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CompleteGroupRequest {
    /// With `bylaws`, elections are open, so that the first one needs no tellers.
    pub group: GroupRequest,
    /// One line, which the group adopts without a vote.
    #[serde(default)]
    pub purpose: String,
    #[serde(default)]
    pub setup: Setup,
}

/// What a group starts with besides its charter and its members.
#[derive(Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "GroupSetup")]
pub struct Setup {
    pub special_rules: Option<SpecialRules>,
    /// Lets voting close with a meeting.
    pub meetings: Option<MeetingRules>,
    /// Makes the group a federation with this many founding cooperatives.
    pub federation_voters: Option<u32>,
    /// Whether the invitees owe dues and get notices even if they never sign in.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub members_already: bool,
    /// Leave out the people who have no office, date or amount.
    pub people: Vec<PersonDetails>,
    /// A draft for the treasurer.
    pub money: OpeningMoney,
}

/// A position in `seats` or in `invitees`, counted from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ListedPerson")]
pub enum Listed {
    Seat(usize),
    Invitee(usize),
}

#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PersonDetails {
    pub person: Listed,
    /// They are reserved until other members have confirmed the person.
    #[serde(default)]
    pub offices: Vec<FirstTerm>,
    /// Such as `2019-05-01`. It appears in the register, and gives no right to vote.
    pub joined_on: Option<String>,
    /// The share capital that the person has paid in. It is a draft for the treasurer.
    #[serde(default)]
    pub share: i64,
    /// Negative if the person has paid in advance. It is a draft for the treasurer.
    #[serde(default)]
    pub owed: i64,
    /// The amount that the person pays for each period of the usual dues. It is a draft for the treasurer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dues: Option<u64>,
    /// A co-op's votes in a federation with fixed weights. It joins with one, and the federation then decides on these.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub votes: Option<u64>,
}

#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FirstTerm {
    pub role: String,
    /// In Unix seconds. By default, a whole term from the confirmation.
    pub until: Option<u64>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct FirstOfficers {
    /// The people whose offices are still reserved.
    pub waiting: Vec<WaitingOfficer>,
    /// How many other members must confirm each of them.
    pub needed: u32,
    /// Set while too few invited members have joined. That wait ends at this Unix time at the latest.
    pub waits_until: Option<u64>,
    /// Whether confirming waits for more than half of the founding groups and delegates, which has no time limit.
    #[serde(default)]
    pub waits_for_voters: bool,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct WaitingOfficer {
    /// As the founder wrote it, because the person who used the link can change their name.
    pub name: String,
    /// Absent until the person has joined.
    pub member: Option<SeatId>,
    pub offices: Vec<FirstTerm>,
    pub confirmed_by: Vec<SeatId>,
    pub may_confirm: bool,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficerConfirmation {
    pub members: Vec<SeatId>,
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Default, Serialize, Deserialize, JsonSchema)]
pub struct Checklist {
    /// Empty once the group has settled in.
    pub steps: Vec<ChecklistStep>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct ChecklistStep {
    /// One of `members`, `officers`, `books` and `decision`.
    pub id: String,
    pub title: String,
    /// Says how far the step is, and who has to act.
    pub status: String,
    pub is_done: bool,
    pub path: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewJoiningDates {
    pub dates: Vec<JoiningDate>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct JoiningDate {
    pub member: SeatId,
    /// Such as `2019-05-01`. Without it, the register shows the day on which the member joined the site.
    pub day: Option<String>,
}
