//! A migrated database and its connections.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use sqlx::AnyPool;

use crate::dialect::Dialect;
use crate::read_cache::ReadCache;
use crate::schema::Schema;
use crate::scrubber::Scrubber;
use crate::source::Source;
use crate::transaction::Transaction;
use crate::writer_settings::WriterSettings;

/// The number of read-only connections.
const READERS: u32 = 4;
/// Limits the wait for a lock, and ends the transaction of a process that hangs while it holds the lock.
const POSTGRES_SETUP: &str =
    "SET lock_timeout = '10s'; SET idle_in_transaction_session_timeout = '30s'; SET jit = off";

type Read<'a, T> = Pin<Box<dyn Future<Output = Result<T, sqlx::Error>> + Send + 'a>>;

/// One component's connections. Clones share them.
#[derive(Debug, Clone)]
pub struct Database {
    source: Source,
    /// One connection, so that this process's writers queue for it instead of polling for a lock.
    writer: AnyPool,
    writer_settings: Arc<WriterSettings>,
    readers: AnyPool,
    lock_table: &'static str,
    scrubber: Arc<Scrubber>,
    /// How many writes this process has begun.
    writes: Arc<AtomicU64>,
    read_cache: Option<Arc<ReadCache>>,
}

impl Database {
    /// Opens or creates the database, and runs any pending migrations.
    ///
    /// # Errors
    /// The database is unreachable, belongs to something else, or comes from a newer release.
    pub async fn open(source: Source, schema: &Schema) -> Result<Self, sqlx::Error> {
        let dialect = source.dialect();
        let setup = dialect.pick(schema.pragmas, POSTGRES_SETUP);
        let writer = source.pool(1, setup)?;
        let readers = if matches!(source, Source::Memory) {
            // Each connection would be a separate database.
            let mut connection = writer.acquire().await?;
            (schema.sqlite.run_direct(None, &mut *connection, false)).await?;
            writer.clone()
        } else {
            schema.migrate(&source, None).await?;
            // Connect now, while the file is known to be usable. A disk may be full by the first write.
            drop(writer.acquire().await?);
            let read_only = dialect.pick(
                "PRAGMA query_only = 1",
                "SET default_transaction_read_only = on",
            );
            source.pool(READERS, &format!("{setup}; {read_only}"))?
        };
        Ok(Self {
            scrubber: Arc::new(Scrubber::new(writer.clone())),
            source,
            writer,
            writer_settings: Arc::default(),
            readers,
            lock_table: schema.lock_table,
            writes: Arc::default(),
            read_cache: None,
        })
    }

    /// Returns where the database is.
    pub fn source(&self) -> &Source {
        &self.source
    }

    /// Returns the SQL dialect that the database understands.
    pub fn dialect(&self) -> Dialect {
        self.source.dialect()
    }

    /// Returns the pool for a single statement that writes.
    pub fn writer(&self) -> &AnyPool {
        self.writes.fetch_add(1, Ordering::SeqCst);
        &self.writer
    }

    /// Returns the pool for a single statement that only reads.
    pub fn readers(&self) -> &AnyPool {
        &self.readers
    }

    /// Returns a handle whose [`Self::cached`] repeats a query only after this process has begun a write.
    ///
    /// Keep it briefly. It misses the writes of other processes, and those that were under way during a query.
    #[must_use]
    pub fn with_read_cache(&self) -> Self {
        Self {
            read_cache: Some(Arc::default()),
            ..self.clone()
        }
    }

    /// Runs `read`, unless this handle [has a cache](Self::with_read_cache) with its result. `key` must name the
    /// query and all of its parameters.
    ///
    /// # Errors
    /// The query failed. Errors aren't cached.
    pub async fn cached<T: Clone + Send + 'static>(
        &self,
        key: String,
        read: Read<'_, T>,
    ) -> Result<T, sqlx::Error> {
        let Some(cache) = &self.read_cache else {
            return read.await;
        };
        let writes = self.writes.load(Ordering::SeqCst);
        if let Some(known) = cache.get::<T>(&key, writes) {
            return Ok(known);
        }
        let value = read.await?;
        cache.insert(key, writes, Box::new(value.clone()));
        Ok(value)
    }

    /// Begins a write transaction. It takes the write lock now, so nothing that it reads can change before it commits.
    ///
    /// # Errors
    /// The database is unreachable, or another process holds the lock for too long.
    pub async fn begin_write(&self) -> Result<Transaction, sqlx::Error> {
        self.begin_write_with("").await
    }

    /// Like [`Self::begin_write`], with statements that configure the transaction, each ending in a semicolon. They run
    /// before it in SQLite, and inside it in PostgreSQL.
    ///
    /// # Errors
    /// As [`Self::begin_write`].
    pub async fn begin_write_with(&self, settings: &str) -> Result<Transaction, sqlx::Error> {
        let table = self.lock_table;
        let begin = match self.dialect() {
            Dialect::Sqlite => format!("{settings} BEGIN IMMEDIATE"),
            Dialect::Postgres => format!("BEGIN; {settings} LOCK TABLE {table} IN EXCLUSIVE MODE"),
        };
        Transaction::begin(self.writer(), &begin).await
    }

    /// Like [`Self::begin_write`], for SQLite only. Each of the `pragmas`, such as `synchronous = FULL`, is sent
    /// only if the last call didn't have it. Nothing else may change those pragmas.
    ///
    /// # Errors
    /// As [`Self::begin_write`].
    pub async fn begin_sqlite_write(
        &self,
        pragmas: Vec<String>,
    ) -> Result<Transaction, sqlx::Error> {
        self.writer_settings.begin(self.writer(), pragmas).await
    }

    /// Begins a read-only transaction on a snapshot of the committed data.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn begin_read(&self) -> Result<Transaction, sqlx::Error> {
        let begin = (self.dialect()).pick("BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ");
        Transaction::begin(&self.readers, begin).await
    }

    /// Empties SQLite's write-ahead log, which retains deleted data. If a long reader such as a backup prevents
    /// that, it returns anyway and finishes in the background.
    pub async fn scrub(&self) {
        if let Source::File(path) = &self.source {
            self.scrubber.scrub(path).await;
        }
    }

    /// Waits for open transactions to end, then closes all connections.
    pub async fn close(&self) {
        self.readers.close().await;
        self.writer.close().await;
    }
}
