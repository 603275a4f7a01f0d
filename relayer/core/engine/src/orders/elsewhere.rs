//! Finds the transaction in which a peer or a member submitted an order.

use folkmoot_chain::{Node, TxResult};
use folkmoot_store::SignedOrder as StoredOrder;

use crate::context::Context;
use crate::jobs::{Wanted, find_transactions};

/// The most search results to check. Other members' orders can have the same number.
const MAX_CANDIDATES: usize = 10;

pub(super) fn carried_event(order: &StoredOrder, number: u64) -> Wanted {
    Wanted {
        group: order.group.clone(),
        event: "order_carried",
        attributes: vec![
            ("seat", order.seat.to_string()),
            ("number", number.to_string()),
        ],
        received_at: order.received_at,
    }
}

/// Searches the latest blocks, and then the node's index if it has one.
pub(super) async fn carried_elsewhere(
    context: &Context,
    order: &StoredOrder,
    number: u64,
) -> Option<TxResult> {
    let wanted = carried_event(order, number);
    if let Some(found) = find_transactions(context, &[&wanted]).await.pop() {
        return Some(found);
    }
    let (client, number) = (&context.client, number.to_string());
    let blocks = 1..=context.height().await.ok()?;
    let heights = client.heights_with("wasm-order_carried.number", &number, &blocks);
    for height in heights.await.ok()??.into_iter().rev().take(MAX_CANDIDATES) {
        let block = client.block(height).await.ok()??;
        if let Some(found) = wanted.find_in(&block) {
            return Some(found);
        }
    }
    None
}
