//! An in-memory cache whose entries expire, and whose keys are unguessable tokens.

use std::collections::{HashMap, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_rules::Seconds;

use crate::request::ClientAddr;
use crate::token::random_token;

/// The capacity of one cache, in bytes.
const CAPACITY: usize = 32 << 20;
/// The bytes that each entry counts for in addition to its own size.
const OVERHEAD: usize = 2_048;

/// Any client can add entries. When the cache is full, the client that uses the most space loses its oldest entry.
pub(crate) struct ExpiringCache<T> {
    lifetime: Seconds,
    inner: Mutex<Inner<T>>,
}

struct Inner<T> {
    /// Each value with the time of its insertion.
    entries: HashMap<String, (u64, T)>,
    clients: HashMap<ClientAddr, ClientEntries>,
    bytes: usize,
    /// When expired entries were last removed.
    swept_at: u64,
}

/// The entries of one client address.
#[derive(Default)]
struct ClientEntries {
    /// Each token with the size of its entry, oldest first.
    tokens: VecDeque<(String, usize)>,
    bytes: usize,
}

impl<T: Clone> ExpiringCache<T> {
    pub(crate) fn new(lifetime: Seconds) -> Self {
        let inner = Inner {
            entries: HashMap::new(),
            clients: HashMap::new(),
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
                entries,
                clients,
                bytes,
                ..
            } = &mut *inner;
            entries.retain(|_, (since, _)| now.abs_diff(*since) < self.lifetime.0);
            clients.retain(|_, client| {
                while let Some((_, size)) = client
                    .tokens
                    .pop_front_if(|(token, _)| !entries.contains_key(token))
                {
                    client.bytes -= size;
                    *bytes -= size;
                }
                !client.tokens.is_empty()
            });
        }
        inner
    }

    /// Stores a value whose approximate size is `bytes`, and returns its token.
    pub(crate) fn put(&self, value: T, bytes: usize, from: ClientAddr, now: u64) -> String {
        let (token, size, inner) = (random_token(), bytes + OVERHEAD, &mut *self.open(now));
        inner.entries.insert(token.clone(), (now, value));
        let client = inner.clients.entry(from).or_default();
        client.tokens.push_back((token.clone(), size));
        client.bytes += size;
        inner.bytes += size;
        while inner.bytes > CAPACITY
            && let Some(fullest) = inner.clients.values_mut().max_by_key(|client| client.bytes)
            && let Some((oldest, size)) = fullest.tokens.pop_front()
        {
            fullest.bytes -= size;
            inner.bytes -= size;
            inner.entries.remove(&oldest);
        }
        token
    }

    pub(crate) fn get(&self, token: &str, now: u64) -> Option<T> {
        self.update(token, now, |_| {})
    }

    /// Updates an entry in place, and returns the new value.
    pub(crate) fn update(&self, token: &str, now: u64, change: impl FnOnce(&mut T)) -> Option<T> {
        let mut inner = self.open(now);
        let (_, value) = inner.entries.get_mut(token)?;
        change(value);
        Some(value.clone())
    }

    pub(crate) fn take(&self, token: &str, now: u64) -> Option<T> {
        self.open(now).entries.remove(token).map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flood_pushes_out_only_its_own_and_time_ends_all() {
        let cache = ExpiringCache::new(Seconds(60));
        let [member, flooder] = [1, 2].map(|last| ClientAddr(Some([10, 0, 0, last].into())));
        let kept = cache.put("a ballot", 100, member, 1_000);
        let flood: Vec<String> = (0..100)
            .map(|_| cache.put("junk", 1 << 20, flooder, 1_001))
            .collect();
        assert_eq!(cache.get(&kept, 1_059), Some("a ballot"));
        assert_eq!(
            flood
                .iter()
                .filter_map(|token| cache.get(token, 1_059))
                .count(),
            31
        );
        assert_eq!(cache.get(&kept, 1_060), None);
        assert_eq!(cache.open(1_061).bytes, 0);
    }
}
