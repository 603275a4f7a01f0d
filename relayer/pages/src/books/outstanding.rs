//! The payments on a treasurer's to-do list. Every page counts that list, so they are cached.

use std::collections::HashSet;

use cosmwasm_std::Coin;
use folkmoot_journal::Movement;
use serde_json::Value;
use sqlx::AssertSqlSafe;
use tokio::sync::Mutex;

use super::{lines, payments};
use crate::database::Database;
use crate::error::Refusal;
use crate::request::RequestContext;

/// Each payment's [key](payments::key) and amount, oldest first.
type Payments = Vec<(String, Coin)>;

/// Returns a group's approved payments that haven't been marked as paid, by this or another process.
///
/// That mark is permanent, so only the payments that were unpaid at the last check are looked up.
pub(super) async fn list(req: &RequestContext, address: &str) -> Result<Payments, Refusal> {
    let Some(group) = req.chain.groups.get(address) else {
        return Ok(Vec::new());
    };
    let cached = (req.site.ledgers.outstanding).get(group, |all| Mutex::new(approved(all)));
    let mut unpaid = cached.lock().await.clone();
    if !unpaid.is_empty() {
        let paid = paid_among(&req.site.db, address, &unpaid).await?;
        unpaid.retain(|(key, _)| !paid.contains(key));
        *cached.lock().await = unpaid.clone();
    }
    Ok(unpaid)
}

fn approved(movements: &[Movement]) -> Payments {
    lines::count_repeats(movements)
        .filter(|(movement, _)| payments::is_payment(movement))
        .map(|(movement, repeat)| (payments::key(movement, repeat), movement.coin.clone()))
        .collect()
}

async fn paid_among(
    db: &Database,
    address: &str,
    payments: &Payments,
) -> Result<HashSet<String>, sqlx::Error> {
    let keys = Value::from_iter(payments.iter().map(|(key, _)| key.as_str()));
    let sql = format!(
        "SELECT payment FROM payments_made WHERE grp = $1 AND payment IN (SELECT value FROM {})",
        db.dialect().json_strings(2)
    );
    let paid: Vec<String> = sqlx::query_scalar(AssertSqlSafe(sql))
        .bind(address)
        .bind(keys.to_string())
        .fetch_all(db.readers())
        .await?;
    Ok(HashSet::from_iter(paid))
}
