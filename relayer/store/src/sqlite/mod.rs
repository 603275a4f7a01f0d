//! The store in a SQLite file, write-ahead logged.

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

use crate::{
    BallotRepository, CursorRepository, DutyRepository, GroupRepository, OrderRepository,
    PaymentRepository, Repository, SkipRepository, Store, StoreError,
};

/// How long a writer waits for another one before it gives up.
const BUSY_TIMEOUT: Duration = Duration::from_secs(10);
/// Connections for those who only read. Writers take turns on one of their own, so readers never keep them waiting.
const READERS: u32 = 4;
/// Pages of the log after which it is moved into the database. Each move costs two more disk syncs.
const LOG_PAGES: u32 = 512;
/// The same on a disk with less than [`LOW_ROOM`] bytes free, so that the log doesn't fill it.
const LOG_PAGES_ON_LOW_ROOM: u32 = 32;
const LOW_ROOM: u64 = 64 * 1024 * 1024;
/// What is written to see whether anything can be, in bytes: as much as a ballot changes.
const PROBE_BYTES: u32 = 32 * 1024;
/// Room that is left on the disk for what becomes of ballots and duties, in bytes.
const RESERVE: u64 = 64 * 1024;

/// The store in a SQLite file.
#[derive(Debug, Clone)]
pub struct SqliteStore {
    writer: SqlitePool,
    readers: SqlitePool,
    /// Where it is, if it is on a disk.
    path: Option<PathBuf>,
}

impl SqliteStore {
    /// Opens the file, creates it if it isn't there, and brings its schema up to date.
    ///
    /// # Errors
    /// It can't be opened, or isn't a database of this program.
    pub async fn open(path: &Path) -> Result<Self, StoreError> {
        // FULL: a receipt promises that the ballot is kept, also through a power cut
        let options = SqliteConnectOptions::new()
            .filename(path)
            .create_if_missing(true)
            .journal_mode(SqliteJournalMode::Wal)
            .synchronous(SqliteSynchronous::Full)
            .foreign_keys(true)
            .busy_timeout(BUSY_TIMEOUT)
            // A statement that writes many rows would otherwise keep its undo log in a temporary file.
            .pragma("temp_store", "MEMORY")
            .pragma("wal_autocheckpoint", LOG_PAGES_ON_LOW_ROOM.to_string());
        let writer = connect(options.clone(), 1, path).await?;
        migrate(&writer, path).await?;
        let readers = connect(options.pragma("query_only", "1"), READERS, path).await?;
        Ok(Self {
            writer,
            readers,
            path: Some(path.to_owned()),
        })
    }

    /// A store in memory, gone with the last handle: for demonstrations and tests.
    ///
    /// # Errors
    /// There is no memory for it.
    pub async fn in_memory() -> Result<Self, StoreError> {
        // each connection to ":memory:" is a database of its own, so there is exactly one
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

    /// Waits until open transactions are over and closes the file.
    pub async fn close(&self) {
        self.readers.close().await;
        self.writer.close().await;
    }

    async fn begin_writing(&self, synchronous: &str) -> Result<Box<dyn Repository>, StoreError> {
        let log_pages = match self.path.as_deref().and_then(free_room) {
            Some(LOW_ROOM..) => LOG_PAGES,
            _ => LOG_PAGES_ON_LOW_ROOM,
        };
        // IMMEDIATE: the write lock is taken now, so a read can't grow stale before the write that relies on it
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
        // a file does not hang up, and each connection is tried when it comes back
        .test_before_acquire(false)
        .after_release(|connection, _| Box::pin(is_clean(connection)))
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

/// Ends whatever transaction was left open on a connection: dropped, or one whose COMMIT failed. Says whether the
/// connection can be used again.
async fn is_clean(connection: &mut SqliteConnection) -> Result<bool, sqlx::Error> {
    Ok(match sqlx::query("ROLLBACK").execute(connection).await {
        Ok(_) => true,
        Err(error) => error.to_string().contains("no transaction is active"),
    })
}

async fn transaction(pool: &SqlitePool, begin: SqlStr) -> Result<Box<dyn Repository>, StoreError> {
    // plain statements: sqlx counts a transaction as open for ever once its COMMIT has failed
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
        let Some((path, free)) = path.and_then(|path| Some((path, free_room(path)?))) else {
            return Ok(());
        };
        match free < RESERVE {
            true => Err(StoreError::Full {
                path: path.to_owned(),
                free,
                needed: RESERVE,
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
            make_room(&mut connection).await;
        }
        written?;
        self.check_room()
    }
}

/// The room that is left on a file's disk, in bytes; `None` where the system doesn't tell.
fn free_room(path: &Path) -> Option<u64> {
    #[cfg(unix)]
    return rustix::fs::statvfs(path)
        .ok()
        .map(|disk| disk.f_bavail.saturating_mul(disk.f_frsize));
    #[cfg(not(unix))]
    return None;
}

/// Moves the log into the database and gives its room back, which may be what a full disk lacks.
async fn make_room(connection: &mut SqliteConnection) {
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
        // a connection that can't be cleaned now is thrown away when it is released
        if is_clean(&mut self.connection).await.unwrap_or_default() {
            make_room(&mut self.connection).await;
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
