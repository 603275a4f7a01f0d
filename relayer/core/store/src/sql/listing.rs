//! Builds a filtered query, and fetches one page of its rows.

use sqlx::any::{AnyArguments, AnyRow};
use sqlx::{Any, AnyConnection, Arguments, AssertSqlSafe, Encode, Row, Type};

use crate::{Order, Page, PageRequest, StoreError};

/// A query for the rows of a table, ordered by `id`.
pub(super) struct Listing {
    sql: String,
    arguments: AnyArguments,
}

impl Listing {
    pub(super) fn of(table: &'static str) -> Self {
        Self {
            sql: format!("SELECT * FROM {table} WHERE 1 = 1"),
            arguments: AnyArguments::default(),
        }
    }

    /// Adds a condition such as `state =`, if there is a value to compare with.
    pub(super) fn and<'v>(
        mut self,
        condition: &'static str,
        value: Option<impl Encode<'v, Any> + Type<Any>>,
    ) -> Result<Self, StoreError> {
        if let Some(value) = value {
            Arguments::add(&mut self.arguments, value).map_err(sqlx::Error::Encode)?;
            self.sql += &format!(" AND {condition} ${}", self.arguments.len());
        }
        Ok(self)
    }

    /// Fetches a page, and converts each row with `read`.
    pub(super) async fn page<T>(
        self,
        db: &mut AnyConnection,
        page: PageRequest,
        read: fn(&AnyRow) -> Result<T, StoreError>,
    ) -> Result<Page<T>, StoreError> {
        let (after, direction) = match page.order {
            Order::OldestFirst => ("id >", "ASC"),
            Order::NewestFirst => ("id <", "DESC"),
        };
        let Self { sql, arguments } = self.and(after, page.after)?;
        // One extra row shows whether another page follows.
        let sql = format!("{sql} ORDER BY id {direction} LIMIT {}", page.take() + 1);
        let rows = sqlx::query_with(AssertSqlSafe(sql), arguments)
            .fetch_all(db)
            .await?;
        let entries: Result<Vec<_>, StoreError> = rows
            .iter()
            .map(|row| Ok((row.try_get("id")?, read(row)?)))
            .collect();
        Ok(Page::of(entries?, page.take()))
    }
}
