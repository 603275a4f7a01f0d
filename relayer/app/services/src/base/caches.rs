//! Holds the caches of higher layers, so that a [`Context`](crate::Context) needn't name their types.

use std::any::Any;
use std::sync::OnceLock;

/// One value of each type, in a linked list that only grows. Reading it takes no lock.
#[derive(Default)]
pub struct Caches {
    value: OnceLock<Box<dyn Any + Send + Sync>>,
    next: OnceLock<Box<Self>>,
}

impl Caches {
    /// Returns the cache of a type, which is empty at first.
    pub fn get<T: Any + Default + Send + Sync>(&self) -> &T {
        let value = self.value.get_or_init(|| Box::new(T::default()));
        value
            .downcast_ref()
            .unwrap_or_else(|| self.next.get_or_init(Box::default).get())
    }
}
