//! Backs up and restores a relayer's home folder, as the commands do.

use std::path::Path;

use folkmoot_backup::{BackupError, Encryption, Layout, RestoreOptions};
use folkmoot_daemon::config::Home;

/// The time of each backup and restore, in Unix seconds.
const NOW: u64 = 1;

pub async fn save(file: &Path, home: &Path) -> Result<(), BackupError> {
    let layout = Layout::read(&Home::find(Some(home)).unwrap(), None)?;
    let saving = folkmoot_backup::backup(&layout, file, &Encryption::None, NOW);
    Box::pin(saving).await.map(drop)
}

pub async fn restore(file: &Path, home: &Path) -> Result<(), BackupError> {
    let home = Home::find(Some(home)).unwrap();
    let restoring = folkmoot_backup::restore(file, &home, RestoreOptions::default(), NOW);
    Box::pin(restoring).await.map(drop)
}
