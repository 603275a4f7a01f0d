//! Hides the fields of a large type from the compiler's proofs of `Send` and `Sync`.

use std::ops::Deref;
use std::sync::Arc;

/// Holds a value like an `Arc`, but callers' proofs of `Send` and `Sync` stop here.
///
/// In a method under `#[async_trait]`, the compiler caches no such proof. It visits every field below `self` again,
/// which takes seconds for a whole site.
pub struct Opaque<T>(Arc<dyn Deref<Target = T> + Send + Sync>);

impl<T: Send + Sync + 'static> Opaque<T> {
    /// Moves the value to the heap.
    pub fn new(value: T) -> Self {
        Self(Arc::new(Box::new(value)))
    }
}

impl<T> Clone for Opaque<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Deref for Opaque<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
