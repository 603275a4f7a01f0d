//! Notices from their metadata that a site's files have changed, which is much cheaper than opening the databases.

use std::fs::Permissions;
use std::path::Path;
use std::time::SystemTime;

use super::databases;
use super::examination::KEY_FILES;
use super::problem::Item;
use crate::Layout;
use crate::layout::RECORD;

/// The databases whose write-ahead logs show that the site is in use. Empty blocks keep changing those of the others.
const WATCHED_LOGS: [Item; 3] = [Item::Pages, Item::Commons, Item::Relayer];

#[derive(Debug, PartialEq, Eq)]
struct Stamp {
    bytes: u64,
    modified: Option<SystemTime>,
    permissions: Permissions,
}

impl Stamp {
    fn of(path: &Path) -> Option<Self> {
        let file = std::fs::metadata(path).ok()?;
        Some(Self {
            bytes: file.len(),
            modified: file.modified().ok(),
            permissions: file.permissions(),
        })
    }
}

/// The metadata of a site's files at one time.
#[derive(Debug, PartialEq, Eq)]
pub struct FileStamps(Vec<Option<Stamp>>);

impl FileStamps {
    /// Returns `None` for a site with PostgreSQL, whose changes no file shows.
    pub fn read(layout: &Layout) -> Option<Self> {
        if layout.postgres.is_some() {
            return None;
        }
        let mut paths = vec![layout.home.join(RECORD)];
        paths.extend(Item::ALL.map(|item| databases::path(layout, item)));
        paths.extend(KEY_FILES.map(|name| layout.keystore.join(name)));
        for item in WATCHED_LOGS {
            let mut log = databases::path(layout, item).into_os_string();
            log.push("-wal");
            paths.push(log.into());
        }
        Some(Self(paths.iter().map(|path| Stamp::of(path)).collect()))
    }
}
