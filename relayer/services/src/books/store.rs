//! The queries for payments that have been made, receipts and bank statements.

use std::collections::{HashMap, HashSet};

use folkmoot_database::internal::from_row;
use folkmoot_rules::SeatId;
use serde_json::Value;
use sqlx::{AnyConnection, AssertSqlSafe};

use crate::database::Database;
use crate::register::Reference;

/// A treasurer's mark that a payment has been made.
pub(super) struct Made {
    /// The payment's key.
    pub(super) payment: String,
    /// The bank's reference for the transfer.
    pub(super) reference: String,
    pub(super) at: u64,
}

from_row!(Made { payment, reference, at as i64 });

/// Returns a group's marks, by the payment's key.
pub(super) async fn made(db: &Database, group: &str) -> sqlx::Result<HashMap<String, Made>> {
    let query = sqlx::query_as("SELECT payment, reference, at FROM payments_made WHERE grp = $1");
    let marks: Vec<Made> = query.bind(group).fetch_all(db.readers()).await?;
    Ok(marks
        .into_iter()
        .map(|mark| (mark.payment.clone(), mark))
        .collect())
}

/// Returns those of the keys whose payments have been marked.
pub(super) async fn made_among(
    db: &Database,
    group: &str,
    keys: Vec<&str>,
) -> sqlx::Result<HashSet<String>> {
    if keys.is_empty() {
        return Ok(HashSet::new());
    }
    let sql = format!(
        "SELECT payment FROM payments_made WHERE grp = $1 AND payment IN (SELECT value FROM {})",
        db.dialect().json_strings(2)
    );
    let made: Vec<String> = sqlx::query_scalar(AssertSqlSafe(sql))
        .bind(group)
        .bind(Value::from(keys).to_string())
        .fetch_all(db.readers())
        .await?;
    Ok(HashSet::from_iter(made))
}

/// `seat` is the treasurer's, in the group that has the bank account. An earlier mark is kept.
pub(super) async fn mark(db: &Database, group: &str, seat: SeatId, made: Made) -> sqlx::Result<()> {
    sqlx::query("INSERT INTO payments_made (grp, payment, reference, seat, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING")
        .bind(group)
        .bind(made.payment)
        .bind(made.reference)
        .bind(i64::from(seat.0))
        .bind(made.at.cast_signed())
        .execute(db.writer())
        .await
        .map(drop)
}

/// Returns the size of a group's signed receipts, in bytes of base64.
pub(super) async fn size_of_receipts(db: &Database, group: &str) -> sqlx::Result<i64> {
    let query = sqlx::query_scalar(
        "SELECT CAST(coalesce(sum(length(body)), 0) AS BIGINT) FROM private_texts WHERE grp = $1 AND kind = 'file' AND hidden = 0",
    );
    query.bind(group).fetch_one(db.readers()).await
}

/// Returns a receipt in base64. Until it is signed, only the `wallet` that uploaded it gets it.
pub(super) async fn receipt(
    db: &Database,
    group: &str,
    hash: &str,
    wallet: &str,
) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar(
        "SELECT body FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = 'file' AND (hidden = 0 OR author = $3)",
    );
    query
        .bind(group)
        .bind(hash)
        .bind(wallet)
        .fetch_optional(db.readers())
        .await
}

/// Returns the group and the JSON of each record since a Unix time that contains an address.
pub(super) async fn records_naming(
    db: &mut AnyConnection,
    address: &str,
    since: i64,
) -> sqlx::Result<Vec<(String, String)>> {
    let query = sqlx::query_as(
        "SELECT grp, body FROM private_texts WHERE kind = 'record' AND at >= $1 AND body LIKE $2",
    );
    query
        .bind(since)
        .bind(format!("%{address}%"))
        .fetch_all(db)
        .await
}

/// Returns the hashes of the requests to pay one of a group's own members.
pub(super) async fn requests_for(
    db: &Database,
    group: &str,
    seat: SeatId,
) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT hash FROM private_texts WHERE grp = $1 AND kind = 'record' AND body LIKE $2",
    );
    query
        .bind(group)
        .bind(format!("%\"payee\":{{\"member\":{seat}}}%"))
        .fetch_all(db.readers())
        .await
}

pub(super) async fn delete_name(
    db: &mut AnyConnection,
    group: &str,
    name: Reference,
) -> sqlx::Result<()> {
    let query =
        sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = 'record'");
    query
        .bind(group)
        .bind(name.hex())
        .execute(db)
        .await
        .map(drop)
}

/// Returns the rows of the last statement, as JSON.
pub(super) async fn statement(db: &Database, group: &str) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar("SELECT lines FROM bank_statements WHERE grp = $1");
    query.bind(group).fetch_optional(db.readers()).await
}

pub(super) async fn replace_statement(
    db: &Database,
    group: &str,
    rows: String,
) -> sqlx::Result<()> {
    let query = sqlx::query(
        "INSERT INTO bank_statements (grp, lines) VALUES ($1, $2) ON CONFLICT (grp) DO UPDATE SET lines = $2",
    );
    query
        .bind(group)
        .bind(rows)
        .execute(db.writer())
        .await
        .map(drop)
}
