//! The SQLite backend, which uses a write-ahead log (WAL).

mod ballot;
mod columns;
mod cursor;
mod duty;
mod group;
mod order;
mod payment;
mod skip;

use std::path::{Path, PathBuf};
use std::time::Duration;

use async_trait::async_trait;
use sqlx::pool::PoolConnection;
use sqlx::sqlite::{
    SqliteConnectOptions, SqliteConnection, SqliteJournalMode, SqlitePool, SqlitePoolOptions,
    SqliteSynchronous,
};
use sqlx::{AssertSqlSafe, SqlSafeStr, SqlStr, Sqlite};
use tracing::warn;

use crate::error::{SQLITE_ERROR, sqlite_code};
use crate::{
    BallotRepository, CursorRepository, DutyRepository, GroupRepository, OrderRepository,
    PaymentRepository, Repository, SkipRepository, Store, StoreError,
};

/// How long a writer waits for another before it fails.
const BUSY_TIMEOUT: Duration = Duration::from_secs(10);
/// The number of read-only connections. Writers share one separate connection, so readers never block them.
const READERS: u32 = 4;
/// The WAL size, in pages, that triggers a checkpoint. Each checkpoint costs two extra disk syncs.
const CHECKPOINT_PAGES: u32 = 512;
/// The same threshold on a disk with less than [`LOW_SPACE`] bytes free, so that the WAL doesn't fill it.
const CHECKPOINT_PAGES_ON_LOW_SPACE: u32 = 32;
const LOW_SPACE: u64 = 64 * 1024 * 1024;
/// The size of the test write, in bytes. It is about as much as storing a ballot writes.
const PROBE_BYTES: u32 = 32 * 1024;
/// The disk space reserved for recording the results of ballots and duties, in bytes.
const RESERVED_SPACE: u64 = 64 * 1024;

/// A [`Store`] backed by SQLite. Clones share their connections.
#[derive(Debug, Clone)]
pub struct SqliteStore {
    writer: SqlitePool,
    readers: SqlitePool,
    /// The database file, or `None` for an in-memory store.
    path: Option<PathBuf>,
}

impl SqliteStore {
    /// Opens or creates the database file, and runs any pending migrations.
    ///
    /// # Errors
    /// Fails if the file can't be opened, or isn't a relayer database.
    pub async fn open(path: &Path) -> Result<Self, StoreError> {
        // Use FULL because a receipt promises that the ballot survives a power failure.
        let options = SqliteConnectOptions::new()
            .filename(path)
            .create_if_missing(true)
            .journal_mode(SqliteJournalMode::Wal)
            .synchronous(SqliteSynchronous::Full)
            .foreign_keys(true)
            .busy_timeout(BUSY_TIMEOUT)
            // A statement that writes many rows would otherwise keep its undo log in a temporary file.
            .pragma("temp_store", "MEMORY")
            .pragma(
                "wal_autocheckpoint",
                CHECKPOINT_PAGES_ON_LOW_SPACE.to_string(),
            );
        let writer = connect(options.clone(), 1, path).await?;
        migrate(&writer, path).await?;
        let readers = connect(options.pragma("query_only", "1"), READERS, path).await?;
        Ok(Self {
            writer,
            readers,
            path: Some(path.to_owned()),
        })
    }

    /// Creates an in-memory store for demos and tests. Its data is lost when the last clone is dropped.
    ///
    /// # Errors
    /// Fails if SQLite can't allocate the database.
    pub async fn in_memory() -> Result<Self, StoreError> {
        // Each connection to ":memory:" is a separate database, so use exactly one.
        let path = Path::new(":memory:");
        let options = SqliteConnectOptions::new().in_memory(true);
        let writer = connect(options, 1, path).await?;
        migrate(&writer, path).await?;
        let readers = writer.clone();
        Ok(Self {
            writer,
            readers,
            path: None,
        })
    }

