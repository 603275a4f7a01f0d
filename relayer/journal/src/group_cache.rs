//! Caches a value that is computed from a group's whole history.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use crate::model::Group;

/// The journal keeps a group's `Arc` until the group changes, so the value is computed once for each change.
#[derive(Default)]
pub struct GroupCache<T>(Mutex<HashMap<String, Entry<T>>>);

type Entry<T> = (Weak<Group>, Arc<T>);

impl<T: Default> GroupCache<T> {
    /// Returns the cached value, and computes it first if the group has changed.
    pub fn get(&self, group: &Arc<Group>, compute: impl FnOnce(&Group) -> T) -> Arc<T> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (seen, value) = all.entry(group.address().to_owned()).or_default();
        if !seen.ptr_eq(&Arc::downgrade(group)) {
            (*seen, *value) = (Arc::downgrade(group), Arc::new(compute(group)));
        }
        Arc::clone(value)
    }
}
