//! Cooperation with other relayers that serve the same groups.
//!
//! Peers take turns (`rotation.rs`), so that fees are rarely paid twice. They also forward ballots and orders to each
//! other, so that these survive the loss of the relayer that issued the receipt. A message is forwarded as the member
//! sent it, and its signatures are verified again. No relayer trusts another, or needs another to do its work.

mod rota;

use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::http::HeaderMap;
use folkmoot_store::ReceiptId;
use serde_json::Value;
use tracing::{debug, warn};

pub(crate) use rota::{Moment, Rota};

/// The timeout for a request to a peer, and so the longest that peers can delay a member.
const PATIENCE: Duration = Duration::from_secs(2);
/// The header that marks a request from a peer. Such requests aren't forwarded again.
const FROM_PEER: &str = "folkmoot-peer";
/// The header's values: the message has just arrived at the peer, or has been pending there.
const FRESH: &str = "1";
const LATE: &str = "late";

/// The URLs of the relayers that serve the same groups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PeerAddresses {
    /// This relayer's URL, as the others list it.
    pub own: String,
    /// The other relayers' URLs.
    pub others: Vec<String>,
}

/// An HTTP client for the other relayers. Clones share its connections.
#[derive(Debug, Clone)]
pub struct Peers {
    addresses: Arc<PeerAddresses>,
    http: Option<reqwest::Client>,
}

impl Peers {
    /// Fails if the HTTP client can't be created.
    pub(crate) fn new(addresses: &PeerAddresses) -> Result<Self, reqwest::Error> {
        let client = || folkmoot_chain::http(PATIENCE);
        let has_any = !addresses.others.is_empty();
        Ok(Self {
            addresses: Arc::new(addresses.clone()),
            http: has_any.then(client).transpose()?,
        })
    }

    pub(crate) fn has_any(&self) -> bool {
        self.http.is_some()
    }

    pub(crate) fn rota(&self) -> Rota {
        Rota::new(Arc::clone(&self.addresses))
    }

    pub(crate) fn others(&self) -> &[String] {
        &self.addresses.others
    }

    /// Returns the most blocks for which this relayer leaves a job to its peers.
    pub(crate) fn longest_wait(&self) -> u64 {
        self.others().iter().map(|_| rota::BLOCKS).sum()
    }

    /// Whether the relayers that rank before this one for `what` have had their turn.
    pub(crate) fn has_turn(&self, what: &str, since: Moment, now: Moment) -> bool {
        rota::has_come(since, now, rota::rank(&self.addresses, what))
    }

    /// Forwards a request's body to all peers, unless it came from one. A peer that doesn't accept it now gets it
    /// later, for as long as it is pending.
    pub(crate) async fn pass_on(&self, headers: &HeaderMap, path: &str, body: &Bytes) {
        if is_from_peer(headers) {
            return;
        }
        let passing = self.others().iter().map(|peer| async move {
            if let Err(error) = self.give(peer, path, body.clone(), FRESH).await {
                warn!(peer, %error, "what was handed in is kept here alone for now: another relayer did not take it");
            }
        });
        futures::future::join_all(passing).await;
    }

    /// Sends a peer a message that has been pending here.
    pub(crate) async fn give_late(
        &self,
        peer: &str,
        path: &str,
        body: Bytes,
    ) -> Result<(), reqwest::Error> {
        self.give(peer, path, body, LATE).await
    }

    async fn give(
        &self,
        peer: &str,
        path: &str,
        body: Bytes,
        when: &str,
    ) -> Result<(), reqwest::Error> {
        let Some(http) = &self.http else {
            return Ok(());
        };
        let request = http.post(format!("{peer}{path}")).body(body);
        let request = request.header("content-type", "application/json");
        let answer = request.header(FROM_PEER, when).send().await;
        let taken = answer.and_then(reqwest::Response::error_for_status);
        taken.map(drop).map_err(reqwest::Error::without_url)
    }

    /// Asks the peers for a receipt that is unknown here, unless the request came from a peer.
    pub(crate) async fn receipt(&self, headers: &HeaderMap, id: &ReceiptId) -> Option<Value> {
        let http = self.http.as_ref().filter(|_| !is_from_peer(headers))?;
        for peer in &self.addresses.others {
            let request = http.get(format!("{peer}/api/v1/receipts/{id}"));
            let answer = request.header(FROM_PEER, FRESH).send().await;
            match answer.and_then(reqwest::Response::error_for_status) {
                Ok(answer) => return answer.json().await.ok(),
                Err(error) => debug!(peer, error = %error.without_url(), "no receipt from there"),
            }
        }
        None
    }
}

/// Returns the API path at which a relayer accepts ballots.
pub(crate) fn ballots_path(group: &str, proposal: u64) -> String {
    format!("/api/v1/groups/{group}/proposals/{proposal}/ballots")
}

/// Returns the API path at which a relayer accepts orders.
pub(crate) fn orders_path(group: &str) -> String {
    format!("/api/v1/groups/{group}/orders")
}

/// Checks whether a request's message was pending at a peer, in which case the member may have changed their mind
/// since.
pub(crate) fn is_late(headers: &HeaderMap) -> bool {
    headers.get(FROM_PEER).is_some_and(|when| when == LATE)
}

fn is_from_peer(headers: &HeaderMap) -> bool {
    headers.contains_key(FROM_PEER)
}
