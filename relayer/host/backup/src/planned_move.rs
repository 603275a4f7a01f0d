//! Moves a site to another server without losing anything: the old copy is retired as its last backup is made.

use std::path::{Path, PathBuf};

use crate::create::{Purpose, save};
use crate::files::{self, Lock};
use crate::layout::{RETIRED, SITE_LOCK, moved_at_height};
use crate::manifest::SITE;
use crate::{Backup, BackupError, Encryption, Keys, Layout, Manifest};

/// An older file is more likely to be from a move that has been completed, after which members have gone on voting.
const MAX_DAYS: u64 = 7;
const DAY: u64 = 86_400;
const AGAIN: &str = "If the site has run anywhere since then, restore without --move, so that members are told what \
    is lost. Otherwise run `folkmoot backup --retire` on the old server again, with another file name";

/// Makes the last backup of a stopped site, which then refuses to start. It can be repeated.
pub async fn retire(
    layout: &Layout,
    file: &Path,
    encryption: &Encryption,
    now: u64,
) -> Result<Backup, BackupError> {
    if !layout.path_of(SITE).exists() || moved_at_height(&layout.home).is_some() {
        let home = layout.home.display();
        return Err(BackupError::Move(format!(
            "{home} has no site that runs its own chain: name its folder with --home"
        )));
    }
    let _lock = Lock::take(&layout.home.join(SITE_LOCK))?;
    let marker = layout.retirement_marker();
    let was_retired = files::is_taken(&marker);
    // The marker comes first, so that a crash can't leave both a last backup and a site that starts.
    if !was_retired {
        files::create(&marker)?;
        files::sync_folder(&layout.home)?;
    }
    let saved = save(layout, file, encryption, now, Purpose::Move).await;
    if saved.is_err() && !was_retired {
        files::remove(&marker).map_err(BackupError::io(&marker))?;
    }
    saved
}

impl Layout {
    /// Returns the file that stops a site from starting once it has moved to another server.
    pub fn retirement_marker(&self) -> PathBuf {
        self.home.join(RETIRED)
    }
}

fn used_marker(file: &Path) -> PathBuf {
    file.with_added_extension("restored")
}

/// Checks that restoring this backup loses nothing.
pub(crate) fn check(
    file: &Path,
    manifest: &Manifest,
    keys: &Keys,
    now: u64,
) -> Result<(), BackupError> {
    let name = file.display();
    let days = now.saturating_sub(manifest.created_at) / DAY;
    let reason = if !manifest.is_last {
        format!("{name} wasn't made with `folkmoot backup --retire`. {AGAIN}")
    } else if files::is_taken(&used_marker(file)) {
        format!("{name} has been restored before. {AGAIN}")
    } else if days > MAX_DAYS {
        format!("{name} is {days} days old, and a move can take at most {MAX_DAYS}. {AGAIN}")
    } else if matches!(keys, Keys::Locked { .. }) {
        "a move needs the old server's passphrase: name a copy of it with --passphrase-file. If it is lost, restore without --move"
            .to_owned()
    } else {
        return Ok(());
    };
    Err(BackupError::Move(reason))
}

/// The file may be on a disk that can't be written, which must not prevent a move.
pub(crate) fn note_restored(file: &Path) {
    if let Err(error) = files::create(&used_marker(file)) {
        tracing::warn!(%error, "can't note that the backup has been restored");
    }
}
