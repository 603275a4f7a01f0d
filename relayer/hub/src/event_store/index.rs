//! An in-memory index from event ids to log positions, rebuilt at startup.
//!
//! Ids are hashes, so an index on disk would rewrite an extra page for almost every event.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock};

use uuid::Uuid;

/// Only the writer adds to the index. It can lag the log just after a commit, or when another process has appended.
#[derive(Clone, Default)]
pub(super) struct Index(Arc<RwLock<Indexed>>);

#[derive(Default)]
struct Indexed {
    positions: HashMap<Uuid, u64>,
    end: u64,
}

impl Index {
    /// Adds the next events' ids and positions, in log order.
    pub fn extend(&self, events: impl IntoIterator<Item = (Uuid, u64)>) {
        let mut indexed = self.0.write().unwrap_or_else(PoisonError::into_inner);
        for (id, position) in events {
            indexed.positions.insert(id, position);
            indexed.end = position;
        }
    }

    /// Returns the positions of the known ids, and the position up to which the index is complete.
    pub fn find(&self, ids: &[Uuid]) -> (Vec<u64>, u64) {
        let indexed = self.0.read().unwrap_or_else(PoisonError::into_inner);
        let found = ids.iter().filter_map(|id| indexed.positions.get(id));
        (found.copied().collect(), indexed.end)
    }

    pub fn contains(&self, id: Uuid) -> bool {
        !self.find(&[id]).0.is_empty()
    }
}
