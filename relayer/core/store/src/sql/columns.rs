//! Conversions between columns and the store's types.

use sqlx::Row;
use sqlx::any::AnyRow;

use crate::{SignedTx, StoreError};

/// Converts a value to the databases' signed integer type. `what` names the value in the error.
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

pub(super) fn get_u64(row: &AnyRow, column: &'static str) -> Result<u64, StoreError> {
    unsigned(column, row.try_get(column)?)
}

/// Reads a counter, which saturates instead of failing.
pub(super) fn get_u32(row: &AnyRow, column: &'static str) -> Result<u32, StoreError> {
    Ok(get_u64(row, column)?.try_into().unwrap_or(u32::MAX))
}

pub(super) fn get_u64_option(
    row: &AnyRow,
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
pub(super) fn signed_tx(row: &AnyRow) -> Result<Option<SignedTx>, StoreError> {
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

/// Replaces NUL characters, which PostgreSQL can't store. Any contract can put them in an error.
pub(super) fn printable(text: &str) -> String {
    text.replace('\0', "\u{fffd}")
}
