//! Errors about founding, sealing and migrating a group.

use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a group can't be founded or migrated, or can't act at this point in its life.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum FoundingError {
    /// The group isn't founded yet, so it accepts no proposals or money.
    #[code("group.not_founded")]
    #[error("group '{name}' is not founded yet")]
    NotFounded {
        /// The group's name.
        name: String,
    },
    /// The group is already founded, so the founder can no longer change it.
    #[code("group.already_founded")]
    #[error("group '{name}' was founded already; seats are admitted by a decision now")]
    AlreadyFounded {
        /// The group's name.
        name: String,
    },
    /// The group decides nothing until more than half of its voters have joined.
    #[code("group.waiting_for_voters")]
    #[error(
        "{joined} of {voters} founding members have joined: the group waits until more than half have"
    )]
    AwaitsVoters {
        /// How many voters had joined at the start of this block.
        joined: u64,
        /// How many voters the group has, including those who haven't joined.
        voters: u32,
    },
    /// The contract has an outside admin, who could replace its code.
    #[code("group.unsealed")]
    #[error(
        "the group is unsealed: its contract's admin is {admin}, and must be the group itself or nobody"
    )]
    Unsealed {
        /// The admin's address.
        admin: String,
    },
    /// The group has passed its sunset.
    #[code("group.ended")]
    #[error("group '{name}' ended at {sunset} (unix seconds), it is {now}")]
    Over {
        /// The group's name.
        name: String,
        /// The group's end date, in Unix seconds.
        sunset: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// A name is empty or too long.
    #[code("group.name_length")]
    #[error("a {what} has 1 to {limit} bytes, not {bytes}")]
    Length {
        /// The name of the field.
        what: &'static str,
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The message has too many seats.
    #[code("group.too_many_founding_seats")]
    #[error("a founding message has at most {limit} seats, not {found}")]
    TooManySeats {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The stored state belongs to another contract, to a newer version, or to a version before 0.2.0.
    #[code("group.cannot_migrate")]
    #[error("can't migrate {stored} to {code}")]
    Migration {
        /// The contract name and version in storage.
        stored: String,
        /// The contract name and version of the new code.
        code: String,
    },
    /// The records have the layout of the first release, which only the upgrade contract reads.
    #[code("group.convert_with_folkmoot_upgrade")]
    #[error(
        "the group's records are of version 2 (release 26a1be1) and must be converted by folkmoot-upgrade first"
    )]
    RecordsNeedConversion,
    /// A record was written by later code, or is corrupt.
    #[code("group.unknown_record_version")]
    #[error("there is a record of a version that this code doesn't know: {record}")]
    UnknownRecordVersion {
        /// The record in base64.
        record: String,
    },
    /// The chain delivered a reply that the contract didn't ask for.
    #[code("group.unexpected_reply")]
    #[error("nothing awaits this reply")]
    UnexpectedReply,
}
