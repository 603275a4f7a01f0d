//! Chooses the one caller that refreshes an old cache.

use std::sync::atomic::{AtomicU64, Ordering};

/// When a cache's last refresh began, as a Unix timestamp in seconds.
#[derive(Default)]
pub struct LastRefresh(AtomicU64);

impl LastRefresh {
    /// Returns true if the caller should refresh the cache. Other callers then get false for `max_age` seconds.
    ///
    /// A clock that is set back by `max_age` or more also makes the cache old.
    pub fn claim(&self, now: u64, max_age: u64) -> bool {
        let now_if_old = |last: u64| (now.abs_diff(last) >= max_age).then_some(now);
        self.0
            .try_update(Ordering::Relaxed, Ordering::Relaxed, now_if_old)
            .is_ok()
    }
}
