//! A list's totals. Those for the days of its meetings are remembered, because counting them reads every entry.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_rules::SeatId;
use hashlink::LruCache;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The most days that are remembered for one list.
const CAPACITY: usize = 16;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "MemberCounts")]
pub struct Counts {
    pub members: usize,
    pub signed_in: usize,
    /// The total for the quorum of a vote in a room.
    pub voters: usize,
    /// The total for the quorum of a vote on the site. It includes the former members who still have a seat.
    pub signed_in_voters: usize,
    /// People from older lists about whom the officers have yet to decide. They aren't among the members.
    pub unconfirmed: usize,
}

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
