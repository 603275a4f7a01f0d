//! Messages between groups: mirrors, votes, notices, review responses and links.

use cosmwasm_std::HexBinary;
use folkmoot_rules::{Height, ReviewMode, Seconds, Signal, UpstreamBallot};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ProposalId, is_false};
use crate::action::Ground;

/// A parent group's request for a member group's vote.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct MirrorSpec {
    /// The joint proposal's number in the parent group.
    pub proposal: ProposalId,
    /// The joint proposal's version. A newer version supersedes the earlier mirror.
    pub version: u32,
    /// The joint proposal's title, which the mirror also uses.
    pub title: String,
    /// The joint proposal's content hash, which the mirror also uses.
    pub content_hash: HexBinary,
    /// When voting ends in the parent group, in Unix seconds.
    pub deadline: u64,
    /// The block in which the topmost joint proposal opened. Every level uses its electorate from the start of that block.
    pub origin_height: Height,
    /// How many levels the request has been passed down, from 1 to 8.
    pub depth: u8,
    /// True if the request is for the joint proposal's fallback vote. Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub fallback: bool,
}

/// A member group's vote on a joint proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SignalSpec {
    /// The joint proposal's number in the parent group.
    pub proposal: ProposalId,
    /// The version of the joint proposal that the members voted on.
    pub version: u32,
    /// True if the vote is for the joint proposal's fallback vote. Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub fallback: bool,
    /// The mirror's proposal number in the member group.
    pub mirror: ProposalId,
    /// The group's vote, computed from the mirror's result.
    pub ballot: UpstreamBallot,
    /// True if one of the member group's `group_accounts` sent the `roll_up`.
    pub by_group_account: bool,
}

/// The parent group's response to a member group's vote.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Verdict {
    /// The vote was counted.
    Counted,
    /// The vote arrived at or after the joint deadline, and doesn't count.
    Late,
    /// The joint proposal, or that version of it, had already ended.
    Superseded,
    /// The link has ended, or the group has no voting seat that was asked.
    Moot,
}

/// A decision that a reviewed group refers to its oversight group.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct NoticeSpec {
    /// The proposal's number in the reviewed group.
    pub proposal: ProposalId,
    /// The version that is being reviewed, starting at 1.
    pub version: u32,
    /// The proposal's title in the reviewed group.
    pub title: String,
    /// The SHA-256 hash that identifies the version's title, text and actions.
    pub content_hash: HexBinary,
    /// Whether the oversight group must approve the decision or can only veto it.
    pub mode: ReviewMode,
    /// When the review window ends, in Unix seconds.
    pub until: u64,
    /// How many blocks must also pass before the window ends.
    #[serde(alias = "least_blocks")]
    pub min_height_delta: u64,
}

/// The response data of `take_notice`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum NoticeAnswer {
    /// The notice was accepted, and the review window is running.
    Taken {},
    /// The notice was rejected, and no window started.
    Refused {
        /// The error message.
        why: String,
    },
    /// The notice was accepted for an oversight group on another site. A decision that can be vetoed waits for `release`,
    /// however long that takes. The decision lapses if the link ends first.
    Held {},
}

/// An oversight group's response to a referred decision.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum HouseSays {
    /// Enough concerns were raised to extend the window by the response time. This happens only once.
    Extend {},
    /// A veto proposal has opened, which puts the decision on hold.
    Hold {
        /// The time by which the veto is decided and can be executed, in Unix seconds.
        until: u64,
    },
    /// The veto failed, which releases the hold.
    Release {},
    /// The veto passed, so the decision is never executed.
    Veto {
        /// The reason that the veto proposal gave.
        ground: Ground,
    },
    /// The result of the ratification vote. Only `yes` ratifies the decision.
    Ratification(Signal),
}

/// One group's request to form a link.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Handshake {
    /// The sender's side of the link.
    pub sender: LinkSide,
    /// The time that the sender decided on, in seconds: the lead time for a membership, or the response time for oversight.
    #[serde(alias = "figure")]
    pub period: Seconds,
    /// The sender's number of core seats.
    pub members: u64,
}

/// A group's position in a link.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LinkSide {
    /// The parent group, in which the other group has a seat.
    Above,
    /// The member group, which holds the seat.
    Below,
    /// The oversight group, which reviews the other group's decisions.
    House,
    /// The group whose decisions are reviewed.
    Reviewed,
}

/// The response data of `link`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum HandshakeAnswer {
    /// Both groups have decided, so the link is complete.
    Linked {
        /// The receiver's number of core seats.
        members: u64,
    },
    /// The receiver hasn't decided yet, and stored nothing.
    Waiting {},
}

impl HouseSays {
    /// Returns the name used in events.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Extend {} => "extend",
            Self::Hold { .. } => "hold",
            Self::Release {} => "release",
            Self::Veto { .. } => "veto",
            Self::Ratification(signal) => signal.as_str(),
        }
    }
}
