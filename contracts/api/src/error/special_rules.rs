//! Errors about special rules, and the decisions of boards and officers.

use folkmoot_rules::{ProposalId, SeatId};
use thiserror::Error;

/// The reason that special rules are invalid, or forbid something.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SpecialRuleError {
    #[error("the rule '{rule}' {why}")]
    Invalid { rule: String, why: &'static str },
    #[error(
        "an office needs a rule for recalls with at most 75% of the votes cast, a quorum of at most two thirds, and at most 60 days"
    )]
    NoRecall,
    #[error("a limit or a quorum that counts people needs equal votes")]
    Unequal,
    #[error(
        "role '{role}' rotates, or has an allowance or unlimited powers, so it must end with its term"
    )]
    Holdover { role: String },
    #[error("the group has no rule '{rule}'")]
    Unknown { rule: String },
    #[error("the rule '{rule}' doesn't cover this proposal")]
    NotCovered { rule: String },
    #[error("the new version falls under other rules, so it must be a new proposal")]
    OtherRules,
    #[error("an office's decision can't wait for a members' meeting")]
    NoMeeting,
    #[error("a proposal to a parent group can't name a meeting")]
    UpstreamMotion,
    #[error("a member group can't vote by proposing, because its members decide its vote")]
    UpstreamVote,
    #[error("choosing consent would take away the right to a secret ballot")]
    PreventsSecrecy,
    #[error(
        "the members have filled {chosen} of the office's {places} places, and it needs more than half"
    )]
    CannotAct { chosen: u32, places: u32 },
    #[error("the office can pay at most {limit} now, not {amount}")]
    PaymentLimit { limit: String, amount: String },
    #[error("the office's yearly number of people has {left} left, not {found}")]
    PeopleLimit { left: u32, found: u32 },
    #[error("only the members can decide this, because seat {seat} {why}")]
    Protected { seat: SeatId, why: &'static str },
    #[error("only the members can admit the first member group")]
    FirstGroup,
    #[error("proposal {proposal} is already about this")]
    Pending { proposal: ProposalId },
    #[error("the members have changed the office or the rules since this was proposed")]
    Outdated,
    #[error("the members have overturned this decision")]
    Overturned,
    #[error("the members overturned this admission in the past year")]
    AdmissionOverturned,
    #[error("an appeal can't be withdrawn")]
    AppealStands,
}
