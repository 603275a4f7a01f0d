//! Errors about the treasury.

use cosmwasm_std::{StdError, Uint128, Uint256};
use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

use super::FundName;

/// The reason that an operation on the group's money is rejected.
#[derive(Error, Coded, Debug)]
pub enum TreasuryError {
    /// A fund holds less than the requested amount.
    #[code("treasury.insufficient_funds")]
    #[error("{fund} has {there} {denom}, {asked} are asked for")]
    TooLittle {
        /// The fund that has too little.
        fund: FundName,
        /// The available amount.
        there: Uint256,
        /// The requested amount.
        asked: Uint256,
        /// The denomination concerned.
        denom: String,
    },
    /// An amount is too large to record, because it doesn't fit in 128 bits.
    #[code("treasury.amount_too_large")]
    #[error("{amount} {denom} is more than the books can hold, which is {max}", max = u128::MAX)]
    TooMuch {
        /// The amount that is too large.
        amount: Uint256,
        /// The denomination concerned.
        denom: String,
    },
    /// An amount is 0.
    #[code("treasury.zero_amount")]
    #[error("the amount of {denom} must be above 0")]
    Zero {
        /// The denomination concerned.
        denom: String,
    },
    /// The seat would have stakes in too many denominations to process when it leaves.
    #[code("treasury.too_many_denoms")]
    #[error("a seat stakes at most {limit} denominations")]
    TooManyDenoms {
        /// The maximum per seat.
        limit: usize,
    },
    /// The previous funding cycle in this denomination hasn't ended.
    #[code("treasury.cycle_still_running")]
    #[error(
        "cycle {cycle} of {denom} runs until {ends_at} (unix seconds): only one can run at a time"
    )]
    CycleRuns {
        /// The running cycle's number.
        cycle: u32,
        /// The cycle's denomination.
        denom: String,
        /// The end of the cycle, in Unix seconds.
        ends_at: u64,
    },
    /// The funding cycle has ended, so its remaining pool belongs to the pledgers.
    #[code("treasury.cycle_ended")]
    #[error("cycle {cycle} of {denom} ended at {ends_at} (unix seconds)")]
    CycleEnded {
        /// The cycle's number.
        cycle: u32,
        /// The cycle's denomination.
        denom: String,
        /// The end of the cycle, in Unix seconds.
        ends_at: u64,
    },
    /// The funding cycle doesn't exist.
    #[code("treasury.unknown_cycle")]
    #[error("there is no cycle {cycle} of {denom}")]
    NoCycle {
        /// The requested number.
        cycle: u32,
        /// The denomination concerned.
        denom: String,
    },
    /// The cycle's end is not in the future, or is more than 366 days ahead.
    #[code("treasury.cycle_end_out_of_range")]
    #[error("a cycle ends after {now} and by {latest} (unix seconds), not at {ends_at}")]
    CycleEnd {
        /// The current block time, in Unix seconds.
        now: u64,
        /// The latest allowed end, in Unix seconds.
        latest: u64,
        /// The submitted end, in Unix seconds.
        ends_at: u64,
    },
    /// A funding cycle can't open without pledges.
    #[code("treasury.no_pledges")]
    #[error("nobody has pledged {denom} for the next cycle")]
    NoPledges {
        /// The denomination concerned.
        denom: String,
    },
    /// The seat has no unsettled share of an ended cycle.
    #[code("treasury.nothing_to_settle")]
    #[error("seat {seat} has no share of an ended cycle of {denom}")]
    NothingToSettle {
        /// The seat's number.
        seat: SeatId,
        /// The denomination concerned.
        denom: String,
    },
    /// The group owes the claimant nothing in this denomination.
    #[code("treasury.no_claim")]
    #[error("nothing in {denom} is due to {claimant}")]
    NoClaim {
        /// The seat or address that was to be paid.
        claimant: String,
        /// The denomination concerned.
        denom: String,
    },
    /// The seat has no payout address.
    #[code("treasury.no_pay_out_address")]
    #[error(
        "seat {seat} has no cosmos wallet that it could be paid to: its claims wait until it names a pay-out address"
    )]
    NoPayOut {
        /// The seat's number.
        seat: SeatId,
    },
    /// The recipient is the group itself.
    #[code("treasury.pays_itself")]
    #[error("a group can't pay itself")]
    PaysItself,
    /// The seat has no pending change of its payout address.
    #[code("treasury.no_pay_out_change")]
    #[error("seat {seat} has announced no new pay-out address")]
    NoNotice {
        /// The seat's number.
        seat: SeatId,
    },
    /// An execution would have spent money that is owed to others.
    #[code("treasury.money_reserved")]
    #[error(
        "{reserved} {denom} belong to stakes, pools, claims and deposits, only {balance} would be left: nothing is paid"
    )]
    Reserved {
        /// The total of the stakes, pools, claims and deposits.
        reserved: Uint128,
        /// The balance that would remain after the execution.
        balance: Uint256,
        /// The denomination concerned.
        denom: String,
    },
    /// The treasury's recorded totals would overflow or become inconsistent.
    #[code("treasury.totals_inconsistent")]
    #[error("the books of {denom} don't add up")]
    Books {
        /// The denomination concerned.
        denom: String,
    },
    /// A chain query or storage operation failed.
    #[error(transparent)]
    Std(#[from] StdError),
}
