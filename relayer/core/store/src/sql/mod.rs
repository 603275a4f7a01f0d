//! The store in SQLite or PostgreSQL.

mod ballot;
mod columns;
mod cursor;
mod disk;
mod group;
mod job;
mod link;
mod listing;
mod order;
mod payment;
mod skip;
mod webhook;

use std::path::Path;

use async_trait::async_trait;
use folkmoot_database::internal::migrations;
use folkmoot_database::{AdvisoryLock, Database, Schema, Source, Transaction};

pub use self::link::{LinkRecord, LinkStore};
pub use self::webhook::{WebhookEvent, WebhookRecord, WebhookStore};
use crate::{
    BallotRepository, CursorRepository, GroupRepository, JobRepository, OrderRepository,
    PaymentRepository, Repository, SkipRepository, Store, StoreError,
};

/// `FULL`, because a receipt promises that the ballot survives a power failure. Without `temp_store`, a statement that
/// writes many rows would keep its undo log in a temporary file. A new file gets small pages, because each step of a job
/// changes a few bytes in several indexes, and SQLite writes whole pages.
const PRAGMAS: &str = "PRAGMA page_size = 1024; PRAGMA busy_timeout = 10000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; \
                       PRAGMA temp_store = MEMORY; PRAGMA wal_autocheckpoint = 32";
/// The table that stands for the whole store in PostgreSQL's locks.
const LOCK_TABLE: &str = "chain";

/// Returns the store's tables and migrations.
pub fn schema() -> Schema {
    Schema {
        sqlite: migrations!(
            "migrations/sqlite",
            [
                "0001_start.sql",
                "0002_paid_failures.sql",
                "0003_upkeep.sql",
                "0004_payments.sql",
                "0005_last_hash.sql",
                "0006_orders.sql",
                "0007_skipped_duties.sql",
                "0008_groups.sql",
                "0009_shared_transactions.sql",
                "0010_group_seats.sql",
                "0011_links.sql",
                "0012_partner_releases.sql",
                "0013_outcomes.sql",
                "0014_missed_state.sql",
                "0015_webhooks.sql"
            ]
        ),
        postgres: migrations!(
            "migrations/postgres",
            [
                "0001_relayer.sql",
                "0002_group_seats.sql",
                "0003_links.sql",
                "0004_partner_releases.sql",
                "0005_outcomes.sql",
                "0006_missed_state.sql",
                "0007_webhooks.sql"
            ]
        ),
        pragmas: PRAGMAS,
        lock_table: LOCK_TABLE,
    }
    .with_migrations_table("relayer_migrations")
}

/// A [`Store`] in SQLite or PostgreSQL. Clones share their connections.
#[derive(Debug, Clone)]
pub struct SqlStore {
    database: Database,
}

impl SqlStore {
    /// Opens or creates the database, and runs any pending migrations.
    ///
    /// # Errors
    /// Fails if the database can't be opened, or isn't a relayer's.
    pub async fn connect(source: Source) -> Result<Self, StoreError> {
        let path = source.name().to_owned();
        match Database::open(source, &schema()).await {
            Ok(database) => Ok(Self { database }),
            Err(sqlx::Error::Migrate(source)) => Err(StoreError::Migrate {
                path,
                source: *source,
            }),
            Err(source) => Err(StoreError::Open { path, source }),
        }
    }

    /// Like [`Self::connect`], for an SQLite file.
    ///
    /// # Errors
    /// As [`Self::connect`].
    pub async fn open(path: &Path) -> Result<Self, StoreError> {
        Self::connect(Source::File(path.to_owned())).await
    }

    /// Like [`Self::connect`], but returns `None` instead of creating a file.
    ///
    /// # Errors
    /// As [`Self::connect`].
    pub async fn existing(source: Source) -> Result<Option<Self>, StoreError> {
        match &source {
            Source::File(path) if !path.exists() => Ok(None),
            _ => Self::connect(source).await.map(Some),
        }
    }

    /// Creates an in-memory store for demos and tests. Its data is lost when the last clone is dropped.
    ///
    /// # Errors
    /// Fails if SQLite can't allocate the database.
    pub async fn in_memory() -> Result<Self, StoreError> {
        Self::connect(Source::Memory).await
    }

    /// Returns the id of the chain that the database is bound to, or `None` before its first use.
    pub async fn chain_id(&self) -> Result<Option<String>, StoreError> {
        let found = sqlx::query_scalar("SELECT chain_id FROM chain WHERE id = 1");
        Ok(found.fetch_optional(self.database.readers()).await?)
    }

    /// Returns the lock that decides which of several processes runs the jobs. Only PostgreSQL can be shared, so other
    /// databases have none.
    pub fn leader_lock(&self) -> Option<AdvisoryLock> {
        let source = self.database.source();
        matches!(source, Source::Postgres(_)).then(|| AdvisoryLock::new(source.clone(), LOCK_TABLE))
    }

    /// Returns the tables of links with other sites.
    pub fn links(&self) -> LinkStore {
        let store = self.clone();
        LinkStore { store }
    }

    /// Returns the tables of webhooks.
    pub fn webhooks(&self) -> WebhookStore {
        let store = self.clone();
        WebhookStore { store }
    }

