//! Transactions, and the row operations that run in them.

use serde_json::{Map, Value};
use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, AnyConnection, AssertSqlSafe};
use uuid::Uuid;

use super::bulk::BulkInsert;
use super::error::DatabaseError;
use super::sql::{insert_sizes, on_conflict, sqlite_values};

/// A transaction. Dropping it rolls it back.
pub(crate) struct Transaction {
    inner: folkmoot_database::Transaction,
    is_postgres: bool,
}

impl Transaction {
    pub(super) fn new(inner: folkmoot_database::Transaction, is_postgres: bool) -> Self {
        Self { inner, is_postgres }
    }

    pub fn connection(&mut self) -> &mut AnyConnection {
        self.inner.connection()
    }

    /// Inserts rows, replacing those with the same ids. Each row is an object whose keys are column names, which must
    /// not come from input.
    pub async fn upsert(
        &mut self,
        table: &'static str,
        rows: &[Value],
    ) -> Result<(), DatabaseError> {
        let columns: Vec<_> = columns(rows).collect();
        let (names, conflict) = (columns.join(", "), on_conflict(columns.iter().copied()));
        if self.is_postgres && !rows.is_empty() {
            // Going through JSON converts each value to its column's type.
            let source = format!("json_populate_recordset(NULL::{table}, $1::json)");
            let statement =
                format!("INSERT INTO {table} ({names}) SELECT {names} FROM {source} {conflict}");
            let query = sqlx::query(AssertSqlSafe(statement)).bind(serde_json::to_string(rows)?);
            return Ok(query.execute(self.connection()).await.map(drop)?);
        }
        let mut cells = rows
            .iter()
            .filter_map(Value::as_object)
            .flat_map(Map::values);
        for count in insert_sizes(rows.len()) {
            let statement = sqlite_values(table, &names, columns.len(), count, &conflict);
            let values = cells.by_ref().take(count * columns.len());
            let query = values.fold(sqlx::query(AssertSqlSafe(statement)), bind);
            query.execute(self.connection()).await?;
        }
        Ok(())
    }

    /// Inserts rows in bulk.
    pub async fn insert<const N: usize>(
        &mut self,
        rows: BulkInsert<N>,
    ) -> Result<(), DatabaseError> {
        for statement in rows.into_statements(self.is_postgres) {
            statement.execute(self.connection()).await?;
        }
        Ok(())
    }

    /// Deletes a row of a read model.
    pub async fn delete(&mut self, table: &'static str, id: Uuid) -> Result<(), DatabaseError> {
        let cast = if self.is_postgres { "::uuid" } else { "" };
        sqlx::query(AssertSqlSafe(format!(
            "DELETE FROM {table} WHERE id = $1{cast}"
        )))
        .bind(id.to_string())
        .execute(self.connection())
        .await?;
        Ok(())
    }

    pub async fn commit(self) -> Result<(), DatabaseError> {
        Ok(self.inner.commit().await?)
    }

    /// Commits by running a statement that ends with `COMMIT`.
    pub(crate) async fn commit_with(
        mut self,
        last: Query<'static, Any, AnyArguments>,
    ) -> Result<(), DatabaseError> {
        last.execute(self.connection()).await?;
        self.inner.release();
        Ok(())
    }
}

/// Binds a JSON value. Arrays and objects are stored as JSON text.
fn bind<'q>(query: Query<'q, Any, AnyArguments>, cell: &Value) -> Query<'q, Any, AnyArguments> {
    match cell {
        Value::String(text) => query.bind(text.as_str()),
        _ if cell.is_null() || cell.is_i64() => query.bind(cell.as_i64()),
        _ => query.bind(cell.to_string()),
    }
}

fn columns(rows: &[Value]) -> impl Iterator<Item = &str> {
    rows.first()
        .and_then(Value::as_object)
        .into_iter()
        .flatten()
        .map(|(name, _)| name.as_str())
}
