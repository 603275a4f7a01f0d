//! Backup and restore of a site's or a relayer's home folder.
//!
//! A backup is a gzip-compressed tar archive, optionally encrypted with age. Its first entry is a [`Manifest`] with the
//! checksum of every other entry. [`backup`] runs while the site is up, [`restore`] fills an empty home, and
//! [`BackupService`] makes a running server's backups and off-site copies. [`move_to_postgres`] copies a home's databases
//! with the same machinery.

mod archive;
mod before_migration;
mod component;
mod create;
mod daily;
mod encryption;
mod error;
mod files;
mod fingerprint;
pub mod inspection;
pub mod internal;
mod keys;
mod layout;
mod manifest;
mod move_to_postgres;
mod offsite_copy;
mod planned_move;
mod postgres;
mod printed_key;
mod restore;
mod service;
mod sqlite;
pub mod stored;

pub use archive::read as unpack;
pub use before_migration::{backup_before_migration, backup_before_start};
pub use component::databases;
pub use create::{Backup, LeftOut, Reason, backup};
pub use daily::{backup_after_founding, backup_if_due, backup_on_request};
pub use encryption::{Decryption, Encryption, needs_restore_code};
pub use error::BackupError;
pub use keys::Keys;
pub use keys::passphrase_source;
pub use layout::Layout;
pub use manifest::{Entry, Manifest, Part, Postgres};
pub use move_to_postgres::{MovedFile, move_to_postgres};
pub use planned_move::retire;
pub use printed_key::new_restore_code;
pub use restore::{RestoreOptions, Restored, restore};
pub use service::BackupService;

/// Runs file and SQLite work off the async threads, which may be serving members.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, BackupError> + Send + 'static,
) -> Result<T, BackupError> {
    tokio::task::spawn_blocking(work).await?
}
