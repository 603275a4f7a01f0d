//! Summarises a group's movements once for each change to the group.

use std::borrow::Cow;
use std::collections::BTreeSet;

use super::books::RecordedEntry;
use super::history::{History, Movement};
use super::index_cache::MovementSummary;

impl History {
    /// Returns the latest movement in each denomination, newest first.
    pub fn latest_movements(&self) -> impl Iterator<Item = &Movement> {
        let places = self.summary().into_owned().latest.into_iter();
        places.filter_map(|place| self.movements.get(place))
    }

    /// Returns the entries that wait for a second member's confirmation, oldest first.
    pub fn pending_entries(&self) -> impl Iterator<Item = &RecordedEntry> {
        let places = self.summary().into_owned().pending_entries.into_iter();
        places.filter_map(|place| self.entries().get(place))
    }

    /// Whether any movement has the cause [`Movement::UNEXPLAINED`].
    pub fn has_unexplained(&self) -> bool {
        self.summary().has_unexplained
    }

    fn summary(&self) -> Cow<'_, MovementSummary> {
        match &self.indexes.0 {
            Some(cache) => Cow::Borrowed(cache.movements.get_or_init(|| summarise(self))),
            None => Cow::Owned(summarise(self)),
        }
    }
}

fn summarise(history: &History) -> MovementSummary {
    let (mut summary, mut seen) = (MovementSummary::default(), BTreeSet::new());
    for (place, one) in history.movements.iter().enumerate().rev() {
        if seen.insert(&one.coin.denom) {
            summary.latest.push(place);
        }
        summary.has_unexplained |= one.cause == Movement::UNEXPLAINED;
    }
    let entries = history.entries().iter().enumerate();
    summary.pending_entries = entries
        .filter_map(|(place, entry)| entry.ended.is_none().then_some(place))
        .collect();
    summary
}
