//! Connection pools, migrations and bookmarks.

use std::time::Duration;

use folkmoot_journal::Location;
use prometheus_client::metrics::counter::Counter;
use secrecy::ExposeSecret;
use serde_json::Value;
use sqlx::any::{AnyConnectOptions, AnyPoolOptions};
use sqlx::{AnyPool, AssertSqlSafe, ConnectOptions};
use uuid::Uuid;

use super::error::DatabaseError;
use super::sql::ColumnType;
use super::transaction::Transaction;

/// How long to wait for an unreachable or busy database before asking the caller to retry.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(10);
/// `secure_delete` keeps erased keys out of free pages. The cache is small because a commit may walk all of it.
const PRAGMAS: &str = "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; PRAGMA cache_size = -8000; PRAGMA wal_autocheckpoint = 10000";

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

/// Migrates the schema up or down to a version, by default the latest.
///
/// # Errors
/// The database is unreachable, or has migrations that this release doesn't know.
pub async fn migrate(location: &Location, version: Option<i64>) -> Result<(), DatabaseError> {
    location.check_pooling().await?;
    let mut migrator = match location {
        Location::Sqlite(_) => sqlx::migrate!("./migrations/sqlite"),
        Location::Postgres(_) => sqlx::migrate!("./migrations/postgres"),
    };
    // In PostgreSQL, the journal's migrations share the database.
    migrator.dangerous_set_table_name("commons_migrations");
    let (owner, version) = (
        lazy_pool(options(location)?, 1, "SELECT 1".to_owned()),
        version.unwrap_or(i64::MAX),
    );
    migrator
        .undo(&owner, version)
        .await
        .map_err(sqlx::Error::from)?;
    migrator
        .run_to(version, &owner)
        .await
        .map_err(sqlx::Error::from)?;
    owner.close().await;
    Ok(())
}

fn options(location: &Location) -> Result<AnyConnectOptions, sqlx::Error> {
    sqlx::any::install_default_drivers();
    let options: AnyConnectOptions = match location {
        Location::Postgres(url) => url.expose_secret().parse()?,
        Location::Sqlite(path) => {
            let mut file = std::fs::OpenOptions::new();
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut file, 0o600);
            // Open only a new file. Closing an existing one would release this process's locks on it.
            if !path.exists() {
                file.create(true).append(true).open(path)?;
            }
            let path = std::path::absolute(path)?
                .to_string_lossy()
                .replace('%', "%25");
            format!("sqlite://{}", path.replace('?', "%3F").replace('#', "%23")).parse()?
        }
    };
    Ok(options.disable_statement_logging())
}

fn lazy_pool(options: AnyConnectOptions, size: u32, setup: String) -> AnyPool {
    let pool = AnyPoolOptions::new()
        .max_connections(size)
        .acquire_timeout(ACQUIRE_TIMEOUT);
    // Unlike a connection to a server, a file doesn't need a health check.
    let pool = pool.test_before_acquire(options.database_url.scheme() != "sqlite");
    pool.after_connect(move |db, _| {
        let setup = sqlx::Executor::execute(db, sqlx::raw_sql(AssertSqlSafe(setup.clone())));
        Box::pin(async move { setup.await.map(drop) })
    })
    .connect_lazy_with(options)
}

impl Database {
    /// Creates the pools. They connect on demand, and reconnect after a failure.
    pub fn open(location: &Location) -> Result<Self, DatabaseError> {
        let (options, is_postgres) = (
            options(location)?,
            matches!(location, Location::Postgres(_)),
        );
        let pools = if is_postgres {
            // Disable sequential scans, or a plan made while the log is empty would keep reading the whole table.
            let setup = |role| {
                format!(
                    "SET ROLE folkmoot_{role}; SET folkmoot.scope = 'server'; SET enable_seqscan = off; SET jit = off"
                )
            };
            ROLES.map(|role| lazy_pool(options.clone(), 2, setup(role)))
        } else {
            // Writers queue for one connection instead of polling for the file lock.
            let [writing, reading] =
                [1, 4].map(|size| lazy_pool(options.clone(), size, PRAGMAS.to_owned()));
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
    pub fn read_pool(&self, service: Service) -> &AnyPool {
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
    pub fn in_array(&self, parameter: usize, kind: ColumnType) -> String {
        let kind = kind.name();
        match self.is_postgres {
            true => {
                format!(
                    "= ANY (ARRAY(SELECT json_array_elements_text(${parameter}::json)::{kind}))"
                )
            }
            false => format!("IN (SELECT value FROM json_each(${parameter}))"),
        }
    }

    /// Begins a write transaction. In SQLite, it takes the write lock immediately.
    pub async fn begin_write(&self, service: Service) -> Result<Transaction, DatabaseError> {
        self.begin(
            service,
            if self.is_postgres {
                "BEGIN"
            } else {
                "BEGIN IMMEDIATE"
            }
            .to_owned(),
        )
        .await
    }

    /// Begins a read transaction. Given a cooperative, PostgreSQL's row-level security hides the rows that it may not
    /// read.
    pub async fn begin_read(
        &self,
        cooperative: Option<Uuid>,
    ) -> Result<Transaction, DatabaseError> {
        match cooperative.filter(|_| self.is_postgres) {
            Some(id) => {
                self.begin(
                    Service::Reader,
                    format!("BEGIN; SET LOCAL folkmoot.scope = '{id}'"),
                )
                .await
            }
            None => self.begin(Service::Feeds, "BEGIN".to_owned()).await,
        }
    }

    async fn begin(
        &self,
        service: Service,
        statement: String,
    ) -> Result<Transaction, DatabaseError> {
        let mut transaction = self.acquire(service).await?;
        sqlx::Executor::execute(
            &mut *transaction.db,
            sqlx::raw_sql(AssertSqlSafe(statement)),
        )
        .await?;
        Ok(transaction)
    }

    /// Acquires a connection for a transaction that the caller's first statement must begin.
    pub async fn acquire(&self, service: Service) -> Result<Transaction, DatabaseError> {
        let connection = self.pool(service).acquire().await?;
        Ok(Transaction::new(connection, self.is_postgres))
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
        // This holds the write connection, so wait only briefly. Then restore sqlx's default of five seconds.
        let statements =
            "PRAGMA busy_timeout = 50; PRAGMA wal_checkpoint(TRUNCATE); PRAGMA busy_timeout = 5000";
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
            .as_deref()
            .map(serde_json::from_str)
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
