//! The periods in which a hosted chain was out of service, in Unix seconds. They are no part of the blocks.

use std::ops::Range;

use super::database::{Database, FileError};

const KEY: &str = "outages";
/// Enough for a computer that is switched off every night for years. No proposal stays unfinished for that long.
const MAX_KEPT: usize = 2_000;

/// Returns the recorded outages, oldest first.
pub fn read(database: &Database) -> Result<Vec<Range<u64>>, FileError> {
    Ok(database.meta(KEY)?.unwrap_or_default())
}

/// Adds an outage, or extends the last one if they overlap.
pub fn record(database: &Database, outage: Range<u64>) -> Result<(), FileError> {
    let mut all = read(database)?;
    match all.last_mut().filter(|last| outage.start <= last.end) {
        Some(last) => last.end = last.end.max(outage.end),
        None => all.push(outage),
    }
    database.set_meta(KEY, &all.split_off(all.len().saturating_sub(MAX_KEPT)))
}