    /// Returns the id of the chain that the database is bound to, or `None` before its first use.
    pub async fn chain_id(&self) -> Result<Option<String>, StoreError> {
        let found = sqlx::query_scalar("SELECT chain_id FROM chain WHERE id = 1")
            .fetch_optional(&self.readers)
            .await?;
        Ok(found)
    }

    /// Waits for open transactions to end, then closes the database.
    pub async fn close(&self) {
        self.readers.close().await;
        self.writer.close().await;
    }

    async fn begin_writing(&self, synchronous: &str) -> Result<Box<dyn Repository>, StoreError> {
        let log_pages = match self.path.as_deref().and_then(free_space) {
            Some(LOW_SPACE..) => CHECKPOINT_PAGES,
            _ => CHECKPOINT_PAGES_ON_LOW_SPACE,
        };
        // IMMEDIATE takes the write lock now, so a read can't go stale before the write that depends on it.
        let begin = format!(
            "PRAGMA synchronous = {synchronous}; PRAGMA wal_autocheckpoint = {log_pages}; BEGIN IMMEDIATE"
        );
        transaction(&self.writer, AssertSqlSafe(begin).into_sql_str()).await
    }
}

async fn connect(
    options: SqliteConnectOptions,
    connections: u32,
    path: &Path,
) -> Result<SqlitePool, StoreError> {
    let opened = SqlitePoolOptions::new()
        .max_connections(connections)
        .min_connections(1)
        .acquire_timeout(BUSY_TIMEOUT)
        .idle_timeout(None)
        .max_lifetime(None)
        // A local file can't disconnect, and each connection is checked on release anyway.
        .test_before_acquire(false)
        .after_release(|connection, _| Box::pin(roll_back_if_open(connection)))
        .connect_with(options)
        .await;
    opened.map_err(|source| StoreError::Open {
        path: path.to_owned(),
        source,
    })
}

async fn migrate(pool: &SqlitePool, path: &Path) -> Result<(), StoreError> {
    let migrated = sqlx::migrate!("./migrations/sqlite").run(pool).await;
    migrated.map_err(|source| StoreError::Migrate {
        path: path.to_owned(),
        source,
    })
}

/// Rolls back any transaction left open, because it was dropped or its COMMIT failed. Returns whether the connection
/// can be reused.
async fn roll_back_if_open(connection: &mut SqliteConnection) -> Result<bool, sqlx::Error> {
    Ok(match sqlx::query("ROLLBACK").execute(connection).await {
        Ok(_) => true,
        // No transaction was open.
        Err(error) => sqlite_code(&error) == Some(SQLITE_ERROR),
    })
}

async fn transaction(pool: &SqlitePool, begin: SqlStr) -> Result<Box<dyn Repository>, StoreError> {
    // Use plain statements, because sqlx treats a transaction as permanently open once its COMMIT has failed.
    let mut connection = pool.acquire().await?;
    sqlx::query(begin).execute(&mut *connection).await?;
    Ok(Box::new(SqliteRepository { connection }))
}

#[async_trait]
impl Store for SqliteStore {
    async fn begin(&self) -> Result<Box<dyn Repository>, StoreError> {
        self.begin_writing("FULL").await
    }

    async fn begin_light(&self) -> Result<Box<dyn Repository>, StoreError> {
        self.begin_writing("NORMAL").await
    }

    async fn read(&self) -> Result<Box<dyn Repository>, StoreError> {
        transaction(&self.readers, "BEGIN DEFERRED".into_sql_str()).await
    }

    async fn bind(&self, chain_id: &str) -> Result<(), StoreError> {
        sqlx::query("INSERT INTO chain (id, chain_id) VALUES (1, ?) ON CONFLICT DO NOTHING")
            .bind(chain_id)
            .execute(&self.writer)
            .await?;
        let stored: String = sqlx::query_scalar("SELECT chain_id FROM chain WHERE id = 1")
            .fetch_one(&self.writer)
            .await?;
        if stored == chain_id {
            Ok(())
        } else {
            Err(StoreError::OtherChain {
                stored,
                asked: chain_id.to_owned(),
            })
        }
    }

