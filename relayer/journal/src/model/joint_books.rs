//! The history of a joint group's books, as far as its movements and entries don't show it.

use cosmwasm_std::Coin;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// The passing of a joint group's money to another partner. Internal, and not part of the supported API.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct HolderChange {
    pub from: String,
    pub to: String,
    /// The balance to transfer.
    pub amount: Coin,
    pub at: u64,
    pub height: u64,
    /// The number of earlier movements. The refund to the old holder is among them, though it is in the same block.
    pub movements_before: usize,
}

impl HolderChange {
    pub(super) fn of(event: &Event, movements_before: usize) -> Option<Self> {
        Some(Self {
            from: event.text("from").to_owned(),
            to: event.text("to").to_owned(),
            amount: event.number("amount")?,
            at: event.at,
            height: event.height,
            movements_before,
        })
    }
}
