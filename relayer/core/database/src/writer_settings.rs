//! Configures SQLite's writing connection only when a transaction needs other settings than the one before it.

use std::sync::{Mutex, MutexGuard, PoisonError};

use sqlx::AnyPool;

use crate::source::execute;
use crate::transaction::Transaction;

/// The pragmas that were last sent, or none if they are unknown.
///
/// A connection that replaces a lost one starts with the safest settings, so an outdated value can only add syncs.
#[derive(Debug, Default)]
pub(crate) struct WriterSettings(Mutex<Vec<String>>);

impl WriterSettings {
    fn last_sent(&self) -> MutexGuard<'_, Vec<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) async fn begin(
        &self,
        writer: &AnyPool,
        pragmas: Vec<String>,
    ) -> Result<Transaction, sqlx::Error> {
        // The pool has one connection, so no other task can change the settings from here on.
        let mut transaction = Transaction::begin(writer, "").await?;
        // The settings stay unknown if the statement fails or is cancelled.
        let earlier = std::mem::take(&mut *self.last_sent());
        let mut begin = String::new();
        for pragma in pragmas.iter().filter(|pragma| !earlier.contains(pragma)) {
            begin.extend(["PRAGMA ", pragma, "; "]);
        }
        begin.push_str("BEGIN IMMEDIATE");
        execute(transaction.connection(), &begin).await?;
        *self.last_sent() = pragmas;
        Ok(transaction)
    }
}
