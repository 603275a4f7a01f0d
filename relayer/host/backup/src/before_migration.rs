//! Backs up a site, or a relayer with the web app, before a new release changes its data.

use std::path::PathBuf;

use folkmoot_private_files as private_files;

use crate::daily::backup_in_home;
use crate::inspection::{Item, migration_state};
use crate::layout::LAST_RELEASE;
use crate::{BackupError, Layout, files, stored};

const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// Call this before anything opens a database. Returns the backup's path, if one was needed.
///
/// A day's first backup is kept, because a migration that failed may since have changed some of the databases.
///
/// # Errors
/// PostgreSQL is [unreachable](BackupError::is_transient), or the backup failed.
pub async fn backup_before_migration(
    layout: &Layout,
    now: u64,
) -> Result<Option<PathBuf>, BackupError> {
    let Some(mut is_due) = migration_state(layout, Item::Pages).await? else {
        return Ok(None);
    };
    for item in [Item::Relayer, Item::Journal, Item::Commons] {
        is_due |= migration_state(layout, item).await? == Some(true);
    }
    // A release may migrate only the contracts, which no database shows.
    let last_release = std::fs::read_to_string(layout.home.join(LAST_RELEASE));
    is_due |= last_release.is_ok_and(|release| release != RELEASE);
    let file = stored::folder(layout).join(stored::before_upgrade_name(now));
    if !is_due || files::is_taken(&file) {
        return Ok(None);
    }
    let saved = Box::pin(backup_in_home(layout, &file, now)).await;
    saved.map_err(|error| BackupError::BeforeMigration(Box::new(error)))?;
    Ok(Some(file))
}

/// Like [`backup_before_migration`], for a server that is starting. If its host has turned daily backups off, a failure
/// is only logged.
///
/// # Errors
/// As [`backup_before_migration`].
pub async fn backup_before_start(
    layout: &Layout,
    daily_backups: usize,
    now: u64,
) -> Result<(), BackupError> {
    match backup_before_migration(layout, now).await {
        Ok(None) => {}
        Ok(Some(file)) => {
            tracing::info!(file = %file.display(), "made a backup before the upgrade")
        }
        Err(BackupError::BeforeMigration(error)) if daily_backups == 0 => {
            tracing::warn!(%error, "upgrading without a backup");
        }
        Err(error) => return Err(error),
    }
    let marker = layout.home.join(LAST_RELEASE);
    if !std::fs::read_to_string(&marker).is_ok_and(|release| release == RELEASE)
        && let Err(error) = private_files::replace(&marker, RELEASE.as_bytes())
    {
        tracing::warn!(%error, "can't record which release has run");
    }
    Ok(())
}
