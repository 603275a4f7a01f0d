//! A lock that at most one of the processes on a PostgreSQL database holds.

use std::time::Duration;

use sqlx::AnyConnection;

use crate::source::Source;

/// PostgreSQL ends the session of a holder that stops asking, because it hangs or its machine is gone.
const SETUP: &str = "SET idle_session_timeout = '10s'";
/// How long to wait for an answer before giving up the connection.
const TIMEOUT: Duration = Duration::from_secs(5);

/// A session-level advisory lock. PostgreSQL releases it as soon as the holder's connection ends.
pub struct AdvisoryLock {
    source: Source,
    table: &'static str,
    /// The connection, and whether it holds the lock.
    session: Option<(AnyConnection, bool)>,
}

impl AdvisoryLock {
    /// Creates a lock that is named after a table, so that sites in different schemas don't share it. It isn't held yet.
    pub fn new(source: Source, table: &'static str) -> Self {
        Self {
            source,
            table,
            session: None,
        }
    }

    /// Takes the lock if it is free, and returns whether this process holds it. Call this every few seconds to keep it.
    ///
    /// # Errors
    /// The database is unreachable. The lock is then lost, and the next call reconnects.
    pub async fn try_hold(&mut self) -> Result<bool, sqlx::Error> {
        let (mut connection, was_held) = match self.session.take() {
            Some(session) => session,
            None => (self.source.connect(SETUP).await?, false),
        };
        let query = sqlx::query_scalar(
            "SELECT CASE WHEN $1 THEN true ELSE pg_try_advisory_lock($2::regclass::oid::bigint) END",
        );
        let asking = (query.bind(was_held).bind(self.table)).fetch_one(&mut connection);
        let answer = tokio::time::timeout(TIMEOUT, asking).await;
        let is_held = answer.map_err(|_| sqlx::Error::PoolTimedOut)??;
        self.session = Some((connection, is_held));
        Ok(is_held)
    }
}