    /// Waits for open transactions to end, then closes the database.
    pub async fn close(&self) {
        self.database.close().await;
    }

    /// Takes the durability settings for SQLite and for PostgreSQL.
    async fn begin_writing(&self, sqlite: &str, postgres: &str) -> Result<Transaction, StoreError> {
        if matches!(self.database.source(), Source::Postgres(_)) {
            return Ok(self.database.begin_write_with(postgres).await?);
        }
        let pages = disk::checkpoint_pages(self.database.source());
        let pragmas = vec![
            format!("synchronous = {sqlite}"),
            format!("wal_autocheckpoint = {pages}"),
        ];
        Ok(self.database.begin_sqlite_write(pragmas).await?)
    }

    /// Begins a transaction that survives a power failure.
    async fn begin_synced(&self) -> Result<Transaction, StoreError> {
        self.begin_writing("FULL", "").await
    }

    fn repository(&self, transaction: Transaction) -> Box<dyn Repository> {
        Box::new(SqlRepository {
            store: self.clone(),
            transaction,
            has_begun: true,
        })
    }
}

#[async_trait]
impl Store for SqlStore {
    async fn begin(&self) -> Result<Box<dyn Repository>, StoreError> {
        Ok(self.repository(self.begin_synced().await?))
    }

    async fn begin_light(&self) -> Result<Box<dyn Repository>, StoreError> {
        let begun = self.begin_writing("NORMAL", "SET LOCAL synchronous_commit = off;");
        Ok(self.repository(begun.await?))
    }

    async fn read(&self) -> Result<Box<dyn Repository>, StoreError> {
        Ok(self.repository(self.database.begin_read().await?))
    }

    async fn read_latest(&self) -> Result<Box<dyn Repository>, StoreError> {
        Ok(Box::new(SqlRepository {
            store: self.clone(),
            transaction: Transaction::begin(self.database.readers(), "").await?,
            has_begun: false,
        }))
    }

    async fn bind(&self, chain_id: &str) -> Result<(), StoreError> {
        sqlx::query("INSERT INTO chain (id, chain_id) VALUES (1, $1) ON CONFLICT DO NOTHING")
            .bind(chain_id)
            .execute(self.database.writer())
            .await?;
        match self.chain_id().await? {
            Some(stored) if stored != chain_id => Err(StoreError::OtherChain {
                stored,
                asked: chain_id.to_owned(),
            }),
            _ => Ok(()),
        }
    }

    fn check_room(&self) -> Result<(), StoreError> {
        disk::check_room(self.database.source())
    }

    async fn probe(&self) -> Result<(), StoreError> {
        // In SQLite this is about as much as storing a ballot writes.
        let filler = (self.database.dialect()).pick("randomblob(32768)", "''::bytea");
        let written = sqlx::query(sqlx::AssertSqlSafe(format!(
            "INSERT INTO probe (id, filler) VALUES (1, {filler}) ON CONFLICT (id) DO UPDATE SET filler = excluded.filler"
        )));
        if let Err(error) = written.execute(self.database.writer()).await {
            disk::checkpoint(&self.database).await;
            return Err(error.into());
        }
        self.check_room()
    }
}

struct SqlRepository {
    store: SqlStore,
    transaction: Transaction,
    /// False if `transaction` only holds a connection for single queries.
    has_begun: bool,
}

#[async_trait]
impl Repository for SqlRepository {
    fn cursor(&mut self) -> Box<dyn CursorRepository + '_> {
        let db = self.transaction.connection();
        Box::new(cursor::Cursors { db })
    }

    fn jobs(&mut self) -> Box<dyn JobRepository + '_> {
        let db = self.transaction.connection();
        Box::new(job::Jobs { db })
    }

    fn skips(&mut self) -> Box<dyn SkipRepository + '_> {
        let db = self.transaction.connection();
        Box::new(skip::Skips { db })
    }

    fn ballots(&mut self) -> Box<dyn BallotRepository + '_> {
        let dialect = self.store.database.dialect();
        let db = self.transaction.connection();
        Box::new(ballot::Ballots { db, dialect })
    }

    fn payments(&mut self) -> Box<dyn PaymentRepository + '_> {
        let db = self.transaction.connection();
        Box::new(payment::Payments { db })
    }

    fn orders(&mut self) -> Box<dyn OrderRepository + '_> {
        let db = self.transaction.connection();
        Box::new(order::Orders { db })
    }

    fn groups(&mut self) -> Box<dyn GroupRepository + '_> {
        let db = self.transaction.connection();
        Box::new(group::Groups { db })
    }

    async fn save(self: Box<Self>) -> Result<(), StoreError> {
        if !self.has_begun {
            return self.cancel().await;
        }
        let committed = self.transaction.commit().await;
        if committed.is_err() {
            disk::checkpoint(&self.store.database).await;
        }
        Ok(committed?)
    }

    async fn cancel(self: Box<Self>) -> Result<(), StoreError> {
        if !self.has_begun {
            self.transaction.release();
            return Ok(());
        }
        Ok(self.transaction.roll_back().await?)
    }
}

#[cfg(test)]
mod tests;
