//! The part of the committed state that the server keeps in memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_commons::{Aggregate, Archive, Proof, State};
use uuid::Uuid;

/// How many recent aggregates stay in memory by default, besides the open aggregates.
const DEFAULT_CACHE_SIZE: usize = 4_096;

/// For each decision and each cooperative, the place and id of the first aggregate that involves both.
pub(crate) type Citations = BTreeMap<Proof, BTreeMap<Uuid, (usize, Uuid)>>;

pub(super) struct Memory {
    pub state: State,
    /// Lets the reconciler check all recorded decisions without reading all aggregates.
    pub citations: Citations,
    pub cache_size: usize,
}

impl Memory {
    pub fn new(archive: Arc<dyn Archive>) -> Self {
        Self {
            state: State::with_archive(archive),
            citations: Citations::new(),
            cache_size: DEFAULT_CACHE_SIZE,
        }
    }

    /// Adds committed aggregates, each at its place.
    pub fn load(&mut self, changed: impl IntoIterator<Item = (usize, Aggregate)>) {
        for (place, aggregate) in changed {
            let head = &aggregate.head;
            for proof in &head.proofs {
                let cited = self.citations.entry(proof.clone()).or_default();
                for participant in &head.participants {
                    let first = cited.entry(*participant).or_insert((place, head.id));
                    *first = (place, head.id).min(*first);
                }
            }
            self.state.load(place, aggregate);
        }
    }

    /// Call this only while the state has no uncommitted changes.
    pub fn evict(&mut self) {
        self.state.evict(self.cache_size);
    }
}
