//! Checks that data can be written.

use std::io::Write;
use std::path::Path;

use super::report::Check;

/// The check fails below this much free space, in bytes.
const MIN_FREE_BYTES: u64 = 100 << 20;
/// The check warns below this much free space, in bytes.
const LOW_FREE_BYTES: u64 = 1 << 30;

/// Writes a temporary file beside `file`, and reports the free space.
pub fn check(file: &Path) -> Check {
    // If the folder doesn't exist yet, it will be created in its nearest existing ancestor.
    let folder = file.ancestors().skip(1).find(|folder| folder.is_dir());
    let folder = folder.unwrap_or(Path::new("."));
    let shown = folder.display();
    if let Err(error) = write_probe(folder) {
        let fix = "free some space, and let this user write there";
        return Check::broken("disk", format!("{shown} can't be written: {error}"), fix);
    }
    let Some(free) = free(folder) else {
        return Check::ok("disk", format!("{shown} can be written"));
    };
    let found = format!("{} MiB are free in {shown}", free >> 20);
    let fix = "free some space: the relayer refuses ballots that it can't save";
    match free {
        free if free < MIN_FREE_BYTES => Check::broken("disk", found, fix),
        free if free < LOW_FREE_BYTES => Check::warning("disk", found, fix),
        _ => Check::ok("disk", found),
    }
}

/// An empty file can be created even on a full disk, so this writes a page and flushes it.
fn write_probe(folder: &Path) -> std::io::Result<()> {
    let mut file = tempfile::tempfile_in(folder)?;
    file.write_all(&[1; 4096])?;
    file.sync_all()
}

#[cfg(unix)]
fn free(folder: &Path) -> Option<u64> {
    let disk = rustix::fs::statvfs(folder).ok()?;
    Some(disk.f_bavail.saturating_mul(disk.f_frsize))
}

#[cfg(not(unix))]
fn free(_folder: &Path) -> Option<u64> {
    None
}
