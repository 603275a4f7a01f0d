//! Events about a group's books.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

use crate::msg::SeatId;

/// A step of an entry in the books. `seat` is the member who took it.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum BooksEvent<'a> {
    /// An entry is waiting to be confirmed.
    EntryRecorded {
        seat: SeatId,
        amount: &'a Coin,
        reference: &'a str,
        reversal: bool,
    },
    /// An entry changed the balance.
    EntryConfirmed {
        seat: SeatId,
        amount: &'a Coin,
        reference: &'a str,
        reversal: bool,
    },
    /// An entry was removed without being confirmed.
    EntryDiscarded { seat: SeatId, reference: &'a str },
}