    fn check_room(&self) -> Result<(), StoreError> {
        let path = self.path.as_deref();
        let Some((path, free)) = path.and_then(|path| Some((path, free_space(path)?))) else {
            return Ok(());
        };
        match free < RESERVED_SPACE {
            true => Err(StoreError::Full {
                path: path.to_owned(),
                free,
                needed: RESERVED_SPACE,
            }),
            false => Ok(()),
        }
    }

    async fn probe(&self) -> Result<(), StoreError> {
        let filler = "INSERT INTO probe (id, filler) VALUES (1, randomblob(?)) \
                      ON CONFLICT DO UPDATE SET filler = excluded.filler";
        let mut connection = self.writer.acquire().await?;
        let written = sqlx::query(filler)
            .bind(PROBE_BYTES)
            .execute(&mut *connection)
            .await;
        if written.is_err() {
            checkpoint(&mut connection).await;
        }
        written?;
        self.check_room()
    }
}

/// Returns the free space on a file's disk in bytes, or `None` if the system doesn't report it.
fn free_space(path: &Path) -> Option<u64> {
    #[cfg(unix)]
    return rustix::fs::statvfs(path)
        .ok()
        .map(|disk| disk.f_bavail.saturating_mul(disk.f_frsize));
    #[cfg(not(unix))]
    return None;
}

/// Checkpoints and truncates the WAL, which may free enough space on a full disk.
async fn checkpoint(connection: &mut SqliteConnection) {
    let moved = sqlx::query("PRAGMA wal_checkpoint(TRUNCATE)");
    if let Err(error) = moved.execute(connection).await {
        warn!(%error, "the log can't be moved into the database");
    }
}

struct SqliteRepository {
    connection: PoolConnection<Sqlite>,
}

#[async_trait]
impl Repository for SqliteRepository {
    fn cursor(&mut self) -> Box<dyn CursorRepository + '_> {
        let db = &mut *self.connection;
        Box::new(cursor::Cursors { db })
    }

    fn duties(&mut self) -> Box<dyn DutyRepository + '_> {
        let db = &mut *self.connection;
        Box::new(duty::Duties { db })
    }

    fn skips(&mut self) -> Box<dyn SkipRepository + '_> {
        let db = &mut *self.connection;
        Box::new(skip::Skips { db })
    }

    fn ballots(&mut self) -> Box<dyn BallotRepository + '_> {
        let db = &mut *self.connection;
        Box::new(ballot::Ballots { db })
    }

    fn payments(&mut self) -> Box<dyn PaymentRepository + '_> {
        let db = &mut *self.connection;
        Box::new(payment::Payments { db })
    }

    fn orders(&mut self) -> Box<dyn OrderRepository + '_> {
        let db = &mut *self.connection;
        Box::new(order::Orders { db })
    }

    fn groups(&mut self) -> Box<dyn GroupRepository + '_> {
        let db = &mut *self.connection;
        Box::new(group::Groups { db })
    }

    async fn save(mut self: Box<Self>) -> Result<(), StoreError> {
        let Err(error) = sqlx::query("COMMIT").execute(&mut *self.connection).await else {
            return Ok(());
        };
        // A connection that can't be rolled back now is discarded on release.
        if roll_back_if_open(&mut self.connection)
            .await
            .unwrap_or_default()
        {
            checkpoint(&mut self.connection).await;
        }
        Err(error.into())
    }

    async fn cancel(mut self: Box<Self>) -> Result<(), StoreError> {
        sqlx::query("ROLLBACK")
            .execute(&mut *self.connection)
            .await?;
        Ok(())
    }
}

#[cfg(test)]
mod tests;
