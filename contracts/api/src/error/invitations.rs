//! Errors about invitations.

use folkmoot_rules::SeatId;
use thiserror::Error;

/// The reason that a batch of invitations, a claim or a founding officer is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InvitationError {
    #[error("a batch has 1 to {limit} invitations, not {found}")]
    Count { limit: u32, found: u32 },
    #[error("a list hash or root has 32 bytes, not {found}")]
    Hash { found: usize },
    #[error(
        "a group invites its founding members once, and waits for them until {latest} (unix seconds) at most"
    )]
    Founders { latest: u64 },
    #[error("a membership officer can invite people only if the role is filled by decision")]
    NotAppointed,
    #[error("there is no batch of invitations {batch}")]
    Unknown { batch: u32 },
    #[error("only seat {inviter} can issue the invitations of batch {batch}")]
    NotInviter { batch: u32, inviter: SeatId },
    #[error("the invitation expired at {until} (unix seconds)")]
    Expired { until: u64 },
    #[error("the invitation was replaced, revoked or never issued")]
    NotIssued,
    #[error("the invitation's key did not sign this claim")]
    Signature,
    #[error("the invitation has been used by seat {seat}")]
    Used { seat: SeatId },
    #[error(
        "{claimed} of {count} founding members have joined: the group waits for most of them until {until} (unix seconds)"
    )]
    Waiting {
        claimed: u32,
        count: u32,
        until: u64,
    },
    #[error("a group is set up once, and its only founding document is its purpose")]
    SetUp,
    #[error("role '{role}' has unlimited powers, so only the members can fill it")]
    UnlimitedRole { role: String },
    #[error("role '{role}' is reserved twice for one person, or for somebody who isn't invited")]
    Officer { role: String },
    #[error("the first term in role '{role}' must end in the future, and within one full term")]
    FirstTerm { role: String },
    #[error("role '{role}' is reserved for a founding officer")]
    Reserved { role: String },
    #[error("none of these officers is waiting for your confirmation")]
    NothingToConfirm,
}
