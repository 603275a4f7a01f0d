//! Rows of the log and of its snapshots, written many thousands a second. A column is one text with a line for each row, so a
//! cell costs no allocation here, and PostgreSQL no JSON to parse.

use std::fmt::{Display, Write};

use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe};

use crate::database::{Database, DatabaseError, Service, on_conflict, portions, values};

/// What a column holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Type {
    Integer,
    Text,
}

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

    fn names(&self) -> String {
        self.columns.map(|(name, _)| name).join(", ")
    }

    /// For PostgreSQL, with its columns as the parameters behind so many others.
    fn unnesting(&self, others: usize) -> String {
        let arrays: Vec<_> = (others + 1..)
            .zip(self.columns)
            .map(|(nth, (_, kind))| match kind {
                Type::Integer => format!("string_to_array(${nth}, E'\\n', '')::bigint[]"),
                Type::Text => format!("string_to_array(${nth}, E'\\n', '')"),
            })
            .collect();
        let (table, names, conflict) = (self.table, self.names(), &self.conflict);
        format!(
            "INSERT INTO {table} ({names}) SELECT * FROM unnest({}) {conflict}",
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
                    Type::Text => query.bind(cell),
                };
            }
            query
        };
        portions(self.rows).map(statement).collect()
    }
}

/// Statements that write two tables, all or nothing. Making them is work that need not wait for the database.
pub(crate) struct Statements(Vec<Query<'static, Any, AnyArguments>>);

impl Database {
    /// What writes the rows of two tables.
    pub fn prepare<const N: usize, const M: usize>(
        &self,
        first: Bulk<N>,
        second: Bulk<M>,
    ) -> Statements {
        if !self.is_postgres() {
            let mut both = first.statements();
            both.extend(second.statements());
            return Statements(both);
        }
        // the main statement runs first, so that two writers meet at the first table and can't wait for each other
        let both = format!(
            "WITH second AS ({}) {}",
            second.unnesting(N),
            first.unnesting(0)
        );
        let columns = first.lines.into_iter().chain(second.lines);
        Statements(vec![
            columns.fold(sqlx::query(AssertSqlSafe(both)), Query::bind),
        ])
    }

    /// Makes it durable.
    pub async fn commit(
        &self,
        service: Service,
        Statements(mut statements): Statements,
    ) -> Result<(), DatabaseError> {
        // one statement is a transaction by itself, in one round trip
        if statements.len() == 1
            && let Some(only) = statements.pop()
        {
            return Ok(only.execute(self.of(service)).await.map(drop)?);
        }
        let mut writing = self.write(service).await?;
        for statement in statements {
            statement.execute(&mut *writing.db).await?;
        }
        writing.commit().await
    }
}
