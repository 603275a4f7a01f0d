//! The backups in a site's home folder, as the host's page sees them.

use async_trait::async_trait;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::error::Error;

/// Whether a backup can be restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BackupState {
    /// It passed its checks when it was made.
    Checked,
    /// It failed a later check.
    Damaged,
}

/// A backup that the site made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct BackupFile {
    /// Its name in the `backups` folder.
    pub name: String,
    /// When it was written, in Unix seconds.
    pub made_at: u64,
    /// Its size.
    pub bytes: u64,
    /// Whether it can be restored.
    pub state: BackupState,
}

/// Lists and makes backups. The caller checks that the host is asking.
#[async_trait]
pub trait Backups: Send + Sync {
    /// Returns the site's backups, newest first.
    async fn list(&self) -> Result<Vec<BackupFile>, Error>;

    /// Makes a backup and checks it. It continues if the caller stops waiting.
    async fn make_now(&self) -> Result<BackupFile, Error>;
}
