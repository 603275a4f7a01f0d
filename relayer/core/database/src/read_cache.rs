//! Keeps the results of queries for a short task that repeats them.

use std::any::Any;
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

#[derive(Debug)]
struct Entry {
    /// The number of writes that had begun before the value was read.
    writes: u64,
    value: Box<dyn Any + Send>,
}

#[derive(Debug, Default)]
pub(crate) struct ReadCache(Mutex<HashMap<String, Entry>>);

impl ReadCache {
    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn get<T: Any + Clone>(&self, key: &str, writes: u64) -> Option<T> {
        let entries = self.entries();
        let entry = entries.get(key).filter(|entry| entry.writes == writes)?;
        entry.value.downcast_ref::<T>().cloned()
    }

    pub(crate) fn insert(&self, key: String, writes: u64, value: Box<dyn Any + Send>) {
        self.entries().insert(key, Entry { writes, value });
    }
}
