//! Empties an SQLite write-ahead log without making writers wait for a long reader.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use sqlx::{AnyPool, Row};

/// A checkpoint holds the write lock, so it waits only briefly for readers. Five seconds is the driver's default.
const TRUNCATE: &str =
    "PRAGMA busy_timeout = 50; PRAGMA wal_checkpoint(TRUNCATE); PRAGMA busy_timeout = 5000";
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug)]
pub(crate) struct Scrubber {
    writer: AnyPool,
    /// Set while a task waits to try again. That attempt covers all writes until then.
    is_scheduled: AtomicBool,
}

impl Scrubber {
    pub(crate) const fn new(writer: AnyPool) -> Self {
        Self {
            writer,
            is_scheduled: AtomicBool::new(false),
        }
    }

    pub(crate) async fn scrub(self: &Arc<Self>, database: &Path) {
        let mut log = database.as_os_str().to_owned();
        log.push("-wal");
        let is_empty = std::fs::metadata(log).is_ok_and(|log| log.len() == 0);
        if is_empty || self.is_scheduled.load(Ordering::SeqCst) {
            return;
        }
        // A task of its own, so that a cancelled request can't leave the short timeout in place.
        let scrubber = Arc::clone(self);
        let first_attempt = tokio::spawn(async move {
            if scrubber.attempt().await {
                tokio::spawn(scrubber.retry());
            }
        });
        drop(first_attempt.await);
    }

    async fn retry(self: Arc<Self>) {
        loop {
            tokio::time::sleep(RETRY_INTERVAL).await;
            self.is_scheduled.store(false, Ordering::SeqCst);
            if !self.attempt().await {
                return;
            }
        }
    }

    /// Returns whether the caller must try again. After an error, such as a full disk, the next write's scrub does.
    async fn attempt(&self) -> bool {
        let is_blocked = self.is_blocked_by_reader().await.unwrap_or(false);
        is_blocked && !self.is_scheduled.swap(true, Ordering::SeqCst)
    }

    async fn is_blocked_by_reader(&self) -> Result<bool, sqlx::Error> {
        let rows = sqlx::raw_sql(TRUNCATE).fetch_all(&self.writer).await?;
        let busy = rows.get(1).map(|row| row.try_get::<i64, _>(0));
        Ok(busy.transpose()? != Some(0))
    }
}
