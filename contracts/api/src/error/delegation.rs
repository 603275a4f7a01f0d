//! Errors about delegations.

use super::Because;
use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a delegation is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum DelegationError {
    /// The charter doesn't allow delegation.
    #[code("delegation.not_allowed")]
    #[error("the charter in force lets no seat carry another's weight")]
    NotAllowed,
    /// The chosen seat can't be a delegate.
    #[code("delegation.delegate_not_eligible")]
    #[error("seat {seat} can't carry the weight of seat {of}: {why}")]
    Delegate {
        /// The chosen delegate's seat number.
        seat: SeatId,
        /// The sender's seat number.
        of: SeatId,
        /// The cause.
        why: Because,
    },
    /// The delegation names a procedure that the charter doesn't have.
    #[code("delegation.unknown_procedure")]
    #[error(
        "the charter in force has no procedure '{name}', and what a group above asks is 'upstream'"
    )]
    Procedure {
        /// The name as submitted.
        name: String,
    },
    /// The delegation's end is not in the future, or is more than 366 days ahead.
    #[code("delegation.end_out_of_range")]
    #[error("a delegation ends after {now} and by {limit} (unix seconds), not at {until}")]
    Until {
        /// The current block time, in Unix seconds.
        now: u64,
        /// The latest allowed end, in Unix seconds.
        limit: u64,
        /// The submitted end, in Unix seconds.
        until: u64,
    },
    /// The sender has no vote to delegate, so it can't use up one of a delegate's limited places.
    #[code("delegation.no_vote")]
    #[error("seat {seat} has no vote that another one could carry")]
    NoVote {
        /// The sender's seat number.
        seat: SeatId,
    },
    /// The delegate already represents the maximum number of seats.
    #[code("delegation.delegate_full")]
    #[error("seat {seat} carries the weight of {limit} seats, which is as many as it may")]
    Full {
        /// The delegate's seat number.
        seat: SeatId,
        /// The maximum number of seats per delegate.
        limit: usize,
    },
    /// The sender has no delegation to end.
    #[code("delegation.no_delegate")]
    #[error("seat {seat} has no delegate")]
    Nobody {
        /// The sender's seat number.
        seat: SeatId,
    },
}
