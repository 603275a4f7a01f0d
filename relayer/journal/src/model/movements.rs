//! Summarises a group's movements once for each change to the group.

use std::borrow::Cow;
use std::collections::BTreeSet;

use super::history::{History, Movement};
use super::index_cache::MovementSummary;

impl History {
    /// Returns the latest movement in each denomination, newest first.
    pub fn latest_movements(&self) -> impl Iterator<Item = &Movement> {
        let places = self.summary().into_owned().latest.into_iter();
        places.filter_map(|place| self.movements.get(place))
    }

    /// Whether any movement has the cause [`Movement::UNEXPLAINED`].
    pub fn has_unexplained(&self) -> bool {
        self.summary().has_unexplained
    }

    fn summary(&self) -> Cow<'_, MovementSummary> {
        match &self.indexes.0 {
            Some(cache) => {
                Cow::Borrowed(cache.movements.get_or_init(|| summarise(&self.movements)))
            }
            None => Cow::Owned(summarise(&self.movements)),
        }
    }
}

fn summarise(movements: &[Movement]) -> MovementSummary {
    let (mut summary, mut seen) = (MovementSummary::default(), BTreeSet::new());
    for (place, one) in movements.iter().enumerate().rev() {
        if seen.insert(&one.coin.denom) {
            summary.latest.push(place);
        }
        summary.has_unexplained |= one.cause == Movement::UNEXPLAINED;
    }
    summary
}
