//! The entries in a group's books, as their events report them.

use folkmoot_api::books::Entry;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// Income or a reversal that a member has recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedEntry {
    /// The amount and its reference.
    pub entry: Entry,
    /// The member who recorded it.
    pub seat: SeatId,
    /// The height at which it was recorded.
    pub height: u64,
    /// When it was recorded, in Unix seconds.
    #[serde(default)]
    pub at: u64,
    /// The member who confirmed or discarded it, and the height. `None` while it is waiting.
    pub ended: Option<(SeatId, u64)>,
}

impl RecordedEntry {
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(Self {
            entry: Entry {
                amount: event.number("amount")?,
                reference: event.text("reference").to_owned(),
                reversal: event.number("reversal").unwrap_or_default(),
            },
            seat: event.number("seat")?,
            height: event.height,
            at: event.at,
            ended: None,
        })
    }
}

/// Marks the entry that an event confirms or discards.
pub(super) fn end(entries: &mut [RecordedEntry], event: &Event) {
    let mut all = entries.iter_mut();
    if let Some(one) = all.rfind(|one| one.entry.reference == event.text("reference")) {
        one.ended = event.number("seat").map(|seat| (seat, event.height));
    }
}

pub(super) fn roll_back(entries: &mut Vec<RecordedEntry>, to: u64) {
    entries.retain(|one| one.height <= to);
    for one in entries {
        one.ended.take_if(|(_, height)| *height > to);
    }
}
