//! Where a database is, and how to connect to it.

use std::path::{Path, PathBuf};
use std::time::Duration;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};
use secrecy::{ExposeSecret, SecretString};
use sqlx::any::{AnyConnectOptions, AnyPoolOptions};
use sqlx::postgres::PgConnectOptions;
use sqlx::{AnyConnection, AnyPool, AssertSqlSafe, ConnectOptions, Executor};

use crate::dialect::Dialect;
use crate::statement_log::logs_statements;
use crate::{encryption, pooler_check};

/// How long to wait for a connection before failing, so that the caller can retry.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// The same for SQLite, where a wait means a queue of writers and not an outage. A web request may take this long.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(30);

/// The location of a database.
#[derive(Debug, Clone)]
pub enum Source {
    /// An SQLite file. A missing one is created, readable only by its owner.
    File(PathBuf),
    /// A new SQLite database that lasts until its last connection closes.
    Memory,
    /// A PostgreSQL URL, which may contain a password.
    Postgres(SecretString),
}

impl Source {
    /// Returns the SQL dialect that the database understands.
    pub fn dialect(&self) -> Dialect {
        match self {
            Self::File(_) | Self::Memory => Dialect::Sqlite,
            Self::Postgres(_) => Dialect::Postgres,
        }
    }

    /// Returns a name for messages. It never contains a password.
    pub fn name(&self) -> &Path {
        match self {
            Self::File(path) => path,
            Self::Memory => Path::new(":memory:"),
            Self::Postgres(_) => Path::new("PostgreSQL"),
        }
    }

    /// Checks that each connection to PostgreSQL has a session of its own.
    ///
    /// # Errors
    /// The database is unreachable, or behind a pooler that shares sessions.
    pub async fn check_pooling(&self) -> Result<(), sqlx::Error> {
        match self {
            Self::Postgres(url) => pooler_check::check(postgres_options(url)?).await,
            Self::File(_) | Self::Memory => Ok(()),
        }
    }

    /// Returns whether a PostgreSQL table exists and has a row. It creates nothing.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn has_rows(&self, table: &'static str) -> Result<bool, sqlx::Error> {
        let mut connection = self.connect("").await?;
        let exists = sqlx::query_scalar("SELECT to_regclass($1) IS NOT NULL").bind(table);
        let any = sqlx::query_scalar(AssertSqlSafe(format!(
            "SELECT EXISTS (SELECT FROM {table})"
        )));
        Ok(exists.fetch_one(&mut connection).await? && any.fetch_one(&mut connection).await?)
    }

    /// Opens one connection, and runs the statements in `setup` on it.
    ///
    /// # Errors
    /// The database is unreachable, or rejects a statement.
    pub async fn connect(&self, setup: &str) -> Result<AnyConnection, sqlx::Error> {
        let options = self.options()?;
        let connecting = tokio::time::timeout(CONNECT_TIMEOUT, options.connect());
        let connected = connecting.await.map_err(|_| sqlx::Error::PoolTimedOut)?;
        let mut connection = connected.map_err(encryption::explain)?;
        execute(&mut connection, setup).await?;
        Ok(connection)
    }

    /// Creates a pool that connects on demand, and runs the statements in `setup` on each new connection.
    ///
    /// # Errors
    /// The URL is invalid, or the file can't be created.
    pub fn pool(&self, size: u32, setup: &str) -> Result<AnyPool, sqlx::Error> {
        let setup = setup.to_owned();
        let mut pool = AnyPoolOptions::new()
            .max_connections(size)
            .acquire_timeout(CONNECT_TIMEOUT)
            .after_connect(move |connection, _| {
                let setup = setup.clone();
                Box::pin(async move { execute(connection, &setup).await })
            });
        if self.dialect() == Dialect::Sqlite {
            // A file can't disconnect, and a database in memory would be lost with its connection.
            pool = pool
                .acquire_timeout(QUEUE_TIMEOUT)
                .test_before_acquire(false)
                .idle_timeout(None)
                .max_lifetime(None);
        }
        Ok(pool.connect_lazy_with(self.options()?))
    }

    fn options(&self) -> Result<AnyConnectOptions, sqlx::Error> {
        sqlx::any::install_default_drivers();
        let options: AnyConnectOptions = match self {
            Self::Postgres(url) => encryption::options(url.expose_secret())?,
            Self::Memory => "sqlite::memory:".parse()?,
            Self::File(path) => file_url(path).map_err(sqlx::Error::config)?.parse()?,
        };
        if logs_statements() {
            return Ok(options);
        }
        Ok(options.disable_statement_logging())
    }
}

/// Parses a PostgreSQL URL as a [`Source`] does, for a caller that needs the driver's own connection.
///
/// # Errors
/// The URL is invalid.
pub fn postgres_options(url: &SecretString) -> Result<PgConnectOptions, sqlx::Error> {
    PgConnectOptions::try_from(&encryption::options(url.expose_secret())?)
}

/// Creates the file if it is missing, and returns its URL.
fn file_url(path: &Path) -> std::io::Result<String> {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/');

    folkmoot_private_files::create_if_missing(path)?;
    let path = std::path::absolute(path)?;
    let path = percent_encode(path.as_os_str().as_encoded_bytes(), ESCAPED);
    Ok(format!("sqlite://{path}"))
}

/// Runs one or more statements that have no parameters. They must not contain input.
///
/// # Errors
/// A statement fails.
pub async fn execute(connection: &mut AnyConnection, sql: &str) -> Result<(), sqlx::Error> {
    if sql.is_empty() {
        return Ok(());
    }
    let statements = sqlx::raw_sql(AssertSqlSafe(sql));
    connection.execute(statements).await.map(drop)
}
