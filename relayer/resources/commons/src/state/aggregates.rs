//! Holds the aggregates: recent and open ones in memory, and all others in an [`Archive`].
//!
//! An aggregate's *place* is its number in the order in which the server first saw them.

use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use elsa::sync::FrozenMap;
use uuid::Uuid;

use crate::{Aggregate, Refusal};

/// Storage that has every aggregate of a [`State`](crate::State), so that idle ones can leave memory.
///
/// It may be ahead of the state. Each method returns aggregates with their places.
pub trait Archive: Send + Sync {
    /// Returns those of the aggregates that exist.
    ///
    /// # Errors
    /// The storage is unavailable.
    fn find(&self, ids: &[Uuid]) -> Result<Vec<(usize, Aggregate)>, Refusal>;

    /// Returns all aggregates, in the order of their places.
    ///
    /// # Errors
    /// The storage is unavailable.
    fn all(&self) -> Result<Vec<(usize, Aggregate)>, Refusal>;

    /// Returns the disputes about an aggregate.
    ///
    /// # Errors
    /// The storage is unavailable.
    fn disputes(&self, about: Uuid) -> Result<Vec<(usize, Aggregate)>, Refusal>;
}

#[derive(Default)]
pub(super) struct Aggregates {
    /// The place of the first aggregate in `recent`.
    base: usize,
    recent: Vec<Aggregate>,
    /// The aggregates before `base` that are in memory.
    older: BTreeMap<usize, Aggregate>,
    /// The places in `older` that have changed since the last eviction.
    changed: Vec<usize>,
    /// The places of all aggregates in memory, and of the resources in the search index.
    places: HashMap<Uuid, usize>,
    archive: Option<Arc<dyn Archive>>,
    /// The archive's answers since the last eviction. `None` means that there is no such aggregate.
    fetched: FrozenMap<Uuid, Box<Option<(usize, Aggregate)>>>,
    /// Like `fetched`, for the disputes about an aggregate.
    fetched_disputes: FrozenMap<Uuid, Vec<(usize, Aggregate)>>,
    /// A copy of all aggregates, if somebody has asked for one since the last change.
    everything: OnceLock<Vec<Aggregate>>,
    failures: AtomicU64,
}

impl fmt::Debug for Aggregates {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.in_memory()).finish()
    }
}

impl Aggregates {
    pub(super) fn with_archive(archive: Arc<dyn Archive>) -> Self {
        Self {
            archive: Some(archive),
            ..Self::default()
        }
    }

    pub(super) fn len(&self) -> usize {
        self.base + self.recent.len()
    }

    /// Whether any aggregate is only in the archive.
    pub(super) fn has_evicted(&self) -> bool {
        self.older.len() < self.base
    }

    pub(super) fn failures(&self) -> u64 {
        self.failures.load(Ordering::Relaxed)
    }

