//! The backups in a site's `backups` folder. Their names are the only state.

use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use folkmoot_services::backups::{BackupFile, BackupState};
use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::Offset;

use crate::layout::BACKUPS;
use crate::{BackupError, Layout, archive, blocking, files};

const PREFIX: &str = "folkmoot-";
const DAILY: &str = "folkmoot-daily-";
pub(crate) const ON_REQUEST: &str = "folkmoot-on-request-";
pub(crate) const NEW_GROUP: &str = "folkmoot-new-group-";
const BEFORE_UPGRADE: &str = "folkmoot-before-upgrade-";
const BEFORE_REBUILD: &str = "folkmoot-before-rebuild-";
const SUFFIX: &str = ".tar.gz";
const DAMAGED: &str = ".damaged";

pub(crate) fn folder(layout: &Layout) -> PathBuf {
    layout.home.join(BACKUPS)
}

fn utc(now: u64) -> DateTime {
    Offset::UTC.to_datetime(Timestamp::from_second(now.cast_signed()).unwrap_or_default())
}

pub(crate) fn daily_name(now: u64) -> String {
    format!("{DAILY}{}{SUFFIX}", utc(now).date())
}

pub(crate) fn extra_name(kind: &str, time: u64) -> String {
    format!("{kind}{}{SUFFIX}", utc(time).strftime("%Y-%m-%d-%H%M%S"))
}

pub(crate) fn before_upgrade_name(now: u64) -> String {
    format!("{BEFORE_UPGRADE}{}{SUFFIX}", utc(now).date())
}

/// The name says which restore code opens the copy, and whether the copy is complete.
pub(crate) fn copy_name(now: u64, code_ending: &str, has_files: bool) -> String {
    let remark = if has_files { "" } else { "-without-files" };
    let date = utc(now).date();
    format!("{PREFIX}copy-{date}-code-{code_ending}{remark}.age")
}

/// Returns the backups of new groups and of upgrades that are from an earlier day than a daily backup.
pub(crate) fn automatic_before(layout: &Layout, daily: &str) -> Result<Vec<String>, BackupError> {
    let day = |name: &str, kind: &str| -> Option<Date> {
        let rest = name.strip_prefix(kind)?.strip_suffix(SUFFIX)?;
        rest.get(.."2000-01-01".len())?.parse().ok()
    };
    let mut names = files::names(&folder(layout))?;
    names.retain(|name| {
        let made = day(name, NEW_GROUP).or_else(|| day(name, BEFORE_UPGRADE));
        made.is_some() && made < day(daily, DAILY)
    });
    Ok(names)
}

/// Returns the names of the daily backups, the latest date first.
pub(crate) fn daily_names(layout: &Layout) -> Result<Vec<String>, BackupError> {
    let is_daily = |name: &String| {
        let date = name
            .strip_prefix(DAILY)
            .and_then(|rest| rest.strip_suffix(SUFFIX));
        let date = date.and_then(|date| date.parse::<Date>().ok());
        date.is_some_and(|date| format!("{DAILY}{date}{SUFFIX}") == *name)
            && folder(layout).join(name).is_file()
    };
    let names = files::names(&folder(layout))?.into_iter().rev();
    Ok(names.filter(is_daily).collect())
}

/// Returns the backups that the site has made, newest first.
///
/// # Errors
/// The folder can't be read.
pub fn list(layout: &Layout) -> Result<Vec<BackupFile>, BackupError> {
    let describe = |name: String| {
        let state = match name.strip_prefix(PREFIX)? {
            rest if rest.ends_with(SUFFIX) => BackupState::Checked,
            rest if rest.ends_with(DAMAGED) => BackupState::Damaged,
            _ => return None,
        };
        let file = std::fs::metadata(folder(layout).join(&name)).ok()?;
        let made_at = file.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
        Some(BackupFile {
            name,
            made_at: made_at.as_secs(),
            bytes: file.len(),
            state,
        })
    };
    let names = files::names(&folder(layout))?.into_iter().rev();
    let is_own = |name: &String| {
        [DAILY, ON_REQUEST, NEW_GROUP, BEFORE_UPGRADE, BEFORE_REBUILD]
            .iter()
            .any(|prefix| name.starts_with(prefix))
    };
    let mut backups: Vec<BackupFile> = names.filter(is_own).filter_map(describe).collect();
    backups.sort_by_key(|backup| std::cmp::Reverse(backup.made_at));
    Ok(backups)
}

/// Reads the latest daily backup again. If it is damaged, renames it so that it no longer counts, and returns its path.
///
/// # Errors
/// The file can't be read or renamed.
pub async fn recheck_last_daily(layout: &Layout) -> Result<Option<PathBuf>, BackupError> {
    let Some(name) = daily_names(layout)?.into_iter().next() else {
        return Ok(None);
    };
    let file = folder(layout).join(&name);
    let damaged = folder(layout).join(name + DAMAGED);
    blocking(move || match archive::verify(&file) {
        Ok(_) => Ok(None),
        Err(BackupError::Damaged(_) | BackupError::NotABackup(_)) => {
            std::fs::rename(&file, &damaged).map_err(BackupError::io(&file))?;
            Ok(Some(damaged))
        }
        Err(error) => Err(error),
    })
    .await
}

/// Gives the latest daily backup a name that is never deleted, and returns its path.
pub(crate) fn keep_last_daily(layout: &Layout) -> Result<Option<PathBuf>, BackupError> {
    let Some(name) = daily_names(layout)?.into_iter().next() else {
        return Ok(None);
    };
    let file = folder(layout).join(&name);
    let kept = folder(layout).join(name.replacen(DAILY, BEFORE_REBUILD, 1));
    if !files::is_taken(&kept) {
        std::fs::rename(&file, &kept).map_err(BackupError::io(&file))?;
    }
    Ok(Some(kept))
}
