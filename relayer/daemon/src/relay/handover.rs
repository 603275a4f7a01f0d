//! Gives other relayers what still waits here: they may have been away, busy or behind when it was handed in.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::time::Duration;

use folkmoot_store::{BallotFilter, BallotState, MAX_PAGE, PageRequest, ReceiptId, StoreError};
use futures::future::join_all;
use reqwest::StatusCode;
use serde_json::Value;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::porter;
use crate::duty::Context;
use crate::peers::{ballots_path, orders_path};

/// From one look to the next.
const PAUSE: Duration = Duration::from_secs(10);

/// A ballot or an order that waits.
struct Waiting {
    receipt: ReceiptId,
    /// Where a relayer takes it.
    path: String,
    payload: Value,
}

/// Looks again and again until it is told to stop.
pub(super) async fn watch(context: Context, stop: CancellationToken) -> Result<(), Infallible> {
    let peers = context.peers.others().iter();
    let supplying = join_all(peers.map(|peer| supply(&context, peer)));
    stop.run_until_cancelled(supplying).await;
    // without other relayers that is over at once, and a task that ends takes all others along
    stop.cancelled().await;
    Ok(())
}

async fn supply(context: &Context, peer: &str) {
    let mut taken = BTreeSet::new();
    loop {
        context.clock.sleep(PAUSE).await;
        match waiting(context).await {
            Ok(waiting) => taken = give(context, peer, waiting, &taken).await,
            Err(error) => debug!(%error, "what waits is handed over later"),
        }
    }
}

/// Gives a relayer what it has not taken before. Says what it has now, of all that waits.
async fn give(
    context: &Context,
    peer: &str,
    waiting: Vec<Waiting>,
    taken: &BTreeSet<ReceiptId>,
) -> BTreeSet<ReceiptId> {
    let (mut there, new): (Vec<_>, Vec<_>) = waiting
        .into_iter()
        .partition(|one| taken.contains(&one.receipt));
    for one in new {
        let body = one.payload.to_string().into();
        match context.peers.give_late(peer, &one.path, body).await {
            Ok(()) => there.push(one),
            Err(error) => {
                debug!(peer, receipt = %one.receipt, %error, "to be handed over later");
                if matches!(error.status(), None | Some(StatusCode::TOO_MANY_REQUESTS)) {
                    break;
                }
            }
        }
    }
    there.into_iter().map(|one| one.receipt).collect()
}

async fn waiting(context: &Context) -> Result<Vec<Waiting>, StoreError> {
    let filter = BallotFilter {
        state: Some(BallotState::Received),
        ..BallotFilter::default()
    };
    let mut found = Vec::new();
    let mut next = Some(PageRequest::first(MAX_PAGE));
    let mut store = context.store.read().await?;
    while let Some(page) = next {
        let part = store.ballots().list(&filter, page).await?;
        next = part.next.map(|mark| page.after(mark));
        found.extend(part.items.into_iter().map(|ballot| Waiting {
            path: ballots_path(&ballot.group, ballot.proposal),
            receipt: ballot.receipt,
            payload: ballot.payload,
        }));
    }
    store.cancel().await?;
    let orders = porter::waiting(context).await?;
    found.extend(orders.into_iter().map(|order| Waiting {
        path: orders_path(&order.group),
        receipt: order.receipt,
        payload: order.payload,
    }));
    Ok(found)
}
