//! Stores the journal in SQLite. It has its own file, so that it never blocks the relayer's job queue.

use std::path::Path;
use std::time::Duration;

use async_trait::async_trait;
use sqlx::pool::PoolConnection;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{QueryBuilder, Sqlite, SqliteConnection, SqlitePool};

use crate::error::JournalError;
use crate::event::{Entry, Event, Hash};
use crate::store::{Row, Store, chain_new_events, hash_at};

/// How long to wait for another process to release the file.
const BUSY_TIMEOUT: Duration = Duration::from_secs(10);
/// The most events in one statement.
const BATCH_SIZE: usize = 250;

/// A [`Store`] in an SQLite file.
#[derive(Debug, Clone)]
pub struct SqliteStore(SqlitePool);

impl SqliteStore {
    /// Opens the file, and creates it if necessary.
    ///
    /// # Errors
    /// The file can't be written, or is not a journal.
    pub async fn open(path: &Path) -> Result<Self, JournalError> {
        let options = SqliteConnectOptions::new()
            .filename(path)
            .create_if_missing(true)
            .journal_mode(SqliteJournalMode::Wal)
            .synchronous(SqliteSynchronous::Full)
            .busy_timeout(BUSY_TIMEOUT);
        let opening = async {
            let pool = SqlitePoolOptions::new()
                .max_connections(1)
                .connect_with(options)
                .await?;
            sqlx::migrate!("./migrations/sqlite").run(&pool).await?;
            Ok(Self(pool))
        };
        opening.await.map_err(|source| JournalError::Open {
            path: path.to_owned(),
            source,
        })
    }
}

#[async_trait]
impl Store for SqliteStore {
    async fn append(&self, events: &[Event], cursor: Option<&str>) -> Result<usize, JournalError> {
        let mut tx = WriteTransaction::begin(&self.0).await?;
        let mut new = 0;
        for events in events.chunks(BATCH_SIZE) {
            new += append(&mut tx.db, events).await?;
        }
        if let Some(cursor) = cursor {
            sqlx::query("REPLACE INTO cursor (id, body) VALUES (1, ?)")
                .bind(cursor)
                .execute(&mut *tx.db)
                .await?;
        }
        tx.commit().await?;
        Ok(new)
    }

    async fn entries(&self, after: u64, limit: u32) -> Result<Vec<Entry>, JournalError> {
        let found: Vec<(u64, String, Vec<u8>)> = sqlx::query_as(
            "SELECT position, body, hash FROM events WHERE position > ? ORDER BY position LIMIT ?",
        )
        .bind(after.cast_signed())
        .bind(limit)
        .fetch_all(&self.0)
        .await?;
        let entry = |(position, body, hash)| {
            Ok(Entry {
                position,
                body,
                hash: hash_at(position, hash)?,
            })
        };
        found.into_iter().map(entry).collect()
    }

    async fn cursor(&self) -> Result<Option<String>, JournalError> {
        Ok(sqlx::query_scalar("SELECT body FROM cursor")
            .fetch_optional(&self.0)
            .await?)
    }

    async fn save(
        &self,
        stream: &str,
        position: u64,
        rows: &[Row],
        whole: bool,
    ) -> Result<(), JournalError> {
        let position = position.cast_signed();
        let mut tx = WriteTransaction::begin(&self.0).await?;
        if whole {
            sqlx::query("DELETE FROM read_models WHERE stream = ? AND position <= ?")
                .bind(stream)
                .bind(position)
                .execute(&mut *tx.db)
                .await?;
        }
        for row in rows {
            sqlx::query(
                "INSERT INTO read_models (stream, part, position, body) VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE \
                 SET position = excluded.position, body = excluded.body WHERE excluded.position >= position",
            )
            .bind(stream)
            .bind(&row.part)
            .bind(position)
            .bind(&row.body)
            .execute(&mut *tx.db)
            .await?;
        }
        tx.commit().await
    }

    async fn rows(&self, stream: &str) -> Result<Vec<Row>, JournalError> {
        let found: Vec<(String, String)> =
            sqlx::query_as("SELECT part, body FROM read_models WHERE stream = ?")
                .bind(stream)
                .fetch_all(&self.0)
                .await?;
        Ok(found
            .into_iter()
            .map(|(part, body)| Row { part, body })
            .collect())
    }
}

/// A transaction that takes the write lock immediately.
///
/// Dropping it uncommitted closes its connection. On a full disk SQLite rolls back by itself, and the driver would
/// otherwise treat the transaction as still open.
struct WriteTransaction {
    db: PoolConnection<Sqlite>,
    is_committed: bool,
}

impl WriteTransaction {
    async fn begin(pool: &SqlitePool) -> Result<Self, JournalError> {
        let mut tx = Self {
            db: pool.acquire().await?,
            is_committed: false,
        };
        sqlx::query("BEGIN IMMEDIATE").execute(&mut *tx.db).await?;
        Ok(tx)
    }

    async fn commit(mut self) -> Result<(), JournalError> {
        sqlx::query("COMMIT").execute(&mut *self.db).await?;
        self.is_committed = true;
        Ok(())
    }
}

impl Drop for WriteTransaction {
    fn drop(&mut self) {
        if !self.is_committed {
            self.db.close_on_drop();
        }
    }
}

async fn append(db: &mut SqliteConnection, events: &[Event]) -> Result<usize, JournalError> {
    let keys: Vec<&str> = events.iter().map(|event| event.key.as_str()).collect();
    let known: Vec<String> =
        sqlx::query_scalar("SELECT key FROM events WHERE key IN (SELECT value FROM json_each(?))")
            .bind(serde_json::to_string(&keys)?)
            .fetch_all(&mut *db)
            .await?;
    let last = sqlx::query_as("SELECT position, hash FROM events ORDER BY position DESC LIMIT 1");
    let last = match last.fetch_optional(&mut *db).await? {
        Some((position, hash)) => (position, hash_at(position, hash)?),
        None => (0, Hash::default()),
    };
    let new = chain_new_events(events, &known, last)?;
    let count = new.len();
    if count > 0 {
        let mut insert = QueryBuilder::new("INSERT INTO events (position, key, body, hash) ");
        insert.push_values(new, |mut row, (key, entry)| {
            row.push_bind(entry.position.cast_signed())
                .push_bind(key)
                .push_bind(entry.body)
                .push_bind(entry.hash.to_vec());
        });
        insert.build().execute(db).await?;
    }
    Ok(count)
}
