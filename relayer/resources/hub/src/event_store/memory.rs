//! The part of the committed state that the server keeps in memory.

use std::sync::Arc;

use folkmoot_commons::{Aggregate, Archive, State};

/// How many recent aggregates stay in memory by default, besides the open aggregates.
const DEFAULT_CACHE_SIZE: usize = 4_096;

pub(super) struct Memory {
    pub state: State,
    pub cache_size: usize,
}

impl Memory {
    pub fn new(archive: Arc<dyn Archive>) -> Self {
        Self {
            state: State::with_archive(archive),
            cache_size: DEFAULT_CACHE_SIZE,
        }
    }

    /// Adds committed aggregates, each at its place.
    pub fn load(&mut self, changed: impl IntoIterator<Item = (usize, Aggregate)>) {
        for (place, aggregate) in changed {
            self.state.load(place, aggregate);
        }
    }

    /// Call this only while the state has no uncommitted changes.
    pub fn evict(&mut self) {
        self.state.evict(self.cache_size);
    }
}
