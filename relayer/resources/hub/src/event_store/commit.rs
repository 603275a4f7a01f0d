//! Appends to the log in as few round trips as possible, provided that the log still has the expected tip.

use std::time::{Duration, Instant};

use sqlx::error::ErrorKind;
use sqlx::pool::PoolConnection;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe};

use super::entry::Tip;
use crate::database::{
    BulkInsert, Database, DatabaseError, SMALL_INSERT_ROWS, Service, Statement, bind_cell,
};

/// A PostgreSQL condition: the log has an event with position `$1` and hash `$2`, or `$1` is the start of the log.
const HAS_TIP: &str = "($1 = 0 OR EXISTS (SELECT 1 FROM log WHERE position = $1 AND hash = $2))";
/// Takes SQLite's write lock, and violates a NOT NULL constraint unless the log has the expected tip. The parameters
/// are the position twice, then the hash.
const BEGIN_AT_TIP: &str = "BEGIN IMMEDIATE; INSERT INTO log (id) SELECT NULL WHERE NOT (? = 0 OR EXISTS (SELECT 1 FROM log WHERE position = ? AND hash = ?))";
/// How long after a commit its connection is assumed to be alive.
const WARM_DURATION: Duration = Duration::from_millis(50);

/// Statements that append to the log atomically. They are built without waiting for the database.
pub(super) struct PreparedAppend {
    /// The position at which the log must end.
    position: u64,
    /// Empty except for large SQLite batches, because each statement adds a round trip.
    leading: Vec<Statement>,
    /// The statement that commits.
    last: Statement,
}

/// A PostgreSQL connection and the time of its last commit. Reusing it avoids the pool's two pings.
pub(super) struct WarmConnection(PoolConnection<Any>, Instant);

impl PreparedAppend {
    /// Builds the statements that append log rows after a tip and update their snapshots.
    pub fn new<const N: usize, const M: usize>(
        is_postgres: bool,
        Tip { position, hash }: Tip,
        log: BulkInsert<N>,
        snapshots: BulkInsert<M>,
    ) -> Self {
        let at_tip = |text: String, positions| {
            let positions = std::iter::repeat_n(position.cast_signed(), positions);
            positions
                .fold(sqlx::query(AssertSqlSafe(text)), Query::bind)
                .bind(hash)
        };
        let mut leading = Vec::new();
        let last = if is_postgres {
            // The main statement runs first, so two writers conflict on the log and can't deadlock.
            let both = format!(
                "WITH second AS ({}) {}",
                snapshots.postgres_insert(2 + N, HAS_TIP),
                log.postgres_insert(2, HAS_TIP)
            );
            let columns = log
                .into_columns()
                .into_iter()
                .chain(snapshots.into_columns());
            columns.fold(at_tip(both, 1), Query::bind)
        } else if log.row_count() <= SMALL_INSERT_ROWS {
            let (one, other) = (
                log.sqlite_insert(log.row_count()),
                snapshots.sqlite_insert(snapshots.row_count()),
            );
            let all = at_tip(format!("{BEGIN_AT_TIP}; {one}; {other}; COMMIT"), 2);
            log.cells().chain(snapshots.cells()).fold(all, bind_cell)
        } else {
            leading.push(at_tip(BEGIN_AT_TIP.to_owned(), 2));
            leading.extend(log.statements().into_iter().chain(snapshots.statements()));
            sqlx::query("COMMIT")
        };
        Self {
            position,
            leading,
            last,
        }
    }

    /// Commits an append. Fails with a [conflict](DatabaseError::is_conflict) if the log has grown past the expected
    /// tip.
    pub async fn commit(
        self,
        database: &Database,
        warm: Option<WarmConnection>,
    ) -> Result<Option<WarmConnection>, DatabaseError> {
        let Self {
            position,
            leading,
            last,
        } = self;
        let shortened = DatabaseError::Shortened(position);
        if database.is_postgres() {
            let pool = database.pool(Service::Events);
            let mut db = match warm.filter(|WarmConnection(_, used)| used.elapsed() < WARM_DURATION)
            {
                Some(WarmConnection(db, _)) => db,
                None => pool.acquire().await?,
            };
            // A single statement is its own transaction.
            let is_written = last.execute(&mut *db).await?.rows_affected() > 0;
            return is_written
                .then(|| Some(WarmConnection(db, Instant::now())))
                .ok_or(shortened);
        }
        let append = async {
            let mut transaction = database.begin(Service::Events, "").await?;
            for statement in leading {
                statement.execute(transaction.connection()).await?;
            }
            transaction.commit_with(last).await
        };
        match append.await {
            Err(DatabaseError::Sql(sqlx::Error::Database(error)))
                if error.kind() == ErrorKind::NotNullViolation =>
            {
                Err(shortened)
            }
            // Release the connection, because every other SQLite write is waiting for it.
            done => done.map(|()| None),
        }
    }
}
