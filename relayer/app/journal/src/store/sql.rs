//! Stores the journal in SQLite or PostgreSQL. In SQLite it has its own file, so it never blocks the relayer's jobs.

use std::path::Path;

use async_trait::async_trait;
use folkmoot_database::internal::migrations;
use folkmoot_database::{Database, Dialect, Schema, Source, Transaction};
use serde_json::json;
use sqlx::{AnyConnection, AssertSqlSafe};

use crate::error::JournalError;
use crate::event::{Entry, Event, Hash};
use crate::store::{Row, Store, chain_new_events, hash_at};

/// The most rows in one statement.
const BATCH_SIZE: usize = 250;

/// Returns the journal's tables and migrations.
pub fn schema() -> Schema {
    Schema {
        sqlite: migrations!(
            "migrations/sqlite",
            ["0001_journal.down.sql", "0001_journal.up.sql"]
        ),
        postgres: migrations!(
            "migrations/postgres",
            ["0001_journal.down.sql", "0001_journal.up.sql"]
        ),
        // A new file gets small pages, because most commits change only a few short rows.
        pragmas: "PRAGMA page_size = 1024; PRAGMA busy_timeout = 10000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL",
        lock_table: "cursor",
    }
}

/// Whether a commit waits for the disk.
#[derive(Clone, Copy)]
enum Durability {
    Synced,
    Unsynced,
}

/// A [`Store`] in SQLite or PostgreSQL.
#[derive(Debug, Clone)]
pub struct SqlStore(Database);

impl SqlStore {
    /// Opens an SQLite file, and creates it if necessary.
    ///
    /// # Errors
    /// The file can't be written, or is not a journal.
    pub async fn open(path: &Path) -> Result<Self, JournalError> {
        Self::connect(Source::File(path.to_owned())).await
    }

    pub(crate) async fn connect(source: Source) -> Result<Self, JournalError> {
        match (Database::open(source.clone(), &schema()).await, source) {
            (Ok(database), _) => Ok(Self(database)),
            (Err(source), Source::File(path)) => Err(JournalError::Open { path, source }),
            (Err(error), _) => Err(error.into()),
        }
    }

    /// Appends the events whose keys are new, and returns their number.
    async fn insert(
        &self,
        db: &mut AnyConnection,
        events: &[Event],
    ) -> Result<usize, JournalError> {
        let dialect = self.0.dialect();
        let keys: Vec<&str> = events.iter().map(|event| event.key.as_str()).collect();
        let known = format!(
            "SELECT key FROM events WHERE key IN (SELECT value FROM {})",
            dialect.json_strings(1)
        );
        let known = sqlx::query_scalar(AssertSqlSafe(known)).bind(json!(keys).to_string());
        let known: Vec<String> = known.fetch_all(&mut *db).await?;
        let last = sqlx::query_as::<_, (i64, _)>(
            "SELECT position, hash FROM events ORDER BY position DESC LIMIT 1",
        );
        let last = match last.fetch_optional(&mut *db).await? {
            Some((position, hash)) => (
                position.cast_unsigned(),
                hash_at(position.cast_unsigned(), hash)?,
            ),
            None => (0, Hash::default()),
        };
        let rows: Vec<_> = (chain_new_events(events, &known, last)?.into_iter())
            .map(|(key, entry)| (entry.position, key, entry.body, hex::encode(entry.hash)))
            .collect();
        let insert = format!(
            "INSERT INTO events (position, key, body, hash) \
             SELECT CAST(value ->> 0 AS BIGINT), value ->> 1, value ->> 2, {} FROM {}",
            dialect.pick("unhex(value ->> 3)", "decode(value ->> 3, 'hex')"),
            dialect.json_rows(1)
        );
        let insert = sqlx::query(AssertSqlSafe(insert)).bind(serde_json::to_string(&rows)?);
        insert.execute(db).await?;
        Ok(rows.len())
    }

