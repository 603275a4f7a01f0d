//! Errors about invitations.

use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a batch of invitations, a claim or a founding officer is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InvitationError {
    #[code("invitation.wrong_count")]
    #[error("a batch has 1 to {limit} invitations, not {found}")]
    Count { limit: u32, found: u32 },
    #[code("invitation.hash_length")]
    #[error("a list hash or root has 32 bytes, not {found}")]
    Hash { found: usize },
    #[code("invitation.founding_batch_invalid")]
    #[error(
        "a group invites its founding members once, and waits for them until {latest} (unix seconds) at most"
    )]
    Founders { latest: u64 },
    #[code("invitation.officer_not_appointed")]
    #[error("a membership officer can invite people only if the role is filled by decision")]
    NotAppointed,
    #[code("invitation.unknown_batch")]
    #[error("there is no batch of invitations {batch}")]
    Unknown { batch: u32 },
    #[code("invitation.not_inviter")]
    #[error("only seat {inviter} can issue the invitations of batch {batch}")]
    NotInviter { batch: u32, inviter: SeatId },
    #[code("invitation.expired")]
    #[error("the invitation expired at {until} (unix seconds)")]
    Expired { until: u64 },
    #[code("invitation.not_issued")]
    #[error("the invitation was replaced, revoked or never issued")]
    NotIssued,
    #[code("invitation.signature_invalid")]
    #[error("the invitation's key did not sign this claim")]
    Signature,
    #[code("invitation.already_used")]
    #[error("the invitation has been used by seat {seat}")]
    Used { seat: SeatId },
    #[code("invitation.waiting_for_founders")]
    #[error(
        "{claimed} of {count} founding members have joined: the group waits for most of them until {until} (unix seconds)"
    )]
    Waiting {
        claimed: u32,
        count: u32,
        until: u64,
    },
    #[code("invitation.set_up_invalid")]
    #[error("a group is set up once, and its only founding document is its purpose")]
    SetUp,
    #[code("invitation.unlimited_role")]
    #[error("role '{role}' has unlimited powers, so only the members can fill it")]
    UnlimitedRole { role: String },
    #[code("invitation.officer_invalid")]
    #[error("role '{role}' is reserved twice for one person, or for somebody who isn't invited")]
    Officer { role: String },
    #[code("invitation.first_term_out_of_range")]
    #[error("the first term in role '{role}' must end in the future, and within one full term")]
    FirstTerm { role: String },
    #[code("invitation.role_reserved")]
    #[error("role '{role}' is reserved for a founding officer")]
    Reserved { role: String },
    #[code("invitation.nothing_to_confirm")]
    #[error("none of these officers is waiting for your confirmation")]
    NothingToConfirm,
}
