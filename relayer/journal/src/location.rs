//! Which database.

use std::path::PathBuf;
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};

use crate::postgres::PostgresStore;
use crate::{JournalError, SqliteStore, Store};

/// Where events are kept.
#[derive(Clone, Debug)]
pub enum Location {
    /// In a file.
    Sqlite(PathBuf),
    /// In the database of this URL, which may hold a password.
    Postgres(SecretString),
}

impl Location {
    /// Opens the journal there, or makes it.
    ///
    /// # Errors
    /// The database is gone, or is something else.
    pub async fn open(&self) -> Result<Arc<dyn Store>, JournalError> {
        Ok(match self {
            Self::Sqlite(path) => Arc::new(SqliteStore::open(path).await?),
            Self::Postgres(url) => Arc::new(PostgresStore::open(url.expose_secret()).await?),
        })
    }
}
