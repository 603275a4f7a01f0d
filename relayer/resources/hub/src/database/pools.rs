//! Connection pools, migrations and bookmarks.

use folkmoot_database::internal::migrations;
use folkmoot_database::{Dialect, Schema};
use folkmoot_journal::Location;
use prometheus_client::metrics::counter::Counter;
use serde_json::Value;
use sqlx::AnyPool;
use uuid::Uuid;

use super::error::DatabaseError;
use super::sql::ColumnType;
use super::transaction::Transaction;

/// `secure_delete` keeps erased keys out of free pages. The cache is small because a commit may walk all of it. On a busy
/// machine, another process can hold the write lock for longer than the driver's five seconds.
const PRAGMAS: &str = "PRAGMA busy_timeout = 25000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; PRAGMA cache_size = -8000; PRAGMA wal_autocheckpoint = 10000";

/// Every commit empties a reader's cache, so a large one would only take memory.
const READER_CACHE: &str = "PRAGMA cache_size = -500";

/// The part of the server that uses a connection. In PostgreSQL, each has a role with the least privileges that it
/// needs.
#[derive(Clone, Copy)]
pub(crate) enum Service {
    Events,
    Projections,
    Identity,
    Feeds,
    Reader,
}

const ROLES: [&str; 5] = ["events", "projections", "identity", "feeds", "reader"];

/// The connection pools. Clones share them.
#[derive(Clone)]
pub(crate) struct Database {
    /// Indexed by [`Service`].
    pools: [AnyPool; 5],
    is_postgres: bool,
    /// Counts how often a pool is used.
    pub use_count: Counter,
}

/// Returns the commons' tables and migrations.
pub fn schema() -> Schema {
    let mut sqlite = migrations!(
        "migrations/sqlite",
        [
            "0001_log.down.sql",
            "0001_log.up.sql",
            "0002_read_models.down.sql",
            "0002_read_models.up.sql",
            "0004_ids_in_memory.down.sql",
            "0004_ids_in_memory.up.sql",
            "0005_sessions.down.sql",
            "0005_sessions.up.sql",
            "0006_archive.down.sql",
            "0006_archive.up.sql",
            "0007_disputes.down.sql",
            "0007_disputes.up.sql"
        ]
    );
    sqlite.dangerous_set_table_name("commons_migrations");
    Schema {
        sqlite,
        postgres: migrations!(
            "migrations/postgres",
            [
                "0001_log.down.sql",
                "0001_log.up.sql",
                "0002_read_models.down.sql",
                "0002_read_models.up.sql",
                "0003_roles.down.sql",
                "0003_roles.up.sql",
                "0004_ids_in_memory.down.sql",
                "0004_ids_in_memory.up.sql",
                "0005_sessions.down.sql",
                "0005_sessions.up.sql",
                "0006_archive.down.sql",
                "0006_archive.up.sql",
                "0007_disputes.down.sql",
                "0007_disputes.up.sql"
            ]
        ),
        pragmas: PRAGMAS,
        lock_table: "log",
    }
    .with_migrations_table("commons_migrations")
}

/// Migrates the schema up or down to a version, by default the latest.
///
/// # Errors
/// The database is unreachable, or has migrations that this release doesn't know.
pub async fn migrate(location: &Location, version: Option<i64>) -> Result<(), DatabaseError> {
    Ok(schema().migrate(&location.source(), version).await?)
}

impl Database {
    /// Creates the pools. They connect on demand, and reconnect after a failure.
    pub fn open(location: &Location) -> Result<Self, DatabaseError> {
        let source = location.source();
        let is_postgres = source.dialect() == Dialect::Postgres;
        let pools = if is_postgres {
            // Disable sequential scans, or a plan made while the log is empty would keep reading the whole table.
            let setup = "SET folkmoot.scope = 'server'; SET enable_seqscan = off; SET jit = off";
            let [events, projections, identity, feeds, reader] =
                ROLES.map(|role| source.pool(2, &format!("SET ROLE folkmoot_{role}; {setup}")));
            [events?, projections?, identity?, feeds?, reader?]
        } else {
            // Writers queue for one connection instead of polling for the file lock.
            let (writing, reading) = (
                source.pool(1, PRAGMAS)?,
                source.pool(4, &format!("{PRAGMAS}; {READER_CACHE}"))?,
            );
            [
                writing.clone(),
                writing.clone(),
                writing,
                reading.clone(),
                reading,
            ]
        };
        Ok(Self {
            pools,
            is_postgres,
            use_count: Counter::default(),
        })
    }

