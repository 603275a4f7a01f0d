//! The queries and results of the operations that read groups. Times are in Unix seconds.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::ElectionResult;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{Cast, LinkState, Origin, Standing, TextView};
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{Electorate, Outcome, ProposalId, Rule, SeatId, Status, Tally};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::governance::ventures::silence::SilentPartner;

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct OwnGroup {
    pub address: String,
    pub name: String,
    /// The group in which you have a seat, and sign. For a joint group, it is one of the partners.
    pub home: String,
    /// Your seat in `home`.
    pub seat: SeatId,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct GroupDetails {
    pub address: String,
    pub name: String,
    /// Whether only members can read the members' names.
    pub hides_names: bool,
    /// Whether only members can read the group at all.
    pub members_only: bool,
    /// The number of members who have a vote, and their votes.
    pub electorate: Electorate,
    /// The number of proposals so far, which is also the latest proposal's number.
    pub proposals: u64,
    /// The money that proposals can spend, in each denomination's smallest unit. Books have one such as `books~EUR`.
    pub common_fund: Vec<Coin>,
    /// The addresses of the joint groups in which this group is a partner.
    pub joint_groups: Vec<String>,
    /// A joint group's partners that have ignored its votes, or whose site hasn't answered, for 14 days or more.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub silent_partners: Vec<SilentPartner>,
    /// The rules in force.
    pub charter: CharterSpec,
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MemberQuery {
    /// Whether to include former members. The default is false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former: Option<bool>,
    /// The previous page's `next`. Omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// The most results to return. The default is 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 200))]
    pub limit: Option<u32>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct GroupMember {
    pub seat: SeatId,
    /// A placeholder with the seat's number, if you may not read the name or it was erased.
    pub name: String,
    pub holder: Holder,
    pub standing: Standing,
    /// The member's number of votes.
    pub weight: u64,
    /// The names of the roles that the member holds now.
    pub roles: Vec<String>,
    /// In Unix seconds.
    pub since: u64,
    /// For a former member, when the membership ended, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left_at: Option<u64>,
    /// For a partner group, whether it has joined yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<LinkState>,
}

/// A summary of a proposal's `status`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProposalState {
    /// A notice period, the vote, a delay or a review is running.
    Open,
    /// It has been carried out, or can be.
    Passed,
    /// It has ended without being carried out.
    Failed,
}

impl ProposalState {
    pub const fn of(status: Status) -> Self {
        match status {
            Status::Passed | Status::Executed | Status::ExecutionFailed => Self::Passed,
            status if status.is_final() => Self::Failed,
            _ => Self::Open,
        }
    }
}

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProposalQuery {
    /// Lists only the proposals in this state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<ProposalState>,
    /// The previous page's `next`. Omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// The most results to return. The default is 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 200))]
    pub limit: Option<u32>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProposalSummary {
    pub proposal: ProposalId,
    pub title: String,
    pub state: ProposalState,
    pub status: Status,
    pub origin: Origin,
    /// When the current version opened, in Unix seconds.
    pub opened_at: u64,
    /// When voting ends at the latest, in Unix seconds.
    pub closes_at: u64,
    /// The number of members who have voted.
    pub voted: u32,
    /// The number of members who can vote on it, and their votes.
    pub electorate: Electorate,
    /// For a group's own vote on a joint decision, `state` and `status` describe only that vote, and this has the result
    /// that counts. Absent if this site can't read the joint proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub joint: Option<JointResult>,
    /// The role whose holders vote on it, such as `board`. Absent if the members vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
}

/// The state of a joint proposal, in the highest group that decides it.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct JointResult {
    pub group: String,
    pub proposal: ProposalId,
    pub state: ProposalState,
    pub status: Status,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProposalDetails {
    #[serde(flatten)]
    pub summary: ProposalSummary,
    /// The state as the web app words it, such as "waiting for transfer". It follows the request's `Accept-Language`.
    #[serde(default)]
    pub state_text: String,
    /// Identifies the version that is voted on. In a private group, it covers the references and not the texts.
    pub content_hash: HexBinary,
    /// For a vote on another group's proposal, `text` and `actions` are that proposal's. Both are absent if this site
    /// can't read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<TextView>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actions: Option<Vec<Action>>,
    /// The payees of payments from the books as the web app names them, by the address in `spend`. A supplier's name is
    /// in quotation marks. Absent if there are none that you may read.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub payees: BTreeMap<String, String>,
    /// True if all its payments were cancelled after it was executed. Absent otherwise, and for a non-member.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_payment_cancelled: bool,
    pub rule: Rule,
    /// The special rules that apply, and any appeal. Absent if only the charter applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub applied_rule: Option<AppliedRule>,
    /// Until when members can appeal by proposing `rescind`, in Unix seconds. Absent if they can't.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub appeal_until: Option<u64>,
    pub is_secret: bool,
    pub result: ProposalResult,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProposalResult {
    pub outcome: Outcome,
    /// In Unix seconds. Absent until the vote is decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided_at: Option<u64>,
    /// Absent during a notice period, for an election, and for a secret ballot until it is counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tally: Option<Tally>,
    /// An election's candidates, in the order of `election.support`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<Vec<SeatId>>,
    /// The count of an election that has been decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub election: Option<ElectionResult>,
}

/// A member's latest ballot. For a secret ballot, it shows only that the member has voted.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct RecordedBallot {
    pub seat: SeatId,
    /// Absent if the seat has gone to another person since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The vote. This, `weight` and `at` are absent for an election or a secret ballot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cast: Option<Cast>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<u64>,
    /// In Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// In an open election, the candidates whom the member chose.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<Vec<SeatId>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum InboxKind {
    /// A proposal or an election that waits for you.
    Vote,
    /// Anything else that needs an answer.
    Task,
    /// A reply, a mention, or a comment on your proposal.
    Comment,
    /// One of your bookings.
    Booking,
    /// A meeting that hasn't begun.
    Meeting,
    /// Something that happened lately and needs no answer.
    Update,
}

/// An item of the home page's list. Its texts follow the request's `Accept-Language`.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct InboxEntry {
    /// Stays the same for as long as the item exists.
    pub id: String,
    pub kind: InboxKind,
    /// The address of your own group, even for an item of a joint group. Shared resources belong to none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub title: String,
    /// One line that names the group, the subject and the deadline.
    pub headline: String,
    /// The page on which you can deal with it.
    pub url: String,
    /// When it arose, in Unix seconds, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<u64>,
    /// The deadline, or the start of a booking or a meeting, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<u64>,
}
