//! Selects and opens the journal's database.

use std::path::PathBuf;
use std::sync::Arc;

use folkmoot_database::Source;
use secrecy::SecretString;

use super::sql::SqlStore;
use crate::{JournalError, Store};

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
        Ok(Arc::new(SqlStore::connect(self.source()).await?))
    }

    /// Returns whether a journal has been written here. It creates nothing.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn has_journal(&self) -> Result<bool, JournalError> {
        match self {
            Self::Sqlite(path) => Ok(path.exists()),
            Self::Postgres(_) => Ok(self.source().has_rows("cursor").await?),
        }
    }

    /// Returns the same location in the form that `folkmoot-database` takes.
    pub fn source(&self) -> Source {
        match self {
            Self::Sqlite(path) => Source::File(path.clone()),
            Self::Postgres(url) => Source::Postgres(url.clone()),
        }
    }
}
