//! Rows that are written for every event, many thousands a second. A column is one text with a line for each row, so a cell
//! costs no allocation here, and PostgreSQL no JSON to take apart.

use std::fmt::{Display, Write};
use std::time::{Duration, Instant};

use sqlx::any::AnyArguments;
use sqlx::error::ErrorKind;
use sqlx::pool::PoolConnection;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe};

use crate::database::{Database, DatabaseError, FEW, Service, Type, on_conflict, portions, values};
use crate::log::Tip;

type Statement = Query<'static, Any, AnyArguments>;

/// Rows of one table.
pub(crate) struct Bulk<const N: usize> {
    table: &'static str,
    columns: [(&'static str, Type); N],
    /// What it does about rows with the same ids.
    conflict: String,
    lines: [String; N],
    rows: usize,
}

impl<const N: usize> Bulk<N> {
    /// Rows that must be new.
    pub fn new(table: &'static str, columns: [(&'static str, Type); N]) -> Self {
        Self {
            table,
            columns,
            conflict: String::new(),
            lines: std::array::from_fn(|_| String::new()),
            rows: 0,
        }
    }

    /// Rows in place of those with the same ids.
    pub fn replacing(table: &'static str, columns: [(&'static str, Type); N]) -> Self {
        Self {
            conflict: on_conflict(columns.map(|(name, _)| name)),
            ..Self::new(table, columns)
        }
    }

    /// No cell may have a line break, as JSON has none. An empty one is NULL.
    pub fn push(&mut self, row: [&dyn Display; N]) {
        let before = if self.rows == 0 { "" } else { "\n" };
        for (column, cell) in self.lines.iter_mut().zip(row) {
            // a string takes all that is written to it
            let _ = write!(column, "{before}{cell}");
        }
        self.rows += 1;
    }

    /// What writes them, and nothing else.
    pub fn alone(self, is_postgres: bool) -> Vec<Statement> {
        if !is_postgres {
            return self.statements();
        }
        let query = sqlx::query(AssertSqlSafe(self.unnesting(0, "true")));
        vec![self.lines.into_iter().fold(query, Query::bind)]
    }

    fn names(&self) -> String {
        self.columns.map(|(name, _)| name).join(", ")
    }

    /// For PostgreSQL, with its columns as the parameters behind so many others. It writes nothing unless a condition holds.
    fn unnesting(&self, others: usize, condition: &str) -> String {
        let arrays: Vec<_> = (others + 1..)
            .zip(self.columns)
            .map(|(nth, (_, kind))| {
                format!("string_to_array(${nth}, E'\\n', '')::{}[]", kind.name())
            })
            .collect();
        let (table, names, conflict) = (self.table, self.names(), &self.conflict);
        format!(
            "INSERT INTO {table} ({names}) SELECT * FROM unnest({}) WHERE {condition} {conflict}",
            arrays.join(", ")
        )
    }

    /// For SQLite, with a parameter for each cell of so many rows.
    fn inserting(&self, rows: usize) -> String {
        values(self.table, &self.names(), N, rows, &self.conflict)
    }

    /// Row by row.
    fn cells(&self) -> impl Iterator<Item = (Type, Option<&str>)> {
        let mut columns = self.lines.each_ref().map(|column| column.split('\n'));
        (0..N).cycle().take(N * self.rows).map(move |nth| {
            let cell = columns[nth].next().filter(|cell| !cell.is_empty());
            (self.columns[nth].1, cell)
        })
    }

    /// For SQLite.
    fn statements(&self) -> Vec<Statement> {
        let mut cells = self.cells();
        let statement = |rows| {
            let query = sqlx::query(AssertSqlSafe(self.inserting(rows)));
            cells.by_ref().take(N * rows).fold(query, bind)
        };
        portions(self.rows).map(statement).collect()
    }
}

fn bind(query: Statement, (kind, cell): (Type, Option<&str>)) -> Statement {
    match kind {
        Type::Integer => query.bind(cell.and_then(|cell| cell.parse::<i64>().ok())),
        _ => query.bind(cell),
    }
}

