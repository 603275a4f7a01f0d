//! Transactions that leave their connection clean however they end.

use sqlx::pool::PoolConnection;
use sqlx::{Any, AnyConnection, AnyPool};

use crate::error::{SQLITE_ERROR, sqlite_code};
use crate::source::execute;

/// A transaction. Dropping it rolls it back.
///
/// It uses plain statements, because the driver's own type treats a transaction as permanently open once its `COMMIT` has
/// failed, as it does on a full disk.
pub struct Transaction {
    /// `None` only after the transaction has ended.
    connection: Option<PoolConnection<Any>>,
}

impl Transaction {
    /// Acquires a connection, and runs `begin`. If that is empty, the caller's first statement must begin the transaction.
    ///
    /// # Errors
    /// The database is unreachable or locked.
    pub async fn begin(pool: &AnyPool, begin: &str) -> Result<Self, sqlx::Error> {
        let mut transaction = Self {
            connection: Some(pool.acquire().await?),
        };
        execute(transaction.connection(), begin).await?;
        Ok(transaction)
    }

    /// Returns the connection to run statements on.
    pub fn connection(&mut self) -> &mut AnyConnection {
        (self.connection.as_deref_mut()).expect("methods that end a transaction consume it")
    }

    /// Commits the transaction.
    ///
    /// # Errors
    /// The commit failed, and the transaction was rolled back.
    pub async fn commit(mut self) -> Result<(), sqlx::Error> {
        if self.connection().backend_name() == <sqlx::Sqlite as sqlx::Database>::NAME {
            return self.end("COMMIT").await;
        }
        // After a failed statement, PostgreSQL would accept a plain COMMIT and roll back instead.
        self.end("SELECT 1; COMMIT").await
    }

    /// Rolls the transaction back, and waits until that is done.
    ///
    /// # Errors
    /// The connection was lost.
    pub async fn roll_back(self) -> Result<(), sqlx::Error> {
        self.end("ROLLBACK").await
    }

    /// Releases the connection after the caller's last statement has committed.
    pub fn release(mut self) {
        self.connection = None;
    }

    async fn end(mut self, statement: &'static str) -> Result<(), sqlx::Error> {
        execute(self.connection(), statement).await?;
        self.release();
        Ok(())
    }
}

impl Drop for Transaction {
    fn drop(&mut self) {
        let Some(mut connection) = self.connection.take() else {
            return;
        };
        tokio::spawn(async move {
            // SQLite reports a plain error if it has already rolled back by itself.
            if let Err(error) = execute(&mut connection, "ROLLBACK").await
                && sqlite_code(&error) != Some(SQLITE_ERROR)
            {
                connection.close_on_drop();
            }
        });
    }
}
