//! Where in the log the event of an id is. Ids are hashes, so an index on disk would rewrite one more page for nearly every
//! event. This one is in memory, where the aggregates are too, and is read from the log at a start.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock};

use uuid::Uuid;

/// Only the writer adds to it. The log may be ahead: by a commit that has just ended, or by another process.
#[derive(Clone, Default)]
pub(crate) struct Index(Arc<RwLock<Indexed>>);

#[derive(Default)]
struct Indexed {
    positions: HashMap<Uuid, u64>,
    end: u64,
}

impl Index {
    /// Adds the next events, each with its position, in the order of the log.
    pub fn extend(&self, events: impl IntoIterator<Item = (Uuid, u64)>) {
        let mut indexed = self.0.write().unwrap_or_else(PoisonError::into_inner);
        for (id, position) in events {
            indexed.positions.insert(id, position);
            indexed.end = position;
        }
    }

    /// The positions of those of the ids that it has, and the position up to which it has all.
    pub fn find(&self, ids: &[Uuid]) -> (Vec<u64>, u64) {
        let indexed = self.0.read().unwrap_or_else(PoisonError::into_inner);
        let found = ids.iter().filter_map(|id| indexed.positions.get(id));
        (found.copied().collect(), indexed.end)
    }

    pub fn has(&self, id: Uuid) -> bool {
        !self.find(&[id]).0.is_empty()
    }
}