/// In PostgreSQL: that the log has an event with the position and the hash of the first two parameters, or that this is its
/// start.
const HAS_TIP: &str = "($1 = 0 OR EXISTS (SELECT 1 FROM log WHERE position = $1 AND hash = $2))";
/// In SQLite: takes the write lock, and fails by a row of NULLs unless the log has a tip. It takes the position twice.
const OPENING: &str = "BEGIN IMMEDIATE; INSERT INTO log (id) SELECT NULL WHERE NOT (? = 0 OR EXISTS (SELECT 1 FROM log WHERE position = ? AND hash = ?))";
/// How long after a commit its connection is taken to be alive.
const WARM_FOR: Duration = Duration::from_millis(50);

/// Statements that append to the log, all or nothing. Making them is work that need not wait for the database.
pub(crate) struct Statements {
    /// The position that the log must end at.
    behind: u64,
    /// Only where SQLite gets many rows: each is a round trip that members wait for.
    leading: Vec<Statement>,
    /// It commits.
    last: Statement,
}

/// A connection to PostgreSQL, and when it committed. Using it for the next commit spares the pool's two pings.
pub(crate) struct Warm(PoolConnection<Any>, Instant);

impl Database {
    /// What writes rows of the log behind a tip, and their snapshots.
    pub fn prepare<const N: usize, const M: usize>(
        &self,
        Tip { position, hash }: Tip,
        log: Bulk<N>,
        snapshots: Bulk<M>,
    ) -> Statements {
        let at_tip = |text: String, positions| {
            let positions = std::iter::repeat_n(position.cast_signed(), positions);
            positions
                .fold(sqlx::query(AssertSqlSafe(text)), Query::bind)
                .bind(hash)
        };
        let mut leading = Vec::new();
        let last = if self.is_postgres() {
            // the main statement runs first, so that two writers meet at the log and can't wait for each other
            let both = format!(
                "WITH second AS ({}) {}",
                snapshots.unnesting(2 + N, HAS_TIP),
                log.unnesting(2, HAS_TIP)
            );
            let columns = log.lines.into_iter().chain(snapshots.lines);
            columns.fold(at_tip(both, 1), Query::bind)
        } else if log.rows <= FEW {
            let (one, other) = (log.inserting(log.rows), snapshots.inserting(snapshots.rows));
            let all = at_tip(format!("{OPENING}; {one}; {other}; COMMIT"), 2);
            log.cells().chain(snapshots.cells()).fold(all, bind)
        } else {
            leading.push(at_tip(OPENING.to_owned(), 2));
            leading.extend(log.statements().into_iter().chain(snapshots.statements()));
            sqlx::query("COMMIT")
        };
        Statements {
            behind: position,
            leading,
            last,
        }
    }

    /// Makes them durable. It is a [conflict](DatabaseError::is_conflict) if the log goes on behind their tip.
    pub async fn commit(
        &self,
        Statements {
            behind,
            leading,
            last,
        }: Statements,
        warm: Option<Warm>,
    ) -> Result<Option<Warm>, DatabaseError> {
        let shortened = DatabaseError::Shortened(behind);
        if self.is_postgres() {
            let pool = self.of(Service::Events);
            let mut db = match warm.filter(|Warm(_, used)| used.elapsed() < WARM_FOR) {
                Some(Warm(db, _)) => db,
                None => pool.acquire().await?,
            };
            // one statement is a transaction by itself
            let is_written = last.execute(&mut *db).await?.rows_affected() > 0;
            return is_written
                .then(|| Some(Warm(db, Instant::now())))
                .ok_or(shortened);
        }
        let writing = async {
            let mut writing = self.unbegun(Service::Events).await?;
            for statement in leading {
                statement.execute(&mut *writing.db).await?;
            }
            writing.commit_by(last).await
        };
        match writing.await {
            Err(DatabaseError::Sql(sqlx::Error::Database(error)))
                if error.kind() == ErrorKind::NotNullViolation =>
            {
                Err(shortened)
            }
            // the connection is not kept: all else that writes is waiting for it
            done => done.map(|()| None),
        }
    }
}
