//! Errors about orders, which are messages that a seat signed off chain.

use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a signed order is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum OrderError {
    /// The batch is empty or too large.
    #[code("order.batch_size")]
    #[error("a batch has 1 to {limit} orders, not {found}")]
    Batch {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The message isn't allowed in an order, because it needs no seat or has its own way of being submitted.
    #[code("order.message_not_allowed")]
    #[error(
        "an order can't carry this message: votes go by cast_ballots, stakes by stake_for, and what anybody may send needs no order"
    )]
    NotAnAct,
    /// The order has expired.
    #[code("order.expired")]
    #[error("the order expired at {expires} (unix seconds), it is {now}")]
    Expired {
        /// The order's expiry, in Unix seconds.
        expires: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The expiry is too far ahead. Executed orders are remembered for a limited time, to prevent replays.
    #[code("order.expiry_too_late")]
    #[error("an order expires by {latest} (unix seconds), not at {expires}")]
    TooLong {
        /// The latest allowed expiry, in Unix seconds.
        latest: u64,
        /// The order's expiry, in Unix seconds.
        expires: u64,
    },
    /// The signing wallets belong to a different seat.
    #[code("order.signed_by_other_seat")]
    #[error("the order is for seat {seat}, but its signers act for seat {signers}")]
    OtherSeat {
        /// The seat that the order names.
        seat: SeatId,
        /// The seat that the signing wallets belong to.
        signers: SeatId,
    },
    /// The order was already executed.
    #[code("order.already_executed")]
    #[error("order {number} of seat {seat} was carried already")]
    Carried {
        /// The seat's number.
        seat: SeatId,
        /// The nonce that the signer chose.
        number: u64,
    },
    /// The order concerns a proposal, but has no content hash to identify the version.
    #[code("order.content_hash_missing")]
    #[error("the order names no content hash of proposal {proposal}")]
    NoContent {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The order's content hash doesn't match the proposal's current version.
    #[code("order.other_version")]
    #[error(
        "the order is for another version of proposal {proposal}, which is now version {version}"
    )]
    OtherVersion {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The proposal's current version.
        version: u32,
    },
    /// The order has a content hash, but its message concerns no proposal.
    #[code("order.content_hash_unexpected")]
    #[error(
        "the order names a content hash, but its act is not about an open proposal of this group"
    )]
    UnaskedContent,
    /// The seat cancelled the order, or it is a payment that was already rejected once.
    #[code("order.cancelled")]
    #[error("order {number} of seat {seat} was cancelled: sign a new one")]
    Cancelled {
        /// The seat's number.
        seat: SeatId,
        /// The nonce that the signer chose.
        number: u64,
    },
    /// The query `batch` is too long.
    #[code("order.too_many_queries")]
    #[error("a batch has at most {limit} queries, not {found}")]
    TooManyQueries {
        /// The maximum number allowed.
        limit: usize,
        /// The number sent.
        found: usize,
    },
    /// The query `batch` contains another.
    #[code("order.nested_batch")]
    #[error("a batch of queries can't contain another batch")]
    NestedBatch,
}
