//! Keeps a connection open while it carries an archive, which can take longer than a connection usually lasts.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// A transfer ends after this long without progress. The largest file needs about 10 kB a second.
pub const MAX_TRANSFER_PAUSE: Duration = Duration::from_secs(300);

/// A request extension that all requests on one connection share.
#[derive(Debug, Clone, Default)]
pub struct TransferProgress(Arc<Mutex<Option<Instant>>>);

impl TransferProgress {
    /// Records that part of an archive has been sent or received.
    pub fn note(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Whether the connection has recently carried part of an archive.
    pub fn is_recent(&self) -> bool {
        let last = *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.is_some_and(|last| last.elapsed() < MAX_TRANSFER_PAUSE)
    }
}
