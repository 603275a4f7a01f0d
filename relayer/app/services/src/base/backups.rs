//! A site's backups and off-site copies, as the web app sees them.

use std::fs::File;

use async_trait::async_trait;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::error::Error;
use super::health::Check;
use super::restore_code::RestoreKey;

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

/// A backup that is encrypted to the restore code, and includes the keystore's passphrase.
#[derive(Debug)]
pub struct OffsiteCopy {
    /// The name under which to save it.
    pub name: String,
    /// Open for reading. It has no path, so it disappears when it is closed.
    pub file: File,
    pub bytes: u64,
    /// The key that it is encrypted to.
    pub key: RestoreKey,
    /// [`Backups::fingerprint`] from just before the copy was made.
    pub fingerprint: String,
}

/// An attachment, a document or a receipt. Its JSON form is stored in the copies that leave it out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttachedFile {
    /// The group's name, or its address if the site no longer follows it.
    pub group: String,
    /// As its author gave it, so escape it before use.
    pub name: String,
    pub bytes: u64,
}

/// Whether a copy has the attached files.
#[derive(Debug)]
pub enum Contents {
    Complete,
    /// The copy has only this list of them.
    WithoutFiles(Vec<AttachedFile>),
}

/// Lists and makes backups. The caller checks that the host is asking.
#[async_trait]
pub trait Backups: Send + Sync {
    /// Returns the site's backups, newest first.
    async fn list(&self) -> Result<Vec<BackupFile>, Error>;

    /// Makes a backup and checks it. It continues if the caller stops waiting.
    async fn make_now(&self) -> Result<BackupFile, Error>;

    /// Makes today's backup, and one of the group that was last founded, unless they exist. `founded_at` is in Unix
    /// seconds. Returns the health check, which warns if a backup failed.
    async fn make_due(&self, founded_at: Option<u64>, may_prune: bool) -> Check;

    /// Returns a hash that changes with every transaction and every edit. It reads all private data except files.
    async fn fingerprint(&self) -> Result<String, Error>;

    async fn make_copy(&self, key: &RestoreKey, contents: Contents) -> Result<OffsiteCopy, Error>;

    /// Returns the key of the restore code that a command has printed for this relayer.
    fn printed_key(&self) -> Option<RestoreKey>;
}
