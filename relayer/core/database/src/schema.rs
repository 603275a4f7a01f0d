//! The tables of one component, and their migrations.

use sqlx::Connection;
use sqlx::migrate::Migrator;

use crate::source::Source;

/// Describes one component's tables to [`Database::open`](crate::Database::open).
pub struct Schema {
    /// The migrations for SQLite.
    pub sqlite: Migrator,
    /// The migrations for PostgreSQL. Components share that database, so each needs its own table of applied migrations.
    pub postgres: Migrator,
    /// The statements that configure each SQLite connection.
    pub pragmas: &'static str,
    /// The table that a write transaction locks in PostgreSQL, so that writers take turns as they do in SQLite.
    pub lock_table: &'static str,
}

impl Schema {
    /// Records the applied PostgreSQL migrations in this table, instead of `_sqlx_migrations`.
    #[must_use]
    pub fn with_migrations_table(mut self, name: &'static str) -> Self {
        self.postgres.dangerous_set_table_name(name);
        self
    }

    /// Migrates the tables up or down to a version, by default the latest.
    ///
    /// # Errors
    /// The database is unreachable, or has migrations that this release doesn't know.
    pub async fn migrate(&self, source: &Source, version: Option<i64>) -> Result<(), sqlx::Error> {
        source.check_pooling().await?;
        let dialect = source.dialect();
        // A pool would hide why a connection failed, and report a timeout instead.
        let mut connection = source.connect(dialect.pick(self.pragmas, "")).await?;
        let migrator = dialect.pick(&self.sqlite, &self.postgres);
        if let Some(version) = version {
            let pool = source.pool(1, "")?;
            migrator.undo(&pool, version).await?;
            pool.close().await;
        }
        migrator.run_direct(version, &mut connection, false).await?;
        connection.close().await
    }
}
