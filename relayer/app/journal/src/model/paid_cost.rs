//! A payment to a partner within the group's limit for shared costs.

use cosmwasm_std::Coin;
use folkmoot_api::reserved::PAYMENT_LIMIT;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// A payment that a treasurer has approved without a vote.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaidCost {
    /// The hash of the cost's terms in hex, according to the treasurer.
    pub reason: String,
    /// The partner's address.
    pub to: String,
    /// In the payer's books.
    pub amount: Coin,
    /// The height of its block.
    pub height: u64,
    /// The chain time, in Unix seconds.
    pub at: u64,
}

impl PaidCost {
    pub(super) fn of(event: &Event) -> Option<Self> {
        if event.name != "allowance_spent" || event.text("role") != PAYMENT_LIMIT {
            return None;
        }
        Some(Self {
            reason: event.text("reason").to_owned(),
            to: event.text("to").to_owned(),
            amount: event.number("coins")?,
            height: event.height,
            at: event.at,
        })
    }
}
