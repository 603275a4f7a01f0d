//! Sends pending ballots and orders to peers, which may have been down, busy or behind when they first arrived.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::time::Duration;

use folkmoot_store::{BallotFilter, BallotState, MAX_PAGE, PageRequest, ReceiptId, StoreError};
use futures::future::join_all;
use reqwest::StatusCode;
use serde_json::Value;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::{ballots_path, orders_path};
use crate::context::Context;
use crate::metrics::PeerLabels;
use crate::orders;

const INTERVAL: Duration = Duration::from_secs(10);

/// A pending ballot or order.
struct Waiting {
    receipt: ReceiptId,
    /// The API path that accepts it.
    path: String,
    payload: Value,
}

/// Synchronises every peer until `stop` is cancelled.
pub(crate) async fn watch(context: Context, stop: CancellationToken) -> Result<(), Infallible> {
    let peers = context.peers.others().iter();
    let syncing = join_all(peers.map(|peer| sync_peer(&context, peer)));
    stop.run_until_cancelled(syncing).await;
    // Without peers the work ends at once, and a task that ends would stop all the others.
    stop.cancelled().await;
    Ok(())
}

async fn sync_peer(context: &Context, peer: &str) {
    let mut taken = BTreeSet::new();
    loop {
        context.clock.sleep(INTERVAL).await;
        match waiting(context).await {
            Ok(waiting) => taken = send_missing(context, peer, waiting, &taken).await,
            Err(error) => debug!(%error, "can't sync pending submissions; will retry"),
        }
        let is_up = context.peers.probe(peer).await;
        let labels = PeerLabels {
            peer: peer.to_owned(),
        };
        let gauge = &context.metrics.peer_up;
        gauge.get_or_create(&labels).set(i64::from(is_up));
    }
}

/// Sends a peer the pending messages that it hasn't accepted yet. Returns the pending receipts that it now has.
async fn send_missing(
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
        match context.peers.resend(peer, &one.path, body).await {
            Ok(()) => there.push(one),
            Err(error) => {
                debug!(peer, receipt = %one.receipt, %error, "can't sync with a peer; will retry");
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
    let orders = orders::waiting(context).await?;
    found.extend(orders.into_iter().map(|order| Waiting {
        path: orders_path(&order.group),
        receipt: order.receipt,
        payload: order.payload,
    }));
    Ok(found)
}
