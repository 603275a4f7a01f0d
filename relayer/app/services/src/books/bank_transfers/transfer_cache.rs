//! Keeps each payer's transfers in memory, so that a page doesn't read those of every earlier payment.

use std::collections::HashSet;
use std::sync::Arc;

use folkmoot_journal::{Group, MovementCache};
use tokio::sync::Mutex;

use super::transfers::{self, Transfer, Transfers};
use crate::base::context::Context;
use crate::books::history::amounts::units;
use crate::books::history::dated::spanning;
use crate::books::history::key::key;
use crate::books::history::movements::all_payments;

type Cache = MovementCache<Mutex<Option<Arc<Transfers>>>>;

/// Reads the rows again only after this or another process has changed one, or the books have changed.
pub(crate) async fn transfers_of(cx: Context<'_>, payer: &Group) -> sqlx::Result<Arc<Transfers>> {
    let cache = cx.caches.get::<Cache>().get(payer, |_| Mutex::default());
    let mut cached = cache.lock().await;
    let known_revision = cached.as_ref().map_or(0, |known| known.revision);
    let revision = transfers::latest_revision(cx.db, payer.address(), known_revision).await?;
    if let Some(known) = cached.as_ref().filter(|known| known.revision == revision) {
        return Ok(Arc::clone(known));
    }
    let rows = transfers::changed(cx.db.readers(), payer.address(), 0, i64::MAX).await?;
    if rows
        .iter()
        .any(|row| row.kind == transfers::TransferKind::Void)
    {
        Box::pin(transfers::report_unreadable(cx.db, payer.address())).await?;
    }
    Ok(Arc::clone(
        cached.insert(Arc::new(indexed(payer, revision, rows))),
    ))
}

/// Returns the rows as they were last read, unless the books have changed since.
pub(crate) fn cached_transfers(cx: Context<'_>, payer: &Group) -> Option<Arc<Transfers>> {
    let cache = cx.caches.get::<Cache>().get(payer, |_| Mutex::default());
    cache.try_lock().ok()?.clone()
}

fn indexed(payer: &Group, revision: i64, rows: Vec<Transfer>) -> Transfers {
    let mut all = Transfers {
        revision,
        ..Transfers::default()
    };
    for row in rows {
        all.by_key.entry(row.key.clone()).or_default().push(row);
    }
    let mut unmatched: HashSet<String> = all.by_key.keys().cloned().collect();
    for (payment, position) in all_payments(payer) {
        let key = key(payment, position);
        let amount = units(&payment.coin);
        let is_paid =
            matches!(all.rows(&key), [row] if row.receiver.is_empty() && row.moved() == amount);
        if !is_paid || payer.history.is_cancelled(&key) {
            all.unfinished.push(position);
        } else {
            let times = spanning(payment.at, all.rows(&key).iter().map(|row| row.at));
            all.finished.push((position, times, amount));
        }
        unmatched.remove(&key);
    }
    all.unmatched = unmatched.into_iter().collect();
    all.unmatched.sort();
    all
}
