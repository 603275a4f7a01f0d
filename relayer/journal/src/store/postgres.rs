//! Stores the journal in PostgreSQL.

use std::time::Duration;

use async_trait::async_trait;
use sqlx::postgres::{PgPool, PgPoolOptions};

use crate::store::{chain_new_events, hash_at};
use crate::{Entry, Event, Hash, JournalError, Row, Store};

/// How long to wait for a connection before failing, so that the caller can retry.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(5);

pub(crate) struct PostgresStore(PgPool);

impl PostgresStore {
    pub(crate) async fn open(url: &str) -> Result<Self, sqlx::Error> {
        let pool = PgPoolOptions::new()
            .max_connections(1)
            .acquire_timeout(ACQUIRE_TIMEOUT)
            .connect(url)
            .await?;
        sqlx::migrate!("./migrations/postgres").run(&pool).await?;
        Ok(Self(pool))
    }
}

#[async_trait]
impl Store for PostgresStore {
    async fn append(&self, events: &[Event], cursor: Option<&str>) -> Result<usize, JournalError> {
        let mut db = self.0.begin().await?;
        // Allow one writer at a time, because each hash depends on the previous one.
        sqlx::query("LOCK TABLE cursor IN EXCLUSIVE MODE")
            .execute(&mut *db)
            .await?;
        let keys: Vec<&str> = events.iter().map(|event| event.key.as_str()).collect();
        let known: Vec<String> = sqlx::query_scalar("SELECT key FROM events WHERE key = ANY($1)")
            .bind(keys)
            .fetch_all(&mut *db)
            .await?;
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
        let new = chain_new_events(events, &known, last)?
            .into_iter()
            .map(|(key, entry)| (entry.position.cast_signed(), key, entry.body, entry.hash));
        let (positions, keys, bodies, hashes): (Vec<_>, Vec<_>, Vec<_>, Vec<_>) = new.collect();
        sqlx::query("INSERT INTO events SELECT * FROM unnest($1, $2, $3, $4)")
            .bind(&positions)
            .bind(keys)
            .bind(bodies)
            .bind(hashes)
            .execute(&mut *db)
            .await?;
        if let Some(cursor) = cursor {
            sqlx::query(
                "INSERT INTO cursor VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET body = $1",
            )
            .bind(cursor)
            .execute(&mut *db)
            .await?;
        }
        db.commit().await?;
        Ok(positions.len())
    }

    async fn entries(&self, after: u64, limit: u32) -> Result<Vec<Entry>, JournalError> {
        let found = sqlx::query_as("SELECT position, body, hash FROM events WHERE position > $1 ORDER BY position LIMIT $2").bind(after.cast_signed()).bind(i64::from(limit));
        let entry = |(position, body, hash): (i64, _, _)| {
            let position = position.cast_unsigned();
            Ok(Entry {
                position,
                body,
                hash: hash_at(position, hash)?,
            })
        };
        found
            .fetch_all(&self.0)
            .await?
            .into_iter()
            .map(entry)
            .collect()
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
        let (position, mut db) = (position.cast_signed(), self.0.begin().await?);
        if whole {
            sqlx::query("DELETE FROM read_models WHERE stream = $1 AND position <= $2")
                .bind(stream)
                .bind(position)
                .execute(&mut *db)
                .await?;
        }
        let (parts, bodies): (Vec<&str>, Vec<&str>) =
            rows.iter().map(|row| (&*row.part, &*row.body)).unzip();
        sqlx::query(
            "INSERT INTO read_models (stream, position, part, body) SELECT $1, $2, * FROM unnest($3, $4) ON CONFLICT (stream, part) \
             DO UPDATE SET position = $2, body = excluded.body WHERE $2 >= read_models.position",
        ).bind(stream).bind(position).bind(parts).bind(bodies).execute(&mut *db).await?;
        Ok(db.commit().await?)
    }

    async fn rows(&self, stream: &str) -> Result<Vec<Row>, JournalError> {
        let found = sqlx::query_as("SELECT part, body FROM read_models WHERE stream = $1")
            .bind(stream)
            .fetch_all(&self.0)
            .await?;
        Ok(found
            .into_iter()
            .map(|(part, body)| Row { part, body })
            .collect())
    }
}
