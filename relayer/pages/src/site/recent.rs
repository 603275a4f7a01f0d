//! Remembers recent submissions in memory, so that a repeated one can be recognised.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The most slots. Near this number, the older half is forgotten.
const MAX_SLOTS: usize = 10_000;
/// How often expired slots are removed, in seconds.
const SWEEP_INTERVAL: u64 = 60;

/// Holding a slot's lock makes an identical request wait for the result.
pub(crate) type Slot<T> = Arc<tokio::sync::Mutex<Option<T>>>;

/// Keeps a value for each key, for `LIFETIME` seconds from the key's first use.
pub(crate) struct Recent<T, const LIFETIME: u64>(Mutex<Slots<T>>);

struct Slots<T> {
    /// Each with the Unix time of its creation.
    by_key: HashMap<String, (u64, Slot<T>)>,
    swept_at: u64,
}

impl<T, const LIFETIME: u64> Default for Recent<T, LIFETIME> {
    fn default() -> Self {
        Self(Mutex::new(Slots {
            by_key: HashMap::new(),
            swept_at: 0,
        }))
    }
}

impl<T, const LIFETIME: u64> Recent<T, LIFETIME> {
    pub(crate) fn slot(&self, key: &str, now: u64) -> Slot<T> {
        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_current = |since: u64| now < since.saturating_add(LIFETIME);
        if slots.by_key.len() >= MAX_SLOTS || now.abs_diff(slots.swept_at) >= SWEEP_INTERVAL {
            slots.swept_at = now;
            slots.by_key.retain(|_, (since, slot)| {
                is_current(*since) && (Arc::strong_count(slot) > 1 || is_filled(slot))
            });
            slots.keep_newer_half_if_full();
        }
        let entry = slots.by_key.entry(key.to_owned());
        let (since, slot) = entry.or_insert_with(|| (now, Slot::default()));
        if !is_current(*since) {
            *since = now;
            *slot = Slot::default();
        }
        Arc::clone(slot)
    }

    pub(crate) fn forget(&self, key: &str) {
        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        slots.by_key.remove(key);
    }
}

fn is_filled<T>(slot: &Slot<T>) -> bool {
    slot.try_lock().is_ok_and(|value| value.is_some())
}

impl<T> Slots<T> {
    fn keep_newer_half_if_full(&mut self) {
        if self.by_key.len() > MAX_SLOTS * 3 / 4 {
            let mut all: Vec<_> = self.by_key.drain().collect();
            all.sort_unstable_by_key(|(_, (since, _))| *since);
            self.by_key.extend(all.split_off(all.len() / 2));
        }
    }
}
