//! Lets a site refuse an entry or a proposal that would count something twice. The contract can't tell, because it knows
//! only the hashes of private records.

use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_protocol::intake::Problem;
use folkmoot_store::ReceiptId;
use serde::Deserialize;
use tokio::sync::{Mutex, MutexGuard};

use crate::intake::Intake;
use crate::intake::problems::store_error;

/// Groups share this many locks, so that one slow check holds up few other groups.
const LOCKS: usize = 32;
const PAGE_SIZE: u32 = 500;

#[derive(Default)]
pub(in crate::intake) struct Gate {
    locks: [Mutex<()>; LOCKS],
}

/// Returns the group in which an order records an entry, opens a proposal or pays without a vote. `home` is the signer's own group.
fn target<'a>(home: &'a str, act: &'a ExecuteMsg) -> Option<&'a str> {
    match act {
        ExecuteMsg::RecordEntry(_) | ExecuteMsg::SpendAllowance { .. } => Some(home),
        ExecuteMsg::JointEntry { path, .. } => path.last().map(String::as_str),
        _ if act.proposal().is_some() => Some(home),
        _ => act.upstream_proposal().map(|(joint, _)| joint),
    }
}

impl Intake {
    /// Runs the site's check. Hold the lock until the order is stored, so that the next check sees it.
    pub(super) async fn pass_gate(
        &self,
        home: &str,
        order: &SignedOrder,
        receipt: &ReceiptId,
    ) -> Result<Option<MutexGuard<'_, ()>>, Problem> {
        let Some((site, group)) = self.site.as_ref().zip(target(home, &order.act)) else {
            return Ok(None);
        };
        let sum: usize = group.bytes().map(usize::from).sum();
        let lock = self.gate.locks[sum % LOCKS].lock().await;
        let mut store = self
            .context
            .store
            .read_latest()
            .await
            .map_err(store_error)?;
        let known = store.orders().lookup(receipt).await.map_err(store_error)?;
        let mut waiting = Vec::new();
        let mut after = 0;
        loop {
            let page = store.orders().waiting(after, PAGE_SIZE).await;
            let page = page.map_err(store_error)?;
            let Some(last) = page.last() else { break };
            after = last.mark;
            waiting.extend(page.into_iter().filter_map(|stored| {
                let other = SignedOrder::deserialize(&stored.payload).ok()?;
                (target(&stored.group, &other.act) == Some(group)).then_some(other)
            }));
        }
        store.cancel().await.map_err(store_error)?;
        // The same signed order gets its first receipt again.
        if known.is_none() {
            site.check_order(group, order, &waiting).await?;
        }
        Ok(Some(lock))
    }
}
