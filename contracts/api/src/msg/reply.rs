//! Response data exchanged between groups, and the payloads that the contract attaches to its submessages.

use cosmwasm_std::{Binary, Coin};
use folkmoot_rules::UpstreamBallot;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use super::{LinkSide, ProposalId, SeatId, Verdict, is_false};
use crate::json::binary;

/// The response data of `count_signal`.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SignalAnswer {
    /// Whether the parent group counted the vote.
    pub verdict: Verdict,
}

/// A vote being sent to a parent group. It holds everything that the reply handler needs, to avoid storage reads.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CarriedVote {
    /// The mirror's proposal number in this group.
    pub mirror: ProposalId,
    /// The parent group's address.
    pub group: String,
    /// The joint proposal's number in the parent group.
    pub proposal: ProposalId,
    /// The group's vote, computed from the mirror's result.
    pub ballot: UpstreamBallot,
    /// True if a group account sent the `roll_up`.
    pub by_group_account: bool,
}

/// The payload of a submessage, which identifies the submessage when the chain calls `reply`.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Awaited {
    /// The execution of a proposal. Replies on failure.
    Execution {
        /// The proposal being executed.
        proposal: ProposalId,
    },
    /// A payment that is a proposal's only action. Replies on failure.
    Payment {
        /// The proposal being executed.
        proposal: ProposalId,
        /// The amount of the payment.
        coin: Coin,
    },
    /// A request for one member group's vote. Replies on failure.
    Ask {
        /// The joint proposal's number in this group.
        proposal: ProposalId,
        /// The member group's seat.
        seat: SeatId,
        /// True if the request is for the fallback vote.
        #[serde(default, skip_serializing_if = "is_false")]
        fallback: bool,
    },
    /// This group's vote in a parent group. Replies on success.
    RollUp(CarriedVote),
    /// A proposal that a decision opens in a parent group. Replies on success.
    ProposedUpstream {
        /// The parent group's address.
        group: String,
    },
    /// A request to link with a parent group. Replies on success.
    JoinAnswer {
        /// The parent group's address.
        group: String,
    },
    /// A request to link with a member group. Replies on success.
    AdmitAnswer {
        /// The seat offered to the member group.
        seat: SeatId,
    },
    /// A request to form an oversight link. Replies on success.
    HouseAnswer {
        /// The other group's address.
        group: String,
        /// The other group's side of the link.
        side: LinkSide,
    },
    /// A referral to an oversight group. Replies on success and on failure.
    Notice {
        /// The referred proposal's number in this group.
        proposal: ProposalId,
        /// The stage's index among the proposal's reviews.
        review: u32,
        /// True if this notice replaces a ratification that the oversight group repeatedly failed to answer.
        asleep: bool,
        /// The address that sent `refer`.
        by: String,
    },
    /// One order in a batch. Replies on failure.
    Order {
        /// The order's index in the batch, starting at 0.
        index: u32,
        /// The seat that the order acts for.
        seat: SeatId,
        /// The nonce that the signer chose.
        number: u64,
    },
    /// The withdrawal of a notice. Replies on failure, which leaves an obsolete notice in the oversight group.
    DroppedNotice {},
    /// A notification that a link has ended. Replies on failure.
    Farewell {
        /// The other group's address.
        group: String,
        /// This group's side of the link.
        side: LinkSide,
    },
    /// An order in a batch that pays out coins. Replies on failure, which cancels the order.
    PaymentOrder {
        /// The order's index in the batch, starting at 0.
        index: u32,
        /// The seat that the order acts for.
        seat: SeatId,
        /// The nonce that the signer chose.
        number: u64,
        /// The order's expiry, in Unix seconds.
        expires: u64,
    },
    /// The ballot box's answers to these requests.
    BallotBox(Vec<AwaitedRequest>),
    /// A share that goes back to a partner. Replies on failure, which is ignored.
    ReturnedShare {},
    /// A contribution that goes back to its giver. Replies on failure, which leaves the giver a claim.
    ReturnedContribution {},
}

/// A request that was forwarded to the ballot box.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct AwaitedRequest {
    /// The proposal that the request is about.
    pub proposal: ProposalId,
    /// The sender.
    pub seat: SeatId,
    /// The order's index in its batch.
    pub index: u32,
    /// The order's nonce.
    pub number: u64,
    /// The order's expiry in Unix seconds, or 0 if the request was a transaction.
    pub expires: u64,
}

impl Awaited {
    /// Serializes the value for use as a submessage's payload.
    #[must_use]
    pub fn payload(&self) -> Binary {
        binary(self)
    }
}
