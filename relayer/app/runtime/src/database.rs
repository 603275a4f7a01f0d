//! The web app's own database.

use std::ops::Deref;
use std::path::PathBuf;

use folkmoot_database::{Schema, Source};

use crate::error::Refusal;

/// The web app's database can't be opened.
#[derive(Debug, thiserror::Error)]
#[error("{path} can't be opened: {source}")]
pub struct DatabaseError {
    path: PathBuf,
    source: sqlx::Error,
}

impl DatabaseError {
    pub(crate) fn at(database: &Source) -> impl FnOnce(sqlx::Error) -> Self + use<> {
        let path = database.name().to_owned();
        |source| Self { path, source }
    }

    /// Returns whether the database is locked or unreachable, so that a later attempt may succeed.
    pub fn is_transient(&self) -> bool {
        folkmoot_database::is_transient(&self.source)
    }
}

/// Returns the web app's tables and migrations.
pub fn schema() -> Schema {
    folkmoot_services::database::schema()
}

/// Holds sessions, pending signatures, discussions, mail subscriptions, calendar tokens and the record of restores.
#[derive(Clone)]
pub(crate) struct Database(folkmoot_database::Database);

impl Database {
    pub(crate) async fn open(source: Source) -> Result<Self, DatabaseError> {
        let failed = DatabaseError::at(&source);
        let opened = folkmoot_database::Database::open(source, &schema()).await;
        let db = opened.map_err(failed)?;
        let converted = Box::pin(folkmoot_services::migrations::convert_database(&db)).await;
        converted.map_err(DatabaseError::at(db.source()))?;
        Ok(Self(db))
    }
}

impl Deref for Database {
    type Target = folkmoot_database::Database;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl From<sqlx::Error> for Refusal {
    fn from(error: sqlx::Error) -> Self {
        folkmoot_services::Error::from(error).into()
    }
}
