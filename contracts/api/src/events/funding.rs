//! Events about stakes, budgets and cancelled payments in a group's books.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

use crate::msg::SeatId;

/// A step of a stake or a budget. `seat` owns the stake, and `by` took the step. A stake that counts emits `stake_received`.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FundingEvent<'a> {
    /// A stake is waiting to count.
    StakeRecorded {
        seat: SeatId,
        by: SeatId,
        amount: &'a Coin,
    },
    /// The money has arrived, and members can contest the stake until `counts_at`.
    StakeConfirmed {
        seat: SeatId,
        by: SeatId,
        counts_at: u64,
    },
    /// The stake now needs a decision.
    StakeContested { seat: SeatId, by: SeatId },
    /// The stake was removed without counting.
    StakeDiscarded { seat: SeatId, by: SeatId },
    /// A committee has received money from its parent, or a parent from its committee.
    BudgetReceived { group: &'a str, amount: &'a Coin },
    /// A decision has cancelled a payment. `returned` is true if its amount is back in this group's books.
    PaymentCancelled {
        payment: &'a str,
        amount: &'a Coin,
        returned: bool,
    },
}
