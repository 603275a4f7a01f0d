//! The record of an event after which a member's earlier credentials can't be trusted.

use folkmoot_api::msg::Initiator;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// A freeze, a completed recovery or a dropped wallet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct AccessLoss {
    seat: SeatId,
    /// `None` if all of the seat's wallets are affected.
    wallet: Option<String>,
    pub(super) height: u64,
}

impl AccessLoss {
    pub(super) fn of(event: &Event) -> Option<Self> {
        let wallet = match event.name.as_str() {
            "wallet_dropped" => Some(event.text("wallet").to_owned()),
            "recovery_announced" if event.text("initiator") != Initiator::AllOthers.as_str() => {
                None
            }
            "seat_recovered" | "seat_handed_over" => None,
            _ => return None,
        };
        Some(Self {
            seat: event.number("seat")?,
            wallet,
            height: event.height,
        })
    }

    pub(super) fn affects(&self, seat: SeatId, wallet: &str) -> bool {
        self.seat == seat && self.wallet.as_ref().is_none_or(|dropped| dropped == wallet)
    }
}
