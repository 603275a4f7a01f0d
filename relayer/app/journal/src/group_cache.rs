//! Caches a value that is computed from a group's whole history.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use crate::model::Group;
use crate::model::history::Movement;

/// The journal keeps a group's `Arc` until the group changes, so the value is computed once for each change.
#[derive(Default)]
pub struct GroupCache<T>(Entries<Group, T>);

/// Like [`GroupCache`], but the value is computed again only when the group's money moves.
#[derive(Default)]
pub struct MovementCache<T>(Entries<Vec<Movement>, T>);

/// Each group's value, with the source that it was computed from.
type Entries<S, T> = Mutex<HashMap<String, (Weak<S>, Arc<T>)>>;

impl<T: Default> GroupCache<T> {
    /// Returns the cached value, and computes it first if the group has changed.
    pub fn get(&self, group: &Arc<Group>, compute: impl FnOnce(&Group) -> T) -> Arc<T> {
        get(&self.0, group.address(), group, compute)
    }
}

impl<T: Default> MovementCache<T> {
    /// Returns the cached value, and computes it first if the group's movements have changed.
    pub fn get(&self, group: &Group, compute: impl FnOnce(&[Movement]) -> T) -> Arc<T> {
        get(&self.0, group.address(), &group.history.movements, |all| {
            compute(all)
        })
    }
}

fn get<S, T: Default>(
    entries: &Entries<S, T>,
    group: &str,
    source: &Arc<S>,
    compute: impl FnOnce(&S) -> T,
) -> Arc<T> {
    let mut all = entries.lock().unwrap_or_else(PoisonError::into_inner);
    let (seen, value) = all.entry(group.to_owned()).or_default();
    if !seen.ptr_eq(&Arc::downgrade(source)) {
        (*seen, *value) = (Arc::downgrade(source), Arc::new(compute(source)));
    }
    Arc::clone(value)
}
