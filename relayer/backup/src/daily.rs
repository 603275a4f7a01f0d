//! One backup a day in the home's `backups` folder. The files' names are the only state, so restarts change nothing.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;
use tracing::{error, info};

use crate::layout::BACKUPS;
use crate::{BackupError, Encryption, Layout, backup, files};

const PREFIX: &str = "folkmoot-daily-";
const SUFFIX: &str = ".tar.gz";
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
/// The backup failed, in which case nothing was deleted, or an old backup can't be deleted.
pub async fn backup_if_due(
    layout: &Layout,
    keep: NonZeroUsize,
    now: u64,
) -> Result<Option<PathBuf>, BackupError> {
    let folder = layout.home.join(BACKUPS);
    let time = Timestamp::from_second(now.cast_signed()).unwrap_or_default();
    let today = name_of(Offset::UTC.to_datetime(time).date());
    let file = folder.join(&today);
    let is_due = !files::is_taken(&file);
    if is_due {
        backup(layout, &file, &Encryption::None, now).await?;
    }
    // Today's backup always stays, even if a wrong clock once made backups with later dates.
    let others = files::names(&folder)?.into_iter().rev();
    let others =
        others.filter(|name| *name != today && is_daily(name) && folder.join(name).is_file());
    for name in others.skip(keep.get() - 1) {
        let path = folder.join(name);
        std::fs::remove_file(&path).map_err(BackupError::io(&path))?;
    }
    Ok(is_due.then_some(file))
}

fn name_of(date: Date) -> String {
    format!("{PREFIX}{date}{SUFFIX}")
}

fn is_daily(name: &str) -> bool {
    let date = name
        .strip_prefix(PREFIX)
        .and_then(|rest| rest.strip_suffix(SUFFIX));
    date.and_then(|date| date.parse().ok())
        .is_some_and(|date| name_of(date) == name)
}
