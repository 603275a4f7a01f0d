//! The web app's own SQLite database, in which deleted data is overwritten.

use std::path::{Path, PathBuf};

use axum::http::StatusCode;
use sqlx::SqlitePool;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions};

use crate::error::Refusal;

/// The web app's database can't be opened.
#[derive(Debug, thiserror::Error)]
#[error("{path} can't be opened: {source}")]
pub struct DatabaseError {
    path: PathBuf,
    source: sqlx::Error,
}

impl DatabaseError {
    pub(crate) fn at(path: &Path) -> impl FnOnce(sqlx::Error) -> Self {
        let path = path.to_owned();
        |source| Self { path, source }
    }
}

/// Holds sessions, discussions, mail subscriptions, calendar tokens and the record of restores.
pub(crate) struct Database(pub(crate) SqlitePool);

impl Database {
    pub(crate) async fn open(path: &Path) -> Result<Self, DatabaseError> {
        // A write-ahead log would retain deleted text until it was overwritten.
        let options = SqliteConnectOptions::new()
            .filename(path)
            .journal_mode(SqliteJournalMode::Delete)
            .pragma("secure_delete", "ON");
        let opening = async {
            let mut file = std::fs::OpenOptions::new();
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut file, 0o600);
            file.create(true).append(true).open(path)?;
            let pool = SqlitePoolOptions::new()
                .max_connections(1)
                .connect_with(options)
                .await?;
            sqlx::migrate!().run(&pool).await?;
            Ok(Self(pool))
        };
        opening.await.map_err(DatabaseError::at(path))
    }
}

impl From<sqlx::Error> for Refusal {
    fn from(error: sqlx::Error) -> Self {
        // This is safe to log, because SQLite's errors contain no values.
        tracing::warn!(%error, "the pages' database does not answer");
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "try-later")
    }
}