    pub fn pool(&self, service: Service) -> &AnyPool {
        self.use_count.inc();
        &self.pools[service as usize]
    }

    /// Like [`Self::pool`], for a query that only reads. In SQLite, it then doesn't queue with the writers.
    pub(crate) fn read_pool(&self, service: Service) -> &AnyPool {
        self.pool(if self.is_postgres {
            service
        } else {
            Service::Reader
        })
    }

    pub fn is_postgres(&self) -> bool {
        self.is_postgres
    }

    /// Returns the SQL to put after a column to test that its value is in a JSON array parameter.
    pub(crate) fn in_array(&self, parameter: usize, kind: ColumnType) -> String {
        if self.is_postgres {
            let (values, kind) = (Dialect::Postgres.json_strings(parameter), kind.name());
            format!("= ANY (ARRAY(SELECT {values}::{kind}))")
        } else {
            let values = Dialect::Sqlite.json_strings(parameter);
            format!("IN (SELECT value FROM {values})")
        }
    }

    /// Begins a write transaction. In SQLite, it takes the write lock immediately.
    pub async fn begin_write(&self, service: Service) -> Result<Transaction, DatabaseError> {
        let begin = if self.is_postgres {
            "BEGIN"
        } else {
            "BEGIN IMMEDIATE"
        };
        self.begin(service, begin).await
    }

    /// Begins a read transaction. Given a cooperative, PostgreSQL's row-level security hides the rows that it may not
    /// read.
    pub async fn begin_read(
        &self,
        cooperative: Option<Uuid>,
    ) -> Result<Transaction, DatabaseError> {
        match cooperative.filter(|_| self.is_postgres) {
            Some(id) => {
                let begin = format!("BEGIN; SET LOCAL folkmoot.scope = '{id}'");
                self.begin(Service::Reader, &begin).await
            }
            None => self.begin(Service::Feeds, "BEGIN").await,
        }
    }

    /// If `statement` is empty, the caller's first statement must begin the transaction.
    pub async fn begin(
        &self,
        service: Service,
        statement: &str,
    ) -> Result<Transaction, DatabaseError> {
        let inner = folkmoot_database::Transaction::begin(self.pool(service), statement).await?;
        Ok(Transaction::new(inner, self.is_postgres))
    }

    /// Inserts rows in a transaction of their own, replacing those with the same ids.
    pub async fn upsert(
        &self,
        service: Service,
        table: &'static str,
        rows: &[Value],
    ) -> Result<(), DatabaseError> {
        let mut transaction = self.begin_write(service).await?;
        transaction.upsert(table, rows).await?;
        transaction.commit().await
    }

    /// Makes SQLite overwrite deleted data, which would otherwise linger in its file and write-ahead log. Returns false
    /// if a reader prevented it. Does nothing in PostgreSQL, which would have to rewrite the table.
    pub async fn scrub(&self) -> Result<bool, DatabaseError> {
        if self.is_postgres {
            return Ok(true);
        }
        // This holds the write connection, so wait only briefly. Then restore the timeout in `PRAGMAS`.
        let statements = "PRAGMA busy_timeout = 50; PRAGMA wal_checkpoint(TRUNCATE); PRAGMA busy_timeout = 25000";
        let rows = sqlx::raw_sql(statements)
            .fetch_all(self.pool(Service::Identity))
            .await?;
        let is_busy = rows.get(1).map(|row| sqlx::Row::try_get::<i64, _>(row, 0));
        Ok(is_busy.transpose()? == Some(0))
    }

    /// Loads a named JSON value, such as a consumer's position. Returns the default if there is none.
    pub async fn bookmark<T: serde::de::DeserializeOwned + Default>(
        &self,
        id: &str,
    ) -> Result<T, DatabaseError> {
        let found: Option<String> = sqlx::query_scalar("SELECT body FROM bookmarks WHERE id = $1")
            .bind(id)
            .fetch_optional(self.pool(Service::Projections))
            .await?;
        Ok(found
            .map(|json| serde_json::from_slice(json.as_bytes()))
            .transpose()?
            .unwrap_or_default())
    }

    pub async fn set_bookmark(
        &self,
        id: &str,
        value: impl serde::Serialize,
    ) -> Result<(), DatabaseError> {
        let row = serde_json::json!({ "id": id, "body": serde_json::to_string(&value)? });
        self.upsert(Service::Projections, "bookmarks", &[row]).await
    }
}
