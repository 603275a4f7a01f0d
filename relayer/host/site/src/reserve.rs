//! Holds a little disk space back, because even a site that is only read needs some to open its databases.

use std::io::Write;

use folkmoot_backup::Layout;
use folkmoot_private_files as private_files;
use rand::RngCore;
use tracing::warn;

const BYTES: usize = 2_000_000;

/// Frees the reserve if the disk is full, and makes it again once there is room.
pub(crate) fn adjust(layout: &Layout) {
    let Some(free) = layout.free_bytes() else {
        return;
    };
    let file = layout.reserve_file();
    if free < BYTES as u64 && std::fs::remove_file(&file).is_ok() {
        warn!("the disk is full: starting with the space that was reserved for this");
    } else if free > 4 * BYTES as u64 && !file.exists() {
        // A file system may compress zeros to nothing.
        let mut filling = vec![0; BYTES];
        rand::rngs::OsRng.fill_bytes(&mut filling);
        let written = private_files::open_new(&file).and_then(|mut file| file.write_all(&filling));
        if let Err(error) = written {
            warn!(%error, "can't reserve disk space");
        }
    }
}
