//! Remembers a list's totals on the days of its meetings. Counting them reads every entry.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_rules::SeatId;
use hashlink::LruCache;

use super::index::Counts;

/// The most days that are remembered for one list.
const CAPACITY: usize = 16;

/// Everything that the totals depend on, apart from the list itself.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Day {
    /// In Unix seconds.
    pub(crate) at: u64,
    /// Whether each account had a vote, if its standing has changed since.
    pub(crate) earlier_votes: BTreeMap<SeatId, bool>,
}

/// Belongs to one index, so any change to the list discards it.
pub(crate) struct DayCounts(Mutex<LruCache<Day, Counts>>);

impl Default for DayCounts {
    fn default() -> Self {
        Self(Mutex::new(LruCache::new(CAPACITY)))
    }
}

impl DayCounts {
    fn lock(&self) -> MutexGuard<'_, LruCache<Day, Counts>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn get_or_count(&self, day: &Day, count: impl FnOnce() -> Counts) -> Counts {
        if let Some(counts) = self.lock().get(day) {
            return *counts;
        }
        let counts = count();
        self.lock().insert(day.clone(), counts);
        counts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_is_counted_again_only_if_its_time_or_its_standings_differ() {
        let cache = DayCounts::default();
        let voters = |at, earlier_votes: &[(SeatId, bool)], counted| {
            let day = Day {
                at,
                earlier_votes: earlier_votes.iter().copied().collect(),
            };
            let count = || Counts {
                voters: counted,
                ..Counts::default()
            };
            cache.get_or_count(&day, count).voters
        };
        assert_eq!(voters(100, &[], 32), 32);
        assert_eq!(voters(200, &[], 33), 33);
        assert_eq!(voters(100, &[(SeatId(7), false)], 31), 31);
        assert_eq!(voters(100, &[], 0), 32);
    }
}
