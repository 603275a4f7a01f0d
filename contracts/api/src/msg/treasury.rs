//! Query responses about balances, stakes, funding cycles and claims.

use std::fmt;

use cosmwasm_std::{Coin, Uint128};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::SeatId;

/// A party that the group owes money to.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Claimant {
    /// A seat, which may have ended. Payments go to its payout address.
    Seat(SeatId),
    /// An account or contract, such as the heir or the payer of a deposit.
    Address(String),
}

impl fmt::Display for Claimant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Seat(seat) => write!(f, "seat {seat}"),
            Self::Address(address) => f.write_str(address),
        }
    }
}

/// An overview of the group's money. Use the `sums` and `gifts` queries to page through all denominations.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct TreasuryView {
    /// One entry per recorded denomination. The group's own come first: those named in the charter, moved by a decision, or
    /// brought in by a member, a linked group or the founder. Those that only outsiders gave follow.
    pub sums: Vec<TreasurySum>,
    /// True if there are more denominations than `sums` shows.
    #[serde(default)]
    pub more: bool,
}

/// The treasury's totals in one denomination. `balance` is the sum of `common_fund`, `free_stakes`, `pools`, `claims` and `deposits`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct TreasurySum {
    /// The contract's current bank balance.
    pub balance: Coin,
    /// The group's own money, which is the balance minus the other parts. Payments use it unless they name a cycle.
    pub common_fund: Coin,
    /// Stakes that members can take back at any time.
    pub free_stakes: Coin,
    /// The money left in funding cycles.
    pub pools: Coin,
    /// Money that the group owes and hasn't paid yet.
    pub claims: Coin,
    /// Proposal deposits that haven't been returned yet.
    pub deposits: Coin,
    /// The part of `free_stakes` that is pledged to the next cycle.
    pub pledged: Coin,
    /// The number of the latest funding cycle, or null if none has opened.
    pub last_cycle: Option<u32>,
    /// The total of all gifts received. In the books, it includes stakes.
    pub given: Coin,
    /// The total of all payments made by decisions and from allowances. In the books, it includes repaid stakes.
    pub paid: Coin,
}

/// A seat's stake in one denomination.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct StakeView {
    /// The denomination of all amounts in this entry.
    pub denom: String,
    /// The amount that the seat can take back now.
    pub free: Uint128,
    /// The part of `free` that is pledged to the next cycle.
    pub pledged: Uint128,
    /// The seat's unsettled share of a funding cycle, if it has one.
    pub committed: Option<CommittedView>,
}

/// A seat's share of a funding cycle.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CommittedView {
    /// The cycle's number within its denomination.
    pub cycle: u32,
    /// The amount that the seat put into the cycle.
    pub pledge: Uint128,
    /// The amount that the seat gets back if nothing more is spent from the pool.
    pub share: Uint128,
    /// When the cycle ends, in Unix seconds. From then on, anyone can send `settle`.
    pub ends_at: u64,
}

/// A funding cycle: a pool of pledges that decisions can spend until a fixed date. The remainder returns to the pledgers.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CycleView {
    /// The cycle's number within its denomination, starting at 1.
    pub cycle: u32,
    /// When the cycle opened, in Unix seconds.
    pub opened_at: u64,
    /// When the cycle ends, in Unix seconds.
    pub ends_at: u64,
    /// True if the cycle is over, so that its shares can be settled.
    pub ended: bool,
    /// The total of the pledges when the cycle opened.
    pub pledges: Coin,
    /// The unspent amount, which is shared in proportion to the pledges at the end.
    pub pool: Coin,
    /// The total of the pledges whose shares haven't become claims yet.
    pub unsettled: Coin,
}

/// Money that the group owes. Anyone can have it paid with `pay_claim`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct ClaimView {
    /// The seat or address that is owed the money.
    pub claimant: Claimant,
    /// The total owed to the claimant in this denomination.
    pub amount: Coin,
    /// The address that would be paid now, or null if the seat must first set a payout address.
    pub pay_to: Option<String>,
}

/// Identifies a claim. Used as a pagination cursor.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct ClaimKey {
    /// The seat or address that is owed the money.
    pub claimant: Claimant,
    /// The denomination of the claim's amount.
    pub denom: String,
}

/// The address that receives a seat's stakes and claims, and any pending change.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct PayOutView {
    /// The current payout address, or null if the seat must first set one with `name_pay_out`.
    pub address: Option<String>,
    /// The new address, if a change is pending.
    pub next: Option<String>,
    /// When `next` takes effect, in Unix seconds.
    pub from: Option<u64>,
}
