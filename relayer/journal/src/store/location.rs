//! Selects and opens the journal's database.

use std::path::PathBuf;
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};

use super::pooler_check;
use super::postgres::PostgresStore;
use crate::{JournalError, SqliteStore, Store};

/// The database that stores the journal.
#[derive(Clone, Debug)]
pub enum Location {
    /// An SQLite file.
    Sqlite(PathBuf),
    /// A PostgreSQL URL, which may contain a password.
    Postgres(SecretString),
}

impl Location {
    /// Opens the journal, and creates it if necessary.
    ///
    /// # Errors
    /// The database is unreachable, or is not a journal.
    pub async fn open(&self) -> Result<Arc<dyn Store>, JournalError> {
        self.check_pooling().await?;
        Ok(match self {
            Self::Sqlite(path) => Arc::new(SqliteStore::open(path).await?),
            Self::Postgres(url) => Arc::new(PostgresStore::open(url.expose_secret()).await?),
        })
    }

    /// Checks that each connection to PostgreSQL has a session of its own.
    ///
    /// # Errors
    /// The database is unreachable, or behind a pooler that shares sessions.
    pub async fn check_pooling(&self) -> Result<(), sqlx::Error> {
        match self {
            Self::Sqlite(_) => Ok(()),
            Self::Postgres(url) => pooler_check::check(url.expose_secret()).await,
        }
    }
}
