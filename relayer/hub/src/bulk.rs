//! Rows that are written for every event, many thousands a second. A column is one text with a line for each row, so a cell
//! costs no allocation here, and PostgreSQL no JSON to take apart.

use std::fmt::{Display, Write};

use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe};

use crate::database::{Database, DatabaseError, Service, Type, on_conflict, portions, values};
use crate::log::Tip;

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
    pub fn alone(self, is_postgres: bool) -> Vec<Query<'static, Any, AnyArguments>> {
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

    /// For SQLite.
    fn statements(&self) -> Vec<Query<'static, Any, AnyArguments>> {
        let mut cells = self.lines.each_ref().map(|column| column.split('\n'));
        let statement = |rows| {
            let text = values(self.table, &self.names(), N, rows, &self.conflict);
            let mut query = sqlx::query(AssertSqlSafe(text));
            for nth in (0..N).cycle().take(N * rows) {
                let cell = cells[nth].next().filter(|cell| !cell.is_empty());
                query = match self.columns[nth].1 {
                    Type::Integer => query.bind(cell.and_then(|cell| cell.parse::<i64>().ok())),
                    _ => query.bind(cell),
                };
            }
            query
        };
        portions(self.rows).map(statement).collect()
    }
}

/// That the log has an event with the position and the hash of the first two parameters, or that this is its start.
const HAS_TIP: &str = "($1 = 0 OR EXISTS (SELECT 1 FROM log WHERE position = $1 AND hash = $2))";

/// Statements that append to the log, all or nothing. Making them is work that need not wait for the database.
pub(crate) struct Statements {
    behind: Tip,
    inserts: Vec<Query<'static, Any, AnyArguments>>,
}

impl Database {
    /// What writes rows of the log behind a tip, and their snapshots.
    pub fn prepare<const N: usize, const M: usize>(
        &self,
        behind: Tip,
        log: Bulk<N>,
        snapshots: Bulk<M>,
    ) -> Statements {
        if !self.is_postgres() {
            let mut inserts = log.statements();
            inserts.extend(snapshots.statements());
            return Statements { behind, inserts };
        }
        // the main statement runs first, so that two writers meet at the log and can't wait for each other
        let both = format!(
            "WITH second AS ({}) {}",
            snapshots.unnesting(2 + N, HAS_TIP),
            log.unnesting(2, HAS_TIP)
        );
        let columns = log.lines.into_iter().chain(snapshots.lines);
        let inserts = vec![columns.fold(about(&behind, both), Query::bind)];
        Statements { behind, inserts }
    }

    /// Makes them durable. It is a [conflict](DatabaseError::is_conflict) if the log goes on behind their tip.
    pub async fn commit(
        &self,
        Statements {
            behind,
            mut inserts,
        }: Statements,
    ) -> Result<(), DatabaseError> {
        let shortened = DatabaseError::Shortened(behind.position);
        // one statement is a transaction by itself, in one round trip
        if self.is_postgres()
            && let Some(only) = inserts.pop()
        {
            let done = only.execute(self.of(Service::Events)).await?;
            return (done.rows_affected() > 0).then_some(()).ok_or(shortened);
        }
        let mut writing = self.write(Service::Events).await?;
        let tip = about(&behind, format!("SELECT 1 WHERE {HAS_TIP}"));
        tip.fetch_optional(&mut *writing.db)
            .await?
            .ok_or(shortened)?;
        for insert in inserts {
            insert.execute(&mut *writing.db).await?;
        }
        writing.commit().await
    }
}

/// With a tip as its first two parameters.
fn about(tip: &Tip, statement: String) -> Query<'static, Any, AnyArguments> {
    sqlx::query(AssertSqlSafe(statement))
        .bind(tip.position.cast_signed())
        .bind(tip.hash.as_str())
}