    pub(super) fn in_memory(&self) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.older.values().chain(&self.recent)
    }

    /// Returns the aggregate at a place, if it is in memory.
    pub(super) fn at(&self, place: usize) -> Option<&Aggregate> {
        match place.checked_sub(self.base) {
            Some(index) => self.recent.get(index),
            None => self.older.get(&place),
        }
    }

    /// Returns an aggregate's place if that needs no look at the archive.
    pub(super) fn known_place(&self, id: Uuid) -> Option<usize> {
        self.places.get(&id).copied()
    }

    pub(super) fn find_in_memory(&self, id: Uuid) -> Option<(usize, &Aggregate)> {
        let place = self.known_place(id)?;
        Some((place, self.at(place)?))
    }

    pub(super) fn find(&self, id: Uuid) -> Option<(usize, &Aggregate)> {
        self.find_in_memory(id).or_else(|| {
            self.fetch([id]);
            let (place, aggregate) = self.fetched.get(&id)?.as_ref()?;
            Some((*place, aggregate))
        })
    }

    /// Calls the archive if it is needed, and counts its failures.
    fn ask<T>(&self, query: impl FnOnce(&dyn Archive) -> Result<T, Refusal>) -> Option<T> {
        let answer = query(self.archive.as_deref().filter(|_| self.has_evicted())?);
        self.failures
            .fetch_add(answer.is_err().into(), Ordering::Relaxed);
        answer.ok()
    }

    pub(super) fn fetch(&self, ids: impl IntoIterator<Item = Uuid>) {
        if !self.has_evicted() {
            return;
        }
        let is_missing =
            |id: &Uuid| self.find_in_memory(*id).is_none() && self.fetched.get(id).is_none();
        let ids: Vec<Uuid> = ids.into_iter().filter(is_missing).collect();
        if !ids.is_empty()
            && let Some(found) = self.ask(|archive| archive.find(&ids))
        {
            // Later places belong to aggregates that this state hasn't seen yet.
            for one in found.into_iter().filter(|(place, _)| *place < self.base) {
                self.fetched.insert(one.1.head.id, Box::new(Some(one)));
            }
            self.assume_absent(ids);
        }
    }

    pub(super) fn read_uncached(&self, ids: impl IntoIterator<Item = Uuid>) -> Vec<Aggregate> {
        let (mut all, mut missing) = (Vec::new(), Vec::new());
        for id in ids {
            match self.find_in_memory(id) {
                Some((_, one)) => all.push(one.clone()),
                None => missing.push(id),
            }
        }
        if !missing.is_empty()
            && let Some(mut found) = self.ask(|archive| archive.find(&missing))
        {
            found.retain(|(place, _)| *place < self.base);
            all.extend(found.into_iter().map(|(_, one)| one));
        }
        all
    }

    /// Returns the disputes about an aggregate that are only in the archive.
    pub(super) fn evicted_disputes(&self, about: Uuid) -> Vec<(usize, &Aggregate)> {
        let stored = self.fetched_disputes.get(&about).or_else(|| {
            let found = self.ask(|archive| archive.disputes(about))?;
            Some(self.fetched_disputes.insert(about, found))
        });
        (stored.into_iter().flatten())
            .filter(|(place, _)| *place < self.base && self.at(*place).is_none())
            .map(|(place, one)| (*place, one))
            .collect()
    }

    /// Makes the next eviction look at a place again.
    pub(super) fn reconsider(&mut self, place: usize) {
        self.changed.push(place);
    }

    /// Has no effect on an aggregate that is in memory or has been fetched.
    pub(super) fn assume_absent(&self, ids: impl IntoIterator<Item = Uuid>) {
        for id in ids.into_iter().filter(|_| self.has_evicted()) {
            self.fetched.insert(id, Box::new(None));
        }
    }

    pub(super) fn all(&self) -> &[Aggregate] {
        if self.base == 0 {
            return &self.recent;
        }
        self.everything.get_or_init(|| {
            let stored = self.ask(|archive| archive.all()).unwrap_or_default();
            let mut older: BTreeMap<_, _> = stored.into_iter().take(self.base).collect();
            older.extend(self.older.clone());
            older.into_values().chain(self.recent.clone()).collect()
        })
    }

    /// Stores an aggregate at its place, or at the end if it is new. Returns the version that was in memory.
    pub(super) fn set(&mut self, place: usize, aggregate: Aggregate) -> Option<Aggregate> {
        self.everything.take();
        self.places.insert(aggregate.head.id, place);
        let Some(index) = place.checked_sub(self.base) else {
            self.changed.push(place);
            return self.older.insert(place, aggregate);
        };
        match self.recent.get_mut(index) {
            Some(kept) => Some(std::mem::replace(kept, aggregate)),
            None => {
                self.recent.push(aggregate);
                None
            }
        }
    }

    /// Removes the newest aggregate.
    pub(super) fn pop(&mut self) {
        self.everything.take();
        if let Some(last) = self.recent.pop() {
            self.places.remove(&last.head.id);
        }
    }

    /// Drops the idle aggregates from memory, except about the newest `keep`. Returns them with their places.
    pub(super) fn evict(
        &mut self,
        keep: usize,
        is_idle: impl Fn(&Aggregate) -> bool,
    ) -> Vec<(usize, Aggregate)> {
        (self.fetched, self.fetched_disputes, self.everything) = Default::default();
        let mut evicted = Vec::new();
        for place in std::mem::take(&mut self.changed) {
            if self.older.get(&place).is_some_and(&is_idle) {
                evicted.extend(self.older.remove_entry(&place));
            }
        }
        // Wait for a surplus, because draining moves all the others.
        if self.archive.is_some() && self.recent.len() > keep.saturating_add(keep / 8) {
            for aggregate in self.recent.drain(..self.recent.len() - keep) {
                if is_idle(&aggregate) {
                    evicted.push((self.base, aggregate));
                } else {
                    drop(self.older.insert(self.base, aggregate));
                }
                self.base += 1;
            }
        }
        evicted
    }

    pub(super) fn forget_place(&mut self, id: Uuid) {
        self.places.remove(&id);
    }
}
