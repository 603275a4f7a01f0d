//! The web app's own database.

use std::ops::Deref;
use std::path::PathBuf;

use axum::http::StatusCode;
use folkmoot_database::{Schema, Source};

use crate::error::Refusal;

/// PostgreSQL's error code for a NUL character, which it can't store.
const INVALID_CHARACTER: &str = "22021";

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
    Schema {
        sqlite: sqlx::migrate!(),
        postgres: sqlx::migrate!("./migrations/postgres"),
        // Deleted text is overwritten. A write-ahead log would retain it.
        pragmas: "PRAGMA journal_mode = DELETE; PRAGMA secure_delete = ON",
        lock_table: "restores",
    }
    .with_migrations_table("pages_migrations")
}

/// The most rows in one `INSERT`. Both databases limit the number of parameters.
pub(crate) const ROWS_PER_INSERT: usize = 200;

/// Returns a statement that inserts several rows, and skips those that exist.
pub(crate) fn insert_rows(
    table: &'static str,
    columns: &[&'static str],
    rows: usize,
) -> sqlx::AssertSqlSafe<String> {
    let row = |row: usize| {
        let parameters =
            (1..=columns.len()).map(|column| format!("${}", row * columns.len() + column));
        format!("({})", Vec::from_iter(parameters).join(", "))
    };
    let (columns, values) = (
        columns.join(", "),
        Vec::from_iter((0..rows).map(row)).join(", "),
    );
    sqlx::AssertSqlSafe(format!(
        "INSERT INTO {table} ({columns}) VALUES {values} ON CONFLICT DO NOTHING"
    ))
}

/// Holds sessions, pending signatures, discussions, mail subscriptions, calendar tokens and the record of restores.
#[derive(Clone)]
pub(crate) struct Database(folkmoot_database::Database);

impl Database {
    pub(crate) async fn open(source: Source) -> Result<Self, DatabaseError> {
        let failed = DatabaseError::at(&source);
        let opened = folkmoot_database::Database::open(source, &schema()).await;
        opened.map(Self).map_err(failed)
    }
}

impl Deref for Database {
    type Target = folkmoot_database::Database;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

/// A boolean column. SQLite has no such type, so it is an integer in both databases.
#[derive(sqlx::Type)]
#[sqlx(transparent, no_pg_array)]
pub(crate) struct Flag(i64);

impl From<Flag> for bool {
    fn from(Flag(number): Flag) -> Self {
        number != 0
    }
}

impl From<sqlx::Error> for Refusal {
    fn from(error: sqlx::Error) -> Self {
        let code = error.as_database_error().and_then(|error| error.code());
        if code.is_some_and(|code| code == INVALID_CHARACTER) {
            return Self::new(StatusCode::BAD_REQUEST, "refused")
                .because("the text contains a NUL character");
        }
        // This is safe to log, because the message contains no values.
        tracing::warn!(%error, "the web app's database is unavailable");
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "try-later")
    }
}
