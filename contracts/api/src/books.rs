//! A group's books: its own record of money that it keeps elsewhere, usually in a bank.
//!
//! Amounts in the books have a denomination such as `books~EUR`, in the currency's smallest unit. No chain allows `~` in a
//! denomination, so they can never be coins. A payment from the books needs the same decision or allowance as any
//! other, and then only lowers their balance. Members' own money in the books is described in [`crate::funding`].

use cosmwasm_std::Coin;
use folkmoot_rules::SeatId;
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The name of the role whose holders record entries. While nobody holds it, any core member can.
pub const TREASURER_ROLE: &str = "treasurer";

const PREFIX: &str = "books~";

/// Returns the denomination of books that are kept in a currency, such as `EUR`.
#[must_use]
pub fn denom(currency: &str) -> String {
    [PREFIX, currency].concat()
}

/// Returns the currency of a denomination of the books, or `None` for real coins.
#[must_use]
pub fn currency(denom: &str) -> Option<&str> {
    denom.strip_prefix(PREFIX)
}

/// Whether an amount exists only in a group's books.
#[must_use]
pub fn is_booked(coin: &Coin) -> bool {
    currency(&coin.denom).is_some()
}

/// Income to add to the books, or to take out of them again.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Entry {
    /// Above 0, in a denomination such as `books~EUR`.
    pub amount: Coin,
    /// One line of 1 to 100 bytes that says what the entry is for, or refers to a private record.
    pub reference: String,
    /// True if the entry lowers the balance, to correct an earlier entry or for a bank charge.
    pub reversal: bool,
}

/// An entry that is waiting for a second member to confirm it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct PendingEntry {
    /// The member who recorded it.
    pub seat: SeatId,
    /// The entry as recorded.
    pub entry: Entry,
}

/// An approved payment from the books that will not be transferred. The contract can't see the bank account, so the
/// members who decide vouch for that.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Cancellation {
    /// The payment's payee, height, proposal (or 0) and amount, joined by `-`. At most 200 ASCII letters, digits and hyphens.
    pub payment: String,
    /// The payment's whole amount, in a denomination such as `books~EUR`.
    pub amount: Coin,
    /// The funding cycle that paid. While it runs, the money returns to its pool. Default: the common fund paid.
    #[serde(default)]
    pub cycle: Option<u32>,
}

impl Cancellation {
    /// Describes a payment exactly as it was approved.
    #[must_use]
    pub const fn new(payment: String, amount: Coin, cycle: Option<u32>) -> Self {
        Self {
            payment,
            amount,
            cycle,
        }
    }
}
