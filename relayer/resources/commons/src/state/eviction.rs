//! Decides which aggregates leave memory.

use uuid::Uuid;

use super::State;
use super::index_keys::{IndexKey, index_keys};
use crate::{Aggregate, Kind, Status};

/// Whether an aggregate can leave memory: nobody is waiting for it, and it holds no time.
fn is_idle(aggregate: &Aggregate) -> bool {
    // Every request needs its caller's cooperative and roles.
    !matches!(aggregate.kind(), Kind::Cooperative | Kind::Member)
        && !aggregate.is_open_dispute()
        && aggregate.head.awaiting.is_empty()
        && index_keys(aggregate).all(|key| matches!(key, IndexKey::Kind(_) | IndexKey::Disputes(_)))
}

impl State {
    /// Drops idle and retired aggregates from memory, except about the newest `keep`, and forgets what was fetched. The
    /// archive must already have every change.
    pub fn evict(&mut self, keep: usize) {
        let can_leave = |one: &Aggregate| is_idle(one) || self.retired.contains(&one.head.id);
        for (place, aggregate) in self.aggregates.evict(keep, can_leave) {
            self.retired.remove(&aggregate.head.id);
            self.evicted_kinds.insert(aggregate.kind());
            for key in index_keys(&aggregate) {
                self.unindex(key, place);
            }
            if self.search_index.get(place).is_none() {
                self.aggregates.forget_place(aggregate.head.id);
            }
        }
    }

    /// Allows a former member or a [finished dispute](Self::finished_disputes) to be evicted. Neither shows in its own
    /// fields that it is closed.
    ///
    /// This has no effect on other aggregates, or on one that has changed since `version`. A later change cancels it.
    pub fn retire(&mut self, id: Uuid, version: u32) {
        if let Some((place, one)) = self.aggregates.find_in_memory(id)
            && one.head.version == version
            && (one.kind() == Kind::Member || one.head.status == Status::Resolved)
        {
            self.retired.insert(id);
            self.unindex(IndexKey::Pending, place);
            self.aggregates.reconsider(place);
        }
    }

    /// Returns the resolved disputes that are still [pending](Self::pending), although nothing is left to annul.
    pub fn finished_disputes(&self) -> Vec<&Aggregate> {
        let resolved: Vec<_> = (self.pending())
            .filter(|one| one.head.status == Status::Resolved)
            .filter_map(|one| Some((one, one.dispute()?.complaint.about)))
            .collect();
        self.prefetch(resolved.iter().map(|(_, about)| *about));
        let is_final =
            |one: &Aggregate| one.head.status == Status::Annulled || !one.kind().is_dealing();
        (resolved.into_iter())
            .filter(|(_, about)| self.get(*about).is_some_and(is_final))
            .map(|(one, _)| one)
            .collect()
    }
}
