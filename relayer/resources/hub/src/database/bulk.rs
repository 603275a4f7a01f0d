//! Bulk inserts, for rows that are written thousands of times a second.
//!
//! Each column is one text with a line for each row, so a cell needs no allocation and PostgreSQL has no JSON to parse.

use std::fmt::{Display, Write};

use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe};

use super::sql::{ColumnType, insert_sizes, on_conflict, sqlite_values};

pub(crate) type Statement = Query<'static, Any, AnyArguments>;

/// Rows to insert into one table.
pub(crate) struct BulkInsert<const N: usize> {
    table: &'static str,
    columns: [(&'static str, ColumnType); N],
    /// The `ON CONFLICT` clause, if any.
    conflict: String,
    lines: [String; N],
    rows: usize,
}

impl<const N: usize> BulkInsert<N> {
    /// Creates an insert that fails if a row already exists.
    pub fn new(table: &'static str, columns: [(&'static str, ColumnType); N]) -> Self {
        Self {
            table,
            columns,
            conflict: String::new(),
            lines: std::array::from_fn(|_| String::new()),
            rows: 0,
        }
    }

    /// Creates an insert that replaces rows with the same ids.
    pub fn replacing(table: &'static str, columns: [(&'static str, ColumnType); N]) -> Self {
        Self {
            conflict: on_conflict(columns.map(|(name, _)| name)),
            ..Self::new(table, columns)
        }
    }

    /// Adds a row. Cells must not contain line breaks, which compact JSON never does. An empty cell is NULL.
    pub fn push(&mut self, row: [&dyn Display; N]) {
        let before = if self.rows == 0 { "" } else { "\n" };
        for (column, cell) in self.lines.iter_mut().zip(row) {
            // Writing to a string can't fail.
            let _ = write!(column, "{before}{cell}");
        }
        self.rows += 1;
    }

    /// Returns the statements that insert these rows.
    pub(crate) fn into_statements(self, is_postgres: bool) -> Vec<Statement> {
        if !is_postgres {
            return self.statements();
        }
        let query = sqlx::query(AssertSqlSafe(self.postgres_insert(0, "true")));
        vec![self.lines.into_iter().fold(query, Query::bind)]
    }

    pub fn row_count(&self) -> usize {
        self.rows
    }

    /// Returns the parameters of [`Self::postgres_insert`].
    pub(crate) fn into_columns(self) -> [String; N] {
        self.lines
    }

    fn names(&self) -> String {
        self.columns.map(|(name, _)| name).join(", ")
    }

    /// Returns a PostgreSQL insert that writes only if `condition` holds. Its column parameters follow `others` earlier
    /// ones.
    pub(crate) fn postgres_insert(&self, others: usize, condition: &str) -> String {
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

    /// Returns an SQLite insert for `rows` rows, with a parameter for each cell.
    pub(crate) fn sqlite_insert(&self, rows: usize) -> String {
        sqlite_values(self.table, &self.names(), N, rows, &self.conflict)
    }

    /// Returns all cells in row order.
    pub fn cells(&self) -> impl Iterator<Item = (ColumnType, Option<&str>)> {
        let mut columns = self.lines.each_ref().map(|column| column.split('\n'));
        (0..N).cycle().take(N * self.rows).map(move |nth| {
            let cell = columns[nth].next().filter(|cell| !cell.is_empty());
            (self.columns[nth].1, cell)
        })
    }

    /// Returns the bound inserts for SQLite.
    pub fn statements(&self) -> Vec<Statement> {
        let mut cells = self.cells();
        let statement = |rows| {
            let query = sqlx::query(AssertSqlSafe(self.sqlite_insert(rows)));
            cells.by_ref().take(N * rows).fold(query, bind_cell)
        };
        insert_sizes(self.rows).map(statement).collect()
    }
}

pub(crate) fn bind_cell(query: Statement, (kind, cell): (ColumnType, Option<&str>)) -> Statement {
    match kind {
        ColumnType::Integer => query.bind(cell.and_then(|cell| cell.parse::<i64>().ok())),
        _ => query.bind(cell),
    }
}
