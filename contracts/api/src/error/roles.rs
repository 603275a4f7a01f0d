//! Errors about roles, nominations and allowances.

use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

use super::OfficeName;

/// The reason that an operation on a role is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum RoleError {
    /// The current charter doesn't define the role.
    #[code("role.unknown")]
    #[error("the charter in force has no role '{role}'")]
    Unknown {
        /// The name as submitted.
        role: String,
    },
    /// All of the role's places are taken.
    #[code("role.full")]
    #[error("role '{role}' has no free place: {places} of {places} are taken")]
    Full {
        /// The role's name.
        role: String,
        /// The role's number of places.
        places: u32,
    },
    /// The message doesn't match the way that the role is filled.
    #[code("role.other_filling")]
    #[error("role '{role}' is filled by {filling}, not by {wanted}")]
    Filling {
        /// The role's name.
        role: String,
        /// The method in the charter, such as `rotation`.
        filling: &'static str,
        /// The method that the message is for.
        wanted: &'static str,
    },
    /// The role takes no apprentices, or already has the maximum.
    #[code("role.too_many_apprentices")]
    #[error("role '{role}' has at most {limit} apprentices")]
    Apprentices {
        /// The role's name.
        role: String,
        /// The maximum number of apprentices, which may be 0.
        limit: u32,
    },
    /// The seat has no appointment or nomination to end.
    #[code("role.not_held")]
    #[error("seat {seat} neither holds {office} nor is nominated for it")]
    NotHeld {
        /// The seat's number.
        seat: SeatId,
        /// The role or the representatives.
        office: OfficeName,
    },
    /// The seat belongs to a member group, which acts only by its own decisions and so can't hold an office.
    #[code("role.group_cannot_hold")]
    #[error("seat {seat} is a group seat, and only a person can hold an office")]
    GroupSeat {
        /// The seat's number.
        seat: SeatId,
    },
    /// The seat has an earlier nomination that hasn't lapsed, even if an objection stopped it.
    #[code("role.already_nominated")]
    #[error(
        "seat {seat} has been nominated for role '{role}' already; it can be again from {from} (unix seconds) on, it is {now}"
    )]
    Nominated {
        /// The role's name.
        role: String,
        /// The seat's number.
        seat: SeatId,
        /// When the seat can be nominated again, in Unix seconds.
        from: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The role already has the maximum number of open nominations.
    #[code("role.too_many_nominations")]
    #[error("role '{role}' has at most {limit} nominations at a time")]
    TooManyNominations {
        /// The role's name.
        role: String,
        /// The maximum per role.
        limit: usize,
    },
    /// The nomination doesn't exist, or has lapsed.
    #[code("role.not_nominated")]
    #[error("seat {seat} is not nominated for role '{role}'")]
    NotNominated {
        /// The role's name.
        role: String,
        /// The seat's number.
        seat: SeatId,
    },
    /// The window for objections has ended.
    #[code("role.objections_closed")]
    #[error("objections were taken until {until} (unix seconds), it is {now}")]
    WindowOver {
        /// The end of the window, in Unix seconds.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The window for objections is still open, so the role can't be filled yet.
    #[code("role.objections_still_open")]
    #[error("objections are taken until {until} (unix seconds), it is {now}")]
    WindowOpen {
        /// The end of the window, in Unix seconds.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// An objection stopped the nomination.
    #[code("role.nomination_objected")]
    #[error("seat {by} objected to seat {seat} in role '{role}'")]
    Objected {
        /// The role's name.
        role: String,
        /// The nominee's seat number.
        seat: SeatId,
        /// The objector's seat number.
        by: SeatId,
    },
    /// The reason is empty or too long.
    #[code("role.reason_length")]
    #[error("a reason has 1 to {limit} bytes, not {bytes}")]
    Reason {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// No core seat can take a turn, because there are none or all of them already hold the role.
    #[code("role.nobody_in_turn")]
    #[error("no core seat is free to take a turn in role '{role}'")]
    NobodyInTurn {
        /// The role's name.
        role: String,
    },
    /// The role has no allowance, so its holders need a decision to spend.
    #[code("role.no_allowance")]
    #[error("role '{role}' has no allowance")]
    NoAllowance {
        /// The role's name.
        role: String,
    },
    /// The payment exceeds the remaining allowance, or is in another denomination.
    #[code("role.allowance_exceeded")]
    #[error("role '{role}' may spend {left} until {until} (unix seconds), not {amount}")]
    Allowance {
        /// The role's name.
        role: String,
        /// The remaining amount and its denomination.
        left: String,
        /// When the next period begins, in Unix seconds.
        until: u64,
        /// The requested amount and its denomination.
        amount: String,
    },
    /// The group would exceed the charter's `core_limit`.
    #[code("role.core_limit_exceeded")]
    #[error("the charter limits the core seats to {limit}, this would be number {count}")]
    CoreLimit {
        /// The charter's maximum number of core seats.
        limit: u32,
        /// The number of core seats that there would be.
        count: u64,
    },
}
