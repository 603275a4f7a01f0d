//! Finds the transactions in which somebody else, usually a peer, submitted a member's ballot or order.

use folkmoot_chain::{BlockView, Node, TxResult};
use folkmoot_store::SignedTx;

use super::events::events_of;
use crate::context::Context;

/// The most blocks to search, starting with the latest.
const MAX_BLOCKS: u64 = 100;
/// How many seconds before its arrival here a message can be in a block, given peers' delays and wrong clocks.
const MARGIN: u64 = 60;

/// The event that shows that a message was counted.
pub(crate) struct Wanted {
    pub group: String,
    pub event: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    /// When the message arrived, in Unix seconds.
    pub received_at: u64,
}

impl Wanted {
    pub(crate) fn is_in(&self, tx: &TxResult) -> bool {
        let mut events = events_of(&tx.events, &self.group, self.event);
        tx.code == 0
            && events.any(|event| {
                let mut attributes = self.attributes.iter();
                attributes.all(|(key, value)| event.attribute(key) == Some(value))
            })
    }

    pub(crate) fn find_in(&self, block: &BlockView) -> Option<TxResult> {
        block.txs.iter().find(|tx| self.is_in(tx)).cloned()
    }
}

/// Returns the recent transactions that have any of these events. A node's error ends the search, because a receipt
/// without its transaction is better than one that stays pending.
pub(crate) async fn find_transactions(context: &Context, wanted: &[&Wanted]) -> Vec<TxResult> {
    let (mut found, mut missing) = (Vec::new(), wanted.to_vec());
    let Ok(latest) = context.height().await else {
        return found;
    };
    for height in (latest.saturating_sub(MAX_BLOCKS) + 1..=latest).rev() {
        let Ok(Some(block)) = context.client.block(height).await else {
            break;
        };
        for tx in block.txs {
            let before = missing.len();
            missing.retain(|one| !one.is_in(&tx));
            if missing.len() < before {
                found.push(tx);
            }
        }
        missing.retain(|one| one.received_at <= block.time.saturating_add(MARGIN));
        if missing.is_empty() {
            break;
        }
    }
    found
}

/// Returns the record of an included transaction, for a receipt.
pub(crate) fn signed_tx(tx: &TxResult) -> SignedTx {
    SignedTx {
        hash: tx.hash.to_string(),
        from_height: tx.height.saturating_sub(1),
        timeout_height: tx.height,
        place: 0,
    }
}
