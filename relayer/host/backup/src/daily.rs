//! One backup a day in the home's `backups` folder. The files' names are the only state, so restarts change nothing.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use tracing::{error, info};

use crate::inspection::{Depth, inspect};
use crate::manifest::{CHAIN, COMMONS, JOURNAL, PAGES, RELAYER};
use crate::{BackupError, Encryption, Layout, backup, files, stored};

const KEPT_ON_REQUEST: usize = 3;
const MEGABYTE: u64 = 1_000_000;
/// The disk space that a backup leaves for the site.
const RESERVED_BYTES: u64 = 50 * MEGABYTE;
/// Short, so that a machine that was suspended at midnight soon catches up.
const CHECK_INTERVAL: Duration = Duration::from_secs(600);
const RETRY_INTERVAL: Duration = Duration::from_secs(3_600);

/// Calls [`backup_if_due`] now and every ten minutes, until the future is dropped. A failure is logged, and retried after an
/// hour.
pub async fn keep_daily(layout: &Layout, keep: NonZeroUsize, clock: &dyn Clock) {
    loop {
        let wait = match backup_if_due(layout, keep, clock.now()).await {
            Ok(None) => CHECK_INTERVAL,
            Ok(Some(file)) => {
                info!(file = %file.display(), "made the daily backup");
                CHECK_INTERVAL
            }
            Err(error) => {
                error!(%error, "the daily backup failed, and will be retried in an hour");
                RETRY_INTERVAL
            }
        };
        clock.sleep(wait).await;
    }
}

/// Makes the backup for the UTC day of `now` unless it exists, and returns its path if it is new. Then deletes all daily
/// backups except the newest `keep`. Files with any other name are never deleted.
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
    for name in others.into_iter().skip(keep.get() - 1) {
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
    let folder = stored::folder(layout);
    let name = stored::on_request_name(now);
    if !files::is_taken(&folder.join(&name)) {
        backup_in_home(layout, &folder.join(&name), now).await?;
    }
    let others = files::names(&folder)?.into_iter().rev();
    let others = others.filter(|other| *other != name && other.starts_with(stored::ON_REQUEST));
    for other in others.skip(KEPT_ON_REQUEST - 1) {
        remove(&folder.join(other))?;
    }
    Ok(name)
}

/// Such a backup replaces an older one, so it must be of a healthy site. It must not fill the site's disk either.
async fn backup_in_home(layout: &Layout, file: &Path, now: u64) -> Result<(), BackupError> {
    let problems = inspect(layout, Depth::Quick).await.problems;
    if let Some(problem) = problems.iter().find(|problem| problem.prevents_start()) {
        return Err(BackupError::Unfit(problem.to_string()));
    }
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
    backup(layout, file, &Encryption::None, now).await.map(drop)
}

fn remove(path: &Path) -> Result<(), BackupError> {
    std::fs::remove_file(path).map_err(BackupError::io(path))
}
