//! An in-memory cache whose entries expire, and whose keys are unguessable tokens.

use std::collections::{HashMap, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_rules::Seconds;

use crate::visit::Visitor;

/// The capacity of one cache, in bytes.
const ROOM: usize = 32 << 20;
/// The bytes that each entry counts for in addition to its own size.
const OVERHEAD: usize = 2_048;

/// Returns 128 random bits in hexadecimal.
pub(crate) fn token() -> String {
    hex::encode(rand::random::<[u8; 16]>())
}

/// Any client can add entries. When the cache is full, the client that uses the most space loses its oldest entry.
pub(crate) struct Locker<T> {
    lifetime: Seconds,
    inner: Mutex<Inner<T>>,
}

struct Inner<T> {
    /// Each value with the time of its insertion.
    things: HashMap<String, (u64, T)>,
    shelves: HashMap<Visitor, Shelf>,
    bytes: usize,
    /// When expired entries were last removed.
    swept_at: u64,
}

/// The entries of one client address.
#[derive(Default)]
struct Shelf {
    /// Each token with the size of its entry, oldest first.
    tokens: VecDeque<(String, usize)>,
    bytes: usize,
}

impl<T: Clone> Locker<T> {
    pub(crate) fn new(lifetime: Seconds) -> Self {
        let inner = Inner {
            things: HashMap::new(),
            shelves: HashMap::new(),
            bytes: 0,
            swept_at: 0,
        };
        Self {
            lifetime,
            inner: Mutex::new(inner),
        }
    }

    /// Locks the cache and removes expired entries.
    fn open(&self, now: u64) -> MutexGuard<'_, Inner<T>> {
        let mut inner = self.inner.lock().unwrap_or_else(PoisonError::into_inner);
        if std::mem::replace(&mut inner.swept_at, now) != now {
            let Inner {
                things,
                shelves,
                bytes,
                ..
            } = &mut *inner;
            things.retain(|_, (since, _)| now.abs_diff(*since) < self.lifetime.0);
            shelves.retain(|_, shelf| {
                while let Some((_, weight)) = shelf
                    .tokens
                    .pop_front_if(|(token, _)| !things.contains_key(token))
                {
                    shelf.bytes -= weight;
                    *bytes -= weight;
                }
                !shelf.tokens.is_empty()
            });
        }
        inner
    }

    /// Stores a value whose approximate size is `bytes`, and returns its token.
    pub(crate) fn put(&self, thing: T, bytes: usize, from: Visitor, now: u64) -> String {
        let (token, weight, inner) = (token(), bytes + OVERHEAD, &mut *self.open(now));
        inner.things.insert(token.clone(), (now, thing));
        let shelf = inner.shelves.entry(from).or_default();
        shelf.tokens.push_back((token.clone(), weight));
        shelf.bytes += weight;
        inner.bytes += weight;
        while inner.bytes > ROOM
            && let Some(fullest) = inner.shelves.values_mut().max_by_key(|shelf| shelf.bytes)
            && let Some((oldest, weight)) = fullest.tokens.pop_front()
        {
            fullest.bytes -= weight;
            inner.bytes -= weight;
            inner.things.remove(&oldest);
        }
        token
    }

    pub(crate) fn get(&self, token: &str, now: u64) -> Option<T> {
        self.change(token, now, |_| {})
    }

    /// Updates an entry in place, and returns the new value.
    pub(crate) fn change(&self, token: &str, now: u64, change: impl FnOnce(&mut T)) -> Option<T> {
        let mut inner = self.open(now);
        let (_, thing) = inner.things.get_mut(token)?;
        change(thing);
        Some(thing.clone())
    }

    pub(crate) fn take(&self, token: &str, now: u64) -> Option<T> {
        self.open(now).things.remove(token).map(|(_, thing)| thing)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flood_pushes_out_only_its_own_and_time_ends_all() {
        let locker = Locker::new(Seconds(60));
        let [member, flooder] = [1, 2].map(|last| Visitor(Some([10, 0, 0, last].into())));
        let kept = locker.put("a ballot", 100, member, 1_000);
        let flood: Vec<String> = (0..100)
            .map(|_| locker.put("junk", 1 << 20, flooder, 1_001))
            .collect();
        assert_eq!(locker.get(&kept, 1_059), Some("a ballot"));
        assert_eq!(
            flood
                .iter()
                .filter_map(|token| locker.get(token, 1_059))
                .count(),
            31
        );
        assert_eq!(locker.get(&kept, 1_060), None);
        assert_eq!(locker.open(1_061).bytes, 0);
    }
}
