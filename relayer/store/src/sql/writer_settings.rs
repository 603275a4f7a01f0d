//! Configures SQLite's writing connection only when a transaction needs other settings than the one before it.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_database::{Database, Transaction, execute};

/// The pragmas that were last sent, or an empty text if they are unknown.
///
/// A connection that replaces a lost one starts with the safest settings, so an outdated value can only add syncs.
#[derive(Debug, Clone, Default)]
pub(super) struct WriterSettings(Arc<Mutex<String>>);

impl WriterSettings {
    fn last_sent(&self) -> MutexGuard<'_, String> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Begins a write transaction. Each of the `pragmas` ends in a semicolon.
    pub(super) async fn begin(
        &self,
        database: &Database,
        pragmas: String,
    ) -> Result<Transaction, sqlx::Error> {
        // The pool has one connection, so no other task can change the settings from here on.
        let mut transaction = Transaction::begin(database.writer(), "").await?;
        // The settings stay unknown if the statement fails or is cancelled.
        let earlier = std::mem::take(&mut *self.last_sent());
        let changes = if earlier == pragmas {
            ""
        } else {
            pragmas.as_str()
        };
        let begin = format!("{changes} BEGIN IMMEDIATE");
        execute(transaction.connection(), &begin).await?;
        *self.last_sent() = pragmas;
        Ok(transaction)
    }
}
