//! The rolling set of backups in the home's `backups` folder. The files' names are the only state, so restarts change nothing.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use crate::inspection::{Depth, inspect};
use crate::manifest::{CHAIN, COMMONS, JOURNAL, PAGES, RELAYER};
use crate::{BackupError, Encryption, Layout, backup, files, stored};

/// Of the backups made on request, and of those made after a founding.
const KEPT_EXTRA: usize = 3;
const DAY: u64 = 86_400;
const MEGABYTE: u64 = 1_000_000;
/// The disk space that a backup leaves for the site.
const RESERVED_BYTES: u64 = 50 * MEGABYTE;

/// Makes the backup for the UTC day of `now` unless it exists, and returns its path if it is new. Then deletes all daily
/// backups except the newest `keep`, and the other automatic backups that are older than all of those.
///
/// # Errors
/// The site has a lost or damaged file or the backup failed, in which case nothing was deleted, or an old backup can't be deleted.
pub async fn backup_if_due(
    layout: &Layout,
    keep: NonZeroUsize,
    now: u64,
) -> Result<Option<PathBuf>, BackupError> {
    let folder = stored::folder(layout);
    let today = stored::daily_name(now);
    let file = folder.join(&today);
    let is_due = !files::is_taken(&file);
    if is_due {
        backup_in_home(layout, &file, now).await?;
    }
    let mut others = stored::daily_names(layout)?;
    others.retain(|name| *name != today);
    // A wrong clock may have made backups with later dates. They must not push out the real ones.
    others.sort_by_key(|name| *name > today);
    let expired = others.split_off(others.len().min(keep.get() - 1));
    if !expired.is_empty() {
        let oldest = others.iter().chain([&today]).min().unwrap_or(&today);
        for name in stored::automatic_before(layout, oldest)? {
            remove(&folder.join(name))?;
        }
    }
    for name in expired {
        remove(&folder.join(name))?;
    }
    Ok(is_due.then_some(file))
}

/// Makes an extra backup in the home's `backups` folder, and returns its name. Only the newest three of these
/// are kept.
///
/// # Errors
/// As [`backup_if_due`].
pub async fn backup_on_request(layout: &Layout, now: u64) -> Result<String, BackupError> {
    let name = stored::extra_name(stored::ON_REQUEST, now);
    make_extra(layout, stored::ON_REQUEST, &name, now).await?;
    Ok(name)
}

/// Makes one backup for a group that was founded in the last day. Only the newest three of these are kept.
///
/// # Errors
/// As [`backup_if_due`].
pub async fn backup_after_founding(
    layout: &Layout,
    founded_at: u64,
    now: u64,
) -> Result<(), BackupError> {
    if now.saturating_sub(founded_at) >= DAY {
        return Ok(());
    }
    let name = stored::extra_name(stored::NEW_GROUP, founded_at);
    make_extra(layout, stored::NEW_GROUP, &name, now).await
}

async fn make_extra(layout: &Layout, kind: &str, name: &str, now: u64) -> Result<(), BackupError> {
    let folder = stored::folder(layout);
    if !files::is_taken(&folder.join(name)) {
        backup_in_home(layout, &folder.join(name), now).await?;
    }
    let others = files::names(&folder)?.into_iter().rev();
    let others = others.filter(|other| other != name && other.starts_with(kind));
    for other in others.skip(KEPT_EXTRA - 1) {
        remove(&folder.join(other))?;
    }
    Ok(())
}

/// Such a backup replaces an older one, so it must be of a healthy site.
pub(crate) async fn backup_in_home(
    layout: &Layout,
    file: &Path,
    now: u64,
) -> Result<(), BackupError> {
    let problems = inspect(layout, Depth::Quick).await.problems;
    if let Some(problem) = problems.iter().find(|problem| problem.prevents_start()) {
        return Err(BackupError::Unfit(problem.to_string()));
    }
    check_room(layout)?;
    backup(layout, file, &Encryption::None, now).await.map(drop)
}

/// Fails if a backup in the home could fill its disk.
pub(crate) fn check_room(layout: &Layout) -> Result<(), BackupError> {
    let databases = [CHAIN, PAGES, COMMONS, JOURNAL, RELAYER].into_iter();
    let sizes = databases.filter_map(|name| std::fs::metadata(layout.path_of(name)).ok());
    // The copies, and an archive that may be as large.
    let needed = 2 * sizes.map(|database| database.len()).sum::<u64>() + RESERVED_BYTES;
    if let Some(free) = layout.free_bytes().filter(|free| *free < needed) {
        return Err(BackupError::NoRoom {
            home: layout.home.clone(),
            needed: needed.div_ceil(MEGABYTE),
            free: free / MEGABYTE,
        });
    }
    Ok(())
}

fn remove(path: &Path) -> Result<(), BackupError> {
    std::fs::remove_file(path).map_err(BackupError::io(path))
}
