//! Notices from an SQLite file's metadata that it was written, which is much cheaper than a query.

use std::path::Path;
use std::time::SystemTime;

use crate::source::Source;

/// A file's size and modification time, or `None` if it is missing.
type Stamp = Option<(u64, SystemTime)>;

/// Decides when a task that polls for other processes' writes has to query the database.
#[derive(Debug)]
pub struct ChangeDetector {
    source: Source,
    /// The database file and its write-ahead log.
    stamps: Option<[Stamp; 2]>,
    /// Calls since the stamps last changed.
    quiet_calls: u32,
}

impl ChangeDetector {
    /// One call in this many returns true even if the files look unchanged, because metadata can be out of date.
    pub const FALLBACK_CALLS: u32 = 15;

    /// The first two calls of [`Self::may_have_changed`] return true.
    pub const fn new(source: Source) -> Self {
        Self {
            source,
            stamps: None,
            quiet_calls: 0,
        }
    }

    /// Returns false if the files show no recent write. It always returns true for a database without a file.
    pub fn may_have_changed(&mut self) -> bool {
        let Source::File(path) = &self.source else {
            return true;
        };
        let mut log = path.as_os_str().to_owned();
        log.push("-wal");
        let stamps = Some([stamp(path), stamp(Path::new(&log))]);
        if stamps != self.stamps {
            self.stamps = stamps;
            self.quiet_calls = 0;
            return true;
        }
        self.quiet_calls = self.quiet_calls.wrapping_add(1);
        // A commit becomes visible only after its sync, so the query that followed the change may have missed it.
        self.quiet_calls == 1 || self.quiet_calls.is_multiple_of(Self::FALLBACK_CALLS)
    }
}

fn stamp(path: &Path) -> Stamp {
    let file = std::fs::metadata(path).ok()?;
    Some((file.len(), file.modified().ok()?))
}