    /// PostgreSQL always syncs, because this process and others may outlive a crash of its server.
    async fn begin_write(&self, durability: Durability) -> Result<Transaction, sqlx::Error> {
        let pragma = match (self.0.dialect(), durability) {
            (Dialect::Postgres, _) => return self.0.begin_write().await,
            (Dialect::Sqlite, Durability::Synced) => "synchronous = FULL",
            (Dialect::Sqlite, Durability::Unsynced) => "synchronous = NORMAL",
        };
        self.0.begin_sqlite_write(vec![pragma.to_owned()]).await
    }

    async fn append_with(
        &self,
        durability: Durability,
        events: &[Event],
        cursor: Option<&str>,
    ) -> Result<usize, JournalError> {
        let mut transaction = self.begin_write(durability).await?;
        let mut new = 0;
        for events in events.chunks(BATCH_SIZE) {
            new += self.insert(transaction.connection(), events).await?;
        }
        if let Some(cursor) = cursor {
            sqlx::query("INSERT INTO cursor (id, body) VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET body = $1")
                .bind(cursor)
                .execute(transaction.connection())
                .await?;
        }
        transaction.commit().await?;
        Ok(new)
    }
}

#[async_trait]
impl Store for SqlStore {
    async fn append(&self, events: &[Event], cursor: Option<&str>) -> Result<usize, JournalError> {
        self.append_with(Durability::Synced, events, cursor).await
    }

    async fn append_unsynced(&self, events: &[Event], cursor: &str) -> Result<usize, JournalError> {
        self.append_with(Durability::Unsynced, events, Some(cursor))
            .await
    }

    async fn entries(&self, after: u64, limit: u32) -> Result<Vec<Entry>, JournalError> {
        let found: Vec<(i64, String, Vec<u8>)> = sqlx::query_as(
            "SELECT position, body, hash FROM events WHERE position > $1 ORDER BY position LIMIT CAST($2 AS BIGINT)",
        )
        .bind(after.cast_signed())
        .bind(i64::from(limit))
        .fetch_all(self.0.readers())
        .await?;
        let entry = |(position, body, hash): (i64, _, _)| {
            let position = position.cast_unsigned();
            let hash = hash_at(position, hash)?;
            Ok(Entry {
                position,
                body,
                hash,
            })
        };
        found.into_iter().map(entry).collect()
    }

    async fn cursor(&self) -> Result<Option<String>, JournalError> {
        let cursor = sqlx::query_scalar("SELECT body FROM cursor");
        Ok(cursor.fetch_optional(self.0.readers()).await?)
    }

    async fn save(
        &self,
        stream: &str,
        position: u64,
        rows: &[Row],
        whole: bool,
    ) -> Result<(), JournalError> {
        let position = position.cast_signed();
        // If a power cut loses these rows, the events after the last stamp say what to read again.
        let mut transaction = self.begin_write(Durability::Unsynced).await?;
        if whole {
            sqlx::query("DELETE FROM read_models WHERE stream = $1 AND position <= $2")
                .bind(stream)
                .bind(position)
                .execute(transaction.connection())
                .await?;
        }
        for row in rows {
            sqlx::query(
                "INSERT INTO read_models (stream, part, position, body) VALUES ($1, $2, $3, $4) ON CONFLICT (stream, part) \
                 DO UPDATE SET position = $3, body = excluded.body WHERE $3 >= read_models.position",
            )
            .bind(stream)
            .bind(&row.part)
            .bind(position)
            .bind(&row.body)
            .execute(transaction.connection())
            .await?;
        }
        Ok(transaction.commit().await?)
    }

    async fn rows(&self, stream: &str) -> Result<Vec<Row>, JournalError> {
        let found = sqlx::query_as("SELECT part, body FROM read_models WHERE stream = $1");
        let found = found.bind(stream).fetch_all(self.0.readers()).await?;
        Ok(found
            .into_iter()
            .map(|(part, body)| Row { part, body })
            .collect())
    }
}
