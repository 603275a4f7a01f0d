//! Conversions between SQLite columns and the store's types.

use sqlx::Row;
use sqlx::query_builder::QueryBuilder;
use sqlx::sqlite::{Sqlite, SqliteConnection, SqliteRow};

use crate::{Order, Page, PageRequest, SignedTx, StoreError};

/// Converts a value to SQLite's signed integer type. `what` names the value in the error.
pub(super) fn to_i64(what: &'static str, value: u64) -> Result<i64, StoreError> {
    i64::try_from(value).map_err(|_| StoreError::Value {
        what,
        value: value.to_string(),
        expected: "at most 2^63 - 1",
    })
}

pub(super) fn to_i64_option(
    what: &'static str,
    value: Option<u64>,
) -> Result<Option<i64>, StoreError> {
    value.map(|value| to_i64(what, value)).transpose()
}

fn unsigned(what: &'static str, value: i64) -> Result<u64, StoreError> {
    u64::try_from(value).map_err(|_| StoreError::Value {
        what,
        value: value.to_string(),
        expected: "0 or more",
    })
}

pub(super) fn get_u64(row: &SqliteRow, column: &'static str) -> Result<u64, StoreError> {
    unsigned(column, row.try_get(column)?)
}

pub(super) fn get_u64_option(
    row: &SqliteRow,
    column: &'static str,
) -> Result<Option<u64>, StoreError> {
    let value: Option<i64> = row.try_get(column)?;
    value.map(|value| unsigned(column, value)).transpose()
}

/// Converts the result of a scalar query, which must not be negative.
pub(super) fn scalar_u64(value: i64) -> Result<u64, StoreError> {
    unsigned("count", value)
}

/// Reads a row's signed transaction, if one was recorded.
pub(super) fn signed_tx(row: &SqliteRow) -> Result<Option<SignedTx>, StoreError> {
    let hash: Option<String> = row.try_get("tx_hash")?;
    let from = get_u64_option(row, "tx_from")?;
    let timeout = get_u64_option(row, "tx_timeout")?;
    Ok(match (hash, from, timeout) {
        (Some(hash), Some(from_height), Some(timeout_height)) => Some(SignedTx {
            hash,
            from_height,
            timeout_height,
            place: get_u64(row, "tx_place")?,
        }),
        _ => None,
    })
}

/// Builds the error for a state name that no release has written.
pub(super) fn unknown_state(name: &str) -> StoreError {
    StoreError::Value {
        what: "state",
        value: name.to_owned(),
        expected: "a known state",
    }
}

/// Runs a list query for one page, and converts each row with `read`. It fetches one extra row, to detect whether
/// another page follows.
pub(super) async fn fetch_page<T>(
    db: &mut SqliteConnection,
    mut query: QueryBuilder<Sqlite>,
    page: PageRequest,
    read: fn(&SqliteRow) -> Result<T, StoreError>,
) -> Result<Page<T>, StoreError> {
    let newest = page.order == Order::NewestFirst;
    if let Some(mark) = page.after {
        query
            .push(if newest { " AND id < " } else { " AND id > " })
            .push_bind(mark);
    }
    query
        .push(if newest {
            " ORDER BY id DESC"
        } else {
            " ORDER BY id"
        })
        .push(" LIMIT ")
        .push_bind(i64::from(page.take()) + 1);
    let rows = query.build().fetch_all(db).await?;
    let entries: Result<Vec<_>, StoreError> = rows
        .iter()
        .map(|row| Ok((row.try_get("id")?, read(row)?)))
        .collect();
    Ok(Page::of(entries?, page.take()))
}
