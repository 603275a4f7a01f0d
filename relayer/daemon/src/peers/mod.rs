//! Other relayers of the same groups.
//!
//! They take turns (`rota.rs`), so that hardly anything is paid for twice, and each is given what members handed in at the
//! other, so that a ballot or an order outlives the disk of the relayer that gave its receipt. It goes over as its member
//! sent it and is checked again: its signatures are all that a relayer goes by, whoever brings it. None trusts another, and none
//! needs another to do its work.

mod rota;

use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::http::HeaderMap;
use folkmoot_store::ReceiptId;
use serde_json::Value;
use tracing::{debug, warn};

pub(crate) use rota::{Moment, Rota};

/// How long a member waits at most for other relayers, which is as long as one of them may take.
const PATIENCE: Duration = Duration::from_secs(2);
/// The header of a request that comes from a relayer: what it brings goes no further.
const FROM_PEER: &str = "folkmoot-peer";
/// Its values: what it brings was handed in just now, or has waited there.
const FRESH: &str = "1";
const LATE: &str = "late";

/// Where relayers of the same groups are, as the configuration has it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PeerAddresses {
    /// This relayer's own address, as the others have it.
    pub own: String,
    /// The others'.
    pub others: Vec<String>,
}

/// The other relayers. Cloning it shares the connections.
#[derive(Debug, Clone)]
pub struct Peers {
    addresses: Arc<PeerAddresses>,
    http: Option<reqwest::Client>,
}

impl Peers {
    /// The relayers at these addresses.
    ///
    /// # Errors
    /// The system offers no connections.
    pub(crate) fn new(addresses: &PeerAddresses) -> Result<Self, reqwest::Error> {
        let client = || folkmoot_chain::http(PATIENCE);
        let has_any = !addresses.others.is_empty();
        Ok(Self {
            addresses: Arc::new(addresses.clone()),
            http: has_any.then(client).transpose()?,
        })
    }

    /// Whether there are any.
    pub(crate) fn has_any(&self) -> bool {
        self.http.is_some()
    }

    /// The order in which they take turns.
    pub(crate) fn rota(&self) -> Rota {
        Rota::new(Arc::clone(&self.addresses))
    }

    /// Their addresses.
    pub(crate) fn others(&self) -> &[String] {
        &self.addresses.others
    }

    /// Blocks for which something is left to them at most.
    pub(crate) fn longest_wait(&self) -> u64 {
        self.others().iter().map(|_| rota::BLOCKS).sum()
    }

    /// Whether those that come before this one have had their time for something of this name.
    pub(crate) fn has_turn(&self, what: &str, since: Moment, now: Moment) -> bool {
        rota::has_come(since, now, rota::rank(&self.addresses, what))
    }

    /// Gives what was handed in at this path to all others, unless it came from one of them. One that does not take it now is
    /// given it later, for as long as it waits.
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

    /// Hands something in at one of them that has waited here.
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

    /// What another relayer says of a receipt that is not known here, unless it is another who asks.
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

/// Where a relayer takes ballots.
pub(crate) fn ballots_path(group: &str, proposal: u64) -> String {
    format!("/api/v1/groups/{group}/proposals/{proposal}/ballots")
}

/// Where a relayer takes orders.
pub(crate) fn orders_path(group: &str) -> String {
    format!("/api/v1/groups/{group}/orders")
}

/// Whether a request brings what has waited at another relayer: its member may have changed their mind since.
pub(crate) fn is_late(headers: &HeaderMap) -> bool {
    headers.get(FROM_PEER).is_some_and(|when| when == LATE)
}

fn is_from_peer(headers: &HeaderMap) -> bool {
    headers.contains_key(FROM_PEER)
}
