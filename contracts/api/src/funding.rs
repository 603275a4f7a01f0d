//! Stakes and committees' budgets in a group's [books](crate::books).
//!
//! A member records that they have paid money into the group's bank account. It becomes their stake when a decision
//! accepts it, or when the treasurer has confirmed it and no member contests it within a week. Pledges, cycles and claims
//! then work as they do for coins, except that the treasurer makes each repayment at the bank.
//!
//! A committee is a subgroup whose money stays in its parent's bank account. A payment between the two therefore changes
//! both books at once, and a committee records no income of its own.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_rules::{Height, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Stands for the address of a subgroup that doesn't exist yet. A `found_subgroup` and then a `contribute` to this
/// address, which can name a cycle, are decided as one payment. That needs contract 0.4.2 or later.
pub const NEW_SUBGROUP: &str = "subgroup~new";

const PAYEE_PREFIX: &str = "seat~";

/// Returns the `to` of an event that repays a seat from the books, such as `seat~3`.
#[must_use]
pub fn payee(seat: SeatId) -> String {
    format!("{PAYEE_PREFIX}{seat}")
}

/// Returns the seat that a [`payee`] names.
#[must_use]
pub fn payee_seat(to: &str) -> Option<SeatId> {
    to.strip_prefix(PAYEE_PREFIX)?.parse().ok().map(SeatId)
}

/// Money that a member is said to have paid into the group's bank account, and that remains theirs.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct StakeEntry {
    /// The owner of the money.
    pub seat: SeatId,
    /// Above 0 and below 2^64, in a denomination such as `books~EUR`.
    pub amount: Coin,
    /// The part of the amount that is added to the owner's pledge for the next cycle.
    pub pledge: Uint128,
    /// The block in which it was recorded, so that a signature or a decision can't apply to a later, equal stake.
    pub height: Height,
}

impl StakeEntry {
    /// Describes a stake exactly as it was recorded.
    #[must_use]
    pub const fn new(seat: SeatId, amount: Coin, pledge: Uint128, height: Height) -> Self {
        Self {
            seat,
            amount,
            pledge,
            height,
        }
    }
}

/// What a recorded stake is waiting for. A decision can accept it at every stage.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum StakeStage {
    /// The treasurer hasn't confirmed that the money has arrived.
    Recorded {},
    /// Members can contest it.
    Confirmed {
        /// The end of the notice, in Unix seconds.
        counts_at: u64,
    },
    /// Only a decision can accept it.
    Contested {
        /// The member who contested this stake, or an earlier one of the same owner.
        by: SeatId,
    },
}

/// A stake that doesn't count yet. A seat has at most one.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct PendingStake {
    /// Repeat it exactly in `confirm_stake` or `accept_stake`.
    pub stake: StakeEntry,
    /// The owner, or a treasurer.
    pub recorded_by: SeatId,
    /// In Unix seconds.
    pub recorded_at: u64,
    /// What it is waiting for.
    pub stage: StakeStage,
}

impl PendingStake {
    /// Returns a stake that nobody has confirmed or contested.
    #[must_use]
    pub const fn new(stake: StakeEntry, recorded_by: SeatId, recorded_at: u64) -> Self {
        Self {
            stake,
            recorded_by,
            recorded_at,
            stage: StakeStage::Recorded {},
        }
    }
}

/// The money that a committee has from the group that founded it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Budget {
    /// The address of the group whose bank account holds the money.
    pub parent: String,
    /// The total received, minus the total returned. It includes the money that has been spent.
    pub received: Coin,
}

impl Budget {
    /// Describes a committee's budget.
    #[must_use]
    pub const fn new(parent: String, received: Coin) -> Self {
        Self { parent, received }
    }
}

/// The part of a committee's budget that came from a funding cycle, and ends with it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub struct CycleBudget {
    /// The cycle's number in the parent group.
    pub cycle: u32,
    /// The most that the committee has to return. It returns its whole balance if that is less.
    pub amount: Coin,
    /// From this time, in Unix seconds, the committee can't spend the money, and `wind_up` returns it.
    pub returns_at: u64,
}

impl CycleBudget {
    /// Describes a budget from a cycle.
    #[must_use]
    pub const fn new(cycle: u32, amount: Coin, returns_at: u64) -> Self {
        Self {
            cycle,
            amount,
            returns_at,
        }
    }
}
