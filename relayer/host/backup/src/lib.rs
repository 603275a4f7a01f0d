//! Backup and restore of a site's or a relayer's home folder.
//!
//! A backup is a gzip-compressed tar archive, optionally encrypted with age. Its first entry is a [`Manifest`] with the
//! checksum of every other entry. [`backup`] runs while the site is up, [`restore`] fills an empty home, and
//! [`keep_daily`] maintains a rolling set of backups. [`move_to_postgres`] copies a home's databases with the same
//! machinery.

mod archive;
mod component;
mod create;
mod daily;
mod encryption;
mod error;
mod files;
pub mod inspection;
pub mod internal;
mod keys;
mod layout;
mod manifest;
mod move_to_postgres;
mod planned_move;
mod postgres;
mod restore;
mod sqlite;
pub mod stored;

pub use archive::read as unpack;
pub use component::databases;
pub use create::{Backup, LeftOut, Reason, backup};
pub use daily::backup_on_request;
pub use daily::{backup_if_due, keep_daily};
pub use encryption::{Decryption, Encryption};
pub use error::BackupError;
pub use keys::Keys;
pub use keys::passphrase_source;
pub use layout::Layout;
pub use manifest::{Entry, Manifest, Part, Postgres};
pub use move_to_postgres::{MovedFile, move_to_postgres};
pub use planned_move::retire;
pub use restore::{RestoreOptions, Restored, restore};

/// Runs file and SQLite work off the async threads, which may be serving members.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, BackupError> + Send + 'static,
) -> Result<T, BackupError> {
    tokio::task::spawn_blocking(work).await?
}
