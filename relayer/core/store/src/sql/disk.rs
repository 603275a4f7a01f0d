//! Keeps an SQLite file usable on a disk that is nearly full.

use folkmoot_database::{Database, Source};
use tracing::warn;

use crate::StoreError;

/// The size of the write-ahead log, in pages, that triggers a checkpoint. Each checkpoint costs two extra disk syncs.
const CHECKPOINT_PAGES: u32 = 2_048;
/// The same threshold on a disk with less than [`LOW_SPACE`] bytes free, so that the log doesn't fill it.
const CHECKPOINT_PAGES_ON_LOW_SPACE: u32 = 32;
const LOW_SPACE: u64 = 64 * 1024 * 1024;
/// The disk space reserved for recording the results of ballots and jobs, in bytes.
const RESERVED_SPACE: u64 = 64 * 1024;

pub(super) fn checkpoint_pages(source: &Source) -> u32 {
    match free_space(source) {
        Some(LOW_SPACE..) => CHECKPOINT_PAGES,
        _ => CHECKPOINT_PAGES_ON_LOW_SPACE,
    }
}

pub(super) fn check_room(source: &Source) -> Result<(), StoreError> {
    match free_space(source) {
        Some(free @ ..RESERVED_SPACE) => Err(StoreError::Full {
            path: source.name().to_owned(),
            free,
            needed: RESERVED_SPACE,
        }),
        _ => Ok(()),
    }
}

/// Returns the free space on a file's disk in bytes, or `None` if there is no file or the system doesn't report it.
fn free_space(source: &Source) -> Option<u64> {
    match source {
        #[cfg(unix)]
        Source::File(path) => {
            let disk = rustix::fs::statvfs(path).ok()?;
            Some(disk.f_bavail.saturating_mul(disk.f_frsize))
        }
        _ => None,
    }
}

/// Checkpoints and truncates the write-ahead log, which may free enough space on a full disk.
pub(super) async fn checkpoint(database: &Database) {
    let checkpoint = sqlx::query("PRAGMA wal_checkpoint(TRUNCATE)");
    if matches!(database.source(), Source::File(_))
        && let Err(error) = checkpoint.execute(database.writer()).await
    {
        warn!(%error, "can't checkpoint the write-ahead log");
    }
}
