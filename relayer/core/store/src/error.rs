//! The store's error type.

use std::path::PathBuf;

use sqlx::migrate::MigrateError;
use thiserror::Error;

/// A failed store operation.
#[derive(Debug, Error)]
pub enum StoreError {
    /// The database can't be opened.
    #[error("database {path} can't be opened: {source}")]
    Open {
        /// The database file.
        path: PathBuf,
        /// The driver's error.
        source: sqlx::Error,
    },
    /// A schema migration failed.
    #[error("database {path} can't be migrated: {source}")]
    Migrate {
        /// The database file.
        path: PathBuf,
        /// The migrator's error.
        source: MigrateError,
    },
    /// The lock file, which keeps a second process out, can't be opened or locked.
    #[error("lock file {path} can't be used: {source}")]
    Lock {
        /// The lock file.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// Another process holds the database's lock.
    #[error(
        "database {path} is in use by {holder}: stop that process, or use another database file"
    )]
    InUse {
        /// The database file.
        path: PathBuf,
        /// The description that the other process wrote to the lock file.
        holder: String,
    },
    /// The database's disk is full or nearly full.
    #[error("the disk of database {path} is full: {free} bytes are left, {needed} are needed")]
    Full {
        /// The database file.
        path: PathBuf,
        /// The free space, in bytes.
        free: u64,
        /// The required free space, in bytes.
        needed: u64,
    },
    /// A query or a connection failed.
    #[error("database failed: {0}")]
    Database(#[from] sqlx::Error),
    /// The database belongs to another chain.
    #[error("the database belongs to chain {stored}, not to {asked}: use another database file")]
    OtherChain {
        /// The chain id with which the database was first used.
        stored: String,
        /// The chain id requested now.
        asked: String,
    },
    /// A record isn't in the state that the change requires.
    #[error("{what} {id} is {found}, expected {expected}")]
    Conflict {
        /// The kind of record, such as `job`.
        what: &'static str,
        /// The record's key.
        id: String,
        /// The required state.
        expected: String,
        /// The actual state.
        found: String,
    },
    /// A required record doesn't exist.
    #[error("{what} {id} is unknown")]
    Unknown {
        /// The kind of record, such as `job`.
        what: &'static str,
        /// The record's key.
        id: String,
    },
    /// A value can't be stored, or a stored value is corrupt.
    #[error("{what} has the value {value}, which is not {expected}")]
    Value {
        /// The name of the column or argument.
        what: &'static str,
        /// The invalid value.
        value: String,
        /// A description of the valid values.
        expected: &'static str,
    },
}

impl StoreError {
    /// Returns whether the database is locked or unreachable, so that a later attempt may succeed.
    pub fn is_locked(&self) -> bool {
        match self {
            Self::Open { source, .. }
            | Self::Database(source)
            | Self::Migrate {
                source: MigrateError::Execute(source) | MigrateError::ExecuteMigration(source, _),
                ..
            } => folkmoot_database::is_transient(source),
            _ => false,
        }
    }
}
