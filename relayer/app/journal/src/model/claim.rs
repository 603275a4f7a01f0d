//! The record of a claimed invitation.

use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// An invitation that has been claimed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Claim {
    pub(super) batch: u32,
    pub(super) index: u32,
    pub(super) seat: SeatId,
    pub(super) height: u64,
}

impl Claim {
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(Self {
            batch: event.number("batch")?,
            index: event.number("index")?,
            seat: event.number("seat")?,
            height: event.height,
        })
    }
}

/// Returns a delegate's seat, and the seat that the delegate has offered to a group.
pub(super) fn seat_offer(event: &Event) -> Option<(SeatId, SeatId)> {
    event.number("delegate").zip(event.number("seat"))
}
