//! Errors about special rules, and the decisions of boards and officers.

use super::Because;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that special rules are invalid, or forbid something.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SpecialRuleError {
    #[code("special_rule.invalid")]
    #[error("the rule '{rule}' {why}")]
    Invalid { rule: String, why: Because },
    #[code("special_rule.office_needs_recall_rule")]
    #[error(
        "an office needs a rule for recalls with at most 75% of the votes cast, a quorum of at most two thirds, and at most 60 days"
    )]
    NoRecall,
    #[code("special_rule.needs_equal_votes")]
    #[error("a limit or a quorum that counts people needs equal votes")]
    Unequal,
    #[code("special_rule.holdover_not_allowed")]
    #[error(
        "role '{role}' rotates, or has an allowance or unlimited powers, so it must end with its term"
    )]
    Holdover { role: String },
    #[code("special_rule.unknown")]
    #[error("the group has no rule '{rule}'")]
    Unknown { rule: String },
    #[code("special_rule.not_covered")]
    #[error("the rule '{rule}' doesn't cover this proposal")]
    NotCovered { rule: String },
    #[code("special_rule.version_changes_rules")]
    #[error("the new version falls under other rules, so it must be a new proposal")]
    OtherRules,
    #[code("special_rule.office_cannot_use_meeting")]
    #[error("an office's decision can't wait for a members' meeting")]
    NoMeeting,
    #[code("special_rule.upstream_cannot_use_meeting")]
    #[error("a proposal to a parent group can't name a meeting")]
    UpstreamMotion,
    #[code("special_rule.group_cannot_vote_by_proposing")]
    #[error("a member group can't vote by proposing, because its members decide its vote")]
    UpstreamVote,
    #[code("special_rule.prevents_secrecy")]
    #[error("choosing consent would take away the right to a secret ballot")]
    PreventsSecrecy,
    #[code("special_rule.office_too_empty")]
    #[error(
        "the members have filled {chosen} of the office's {places} places, and it needs more than half"
    )]
    CannotAct { chosen: u32, places: u32 },
    #[code("special_rule.payment_limit_exceeded")]
    #[error("the office can pay at most {limit} now, not {amount}")]
    PaymentLimit { limit: String, amount: String },
    #[code("special_rule.people_limit_exceeded")]
    #[error("the office's yearly number of people has {left} left, not {found}")]
    PeopleLimit { left: u32, found: u32 },
    #[code("special_rule.seat_protected")]
    #[error("only the members can decide this, because seat {seat} {why}")]
    Protected { seat: SeatId, why: Because },
    #[code("special_rule.first_group_needs_members")]
    #[error("only the members can admit the first member group")]
    FirstGroup,
    #[code("special_rule.already_proposed")]
    #[error("proposal {proposal} is already about this")]
    Pending { proposal: ProposalId },
    #[code("special_rule.outdated")]
    #[error("the members have changed the office or the rules since this was proposed")]
    Outdated,
    #[code("special_rule.overturned")]
    #[error("the members have overturned this decision")]
    Overturned,
    #[code("special_rule.admission_overturned")]
    #[error("the members overturned this admission in the past year")]
    AdmissionOverturned,
    #[code("special_rule.appeal_cannot_be_withdrawn")]
    #[error("an appeal can't be withdrawn")]
    AppealStands,
}
