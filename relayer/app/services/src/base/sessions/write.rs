//! Writes that either wait for the disk or don't.

use folkmoot_database::{Dialect, Transaction, execute};
use sqlx::pool::PoolConnection;
use sqlx::{Any, AnyConnection};

use crate::base::database::Database;

pub(super) enum Write {
    Transaction(Transaction),
    /// Each statement commits by itself, because SQLite can't change this setting in a transaction.
    UnsyncedSqlite(UnsyncedConnection),
}

impl Write {
    /// Without a sync, the write survives a crash of the process, but a power cut may undo it.
    pub(super) async fn begin(db: &Database, needs_sync: bool) -> Result<Self, sqlx::Error> {
        if needs_sync {
            return db.begin_write().await.map(Self::Transaction);
        }
        if matches!(db.dialect(), Dialect::Postgres) {
            let begun = db.begin_write_with("SET LOCAL synchronous_commit = off;");
            return begun.await.map(Self::Transaction);
        }
        let mut writer = UnsyncedConnection(Some(db.writer().acquire().await?));
        execute(writer.connection(), "PRAGMA synchronous = NORMAL").await?;
        Ok(Self::UnsyncedSqlite(writer))
    }

    pub(super) fn connection(&mut self) -> &mut AnyConnection {
        match self {
            Self::Transaction(transaction) => transaction.connection(),
            Self::UnsyncedSqlite(writer) => writer.connection(),
        }
    }

    pub(super) async fn finish(self) -> Result<(), sqlx::Error> {
        match self {
            Self::Transaction(transaction) => transaction.commit().await,
            Self::UnsyncedSqlite(mut writer) => {
                resume_syncing(writer.connection()).await?;
                writer.0 = None;
                Ok(())
            }
        }
    }
}

/// The writer's connection while it doesn't sync. It never returns to its pool in that state, even after an error or a
/// cancelled request.
pub(super) struct UnsyncedConnection(Option<PoolConnection<Any>>);

impl UnsyncedConnection {
    fn connection(&mut self) -> &mut AnyConnection {
        (self.0.as_deref_mut()).expect("the connection is released only when the write ends")
    }
}

impl Drop for UnsyncedConnection {
    fn drop(&mut self) {
        let Some(mut connection) = self.0.take() else {
            return;
        };
        tokio::spawn(async move {
            if resume_syncing(&mut connection).await.is_err() {
                connection.close_on_drop();
            }
        });
    }
}

async fn resume_syncing(connection: &mut AnyConnection) -> Result<(), sqlx::Error> {
    execute(connection, "PRAGMA synchronous = FULL").await
}
