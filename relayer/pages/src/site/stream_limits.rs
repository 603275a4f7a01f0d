//! Limits the number of open event streams, in total and per client.

use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_server::ClientAddr;

/// The most streams per client address. A meeting behind one router may need more, and its other pages fall back to
/// polling.
const MAX_PER_CLIENT: usize = 16;

/// Tracks which clients have streams open.
pub(crate) struct StreamLimits {
    max: usize,
    open: Mutex<Vec<Weak<ClientAddr>>>,
}

impl StreamLimits {
    pub(crate) fn new(max: usize) -> Self {
        Self {
            max,
            open: Mutex::default(),
        }
    }

    /// Reserves a slot, which is released when dropped. Requests from the server's own machine have no per-client
    /// limit.
    pub(crate) fn reserve(&self, from: ClientAddr) -> Option<Arc<ClientAddr>> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|slot| slot.strong_count() > 0);
        let own = open
            .iter()
            .filter_map(Weak::upgrade)
            .filter(|one| **one == from);
        if open.len() >= self.max || (from.0.is_some() && own.count() >= MAX_PER_CLIENT) {
            return None;
        }
        let slot = Arc::new(from);
        open.push(Arc::downgrade(&slot));
        Some(slot)
    }
}
