//! Classifies the driver's errors.

use sqlx::migrate::MigrateError;

/// SQLite's result code for an error without a more specific one.
pub(crate) const SQLITE_ERROR: u32 = 1;
const SQLITE_BUSY: u32 = 5;
/// PostgreSQL is shutting down, has crashed, is starting, has too many connections, or has timed out on a lock.
const POSTGRES_TRANSIENT: [&str; 5] = ["57P01", "57P02", "57P03", "53300", "55P03"];

/// Returns whether the database is locked or unreachable, so that a later attempt may succeed.
pub fn is_transient(error: &sqlx::Error) -> bool {
    match error {
        // A file that can't be created is reported as a configuration error instead.
        sqlx::Error::Io(_) | sqlx::Error::PoolTimedOut => true,
        sqlx::Error::Migrate(error) => match &**error {
            MigrateError::Execute(error) | MigrateError::ExecuteMigration(error, _) => {
                is_transient(error)
            }
            _ => false,
        },
        sqlx::Error::Database(cause) => {
            sqlite_code(error) == Some(SQLITE_BUSY)
                || (cause.code()).is_some_and(|code| POSTGRES_TRANSIENT.contains(&&*code))
        }
        _ => false,
    }
}

/// Returns SQLite's primary result code, which is the low byte of the extended one.
pub(crate) fn sqlite_code(error: &sqlx::Error) -> Option<u32> {
    let error = error.as_database_error()?;
    error.try_downcast_ref::<sqlx::sqlite::SqliteError>()?;
    Some(error.code()?.parse::<u32>().ok()? & 0xff)
}
