//! Database errors, and how callers see them.

use folkmoot_commons::{Refusal, Rule};
use folkmoot_detail::detail;

/// An error from the commons database.
#[derive(Debug, thiserror::Error)]
pub enum DatabaseError {
    /// The database is unreachable or rejected a statement.
    #[error("the commons' database: {0}")]
    Sql(#[from] sqlx::Error),
    /// Stored JSON can't be parsed.
    #[error("the commons' database holds something that can't be read: {0}")]
    Form(#[from] serde_json::Error),
    /// The log no longer has this event, because the database was replaced while the server was running.
    #[error("the commons' log no longer has event {0}; start the server again after a restore")]
    Shortened(u64),
}

impl DatabaseError {
    /// The error after a failed lookup of an evicted aggregate. Its cause has been logged already.
    pub(crate) fn archive_unavailable() -> Self {
        Self::Sql(sqlx::Error::Io(std::io::Error::other(
            "an older record can't be read",
        )))
    }

    /// Returns true if another process inserted the same row first.
    pub(crate) fn is_conflict(&self) -> bool {
        matches!(self, Self::Sql(sqlx::Error::Database(error)) if error.is_unique_violation())
    }
}

impl From<DatabaseError> for Refusal {
    fn from(error: DatabaseError) -> Self {
        tracing::warn!(%error, "the database can't be used");
        Rule::Unavailable.because(detail!("server-database-gone"))
    }
}
