//! Cooperation with other relayers that serve the same groups.
//!
//! Peers take turns (`rotation.rs`), so that fees are rarely paid twice. They also forward ballots and orders to each
//! other, so that these survive the loss of the relayer that issued the receipt. A message is forwarded as the member
//! sent it, and its signatures are verified again. No relayer trusts another, or needs another to do its work.

mod rotation;
pub(crate) mod sync;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use folkmoot_store::ReceiptId;
use reqwest::StatusCode;
use reqwest::header::HeaderMap;
use serde_json::Value;
use tracing::{debug, info, warn};

use crate::settings::PeerAddresses;
pub(crate) use rotation::{HeightAndTime, Rotation};

/// The timeout for a request to a peer, and so the longest that peers can delay a member.
const TIMEOUT: Duration = Duration::from_secs(2);
/// The header that marks a request from a peer. Such requests aren't forwarded again.
const FROM_PEER: &str = "folkmoot-peer";
/// The header's values: the message has just arrived at the peer, or has been pending there.
const FRESH: &str = "1";
const LATE: &str = "late";

/// An HTTP client for the other relayers. Clones share its connections.
#[derive(Debug, Clone)]
pub struct Peers {
    addresses: Arc<PeerAddresses>,
    http: Option<reqwest::Client>,
    /// Why peers didn't answer the last probe, by address.
    down: Arc<Mutex<BTreeMap<String, String>>>,
}

impl Peers {
    /// Fails if the HTTP client can't be created.
    pub(crate) fn new(addresses: &PeerAddresses) -> Result<Self, reqwest::Error> {
        let client = || folkmoot_chain::http(TIMEOUT);
        let has_any = !addresses.others.is_empty();
        Ok(Self {
            addresses: Arc::new(addresses.clone()),
            http: has_any.then(client).transpose()?,
            down: Arc::default(),
        })
    }

    pub(crate) fn has_any(&self) -> bool {
        self.http.is_some()
    }

    pub(crate) fn rotation(&self) -> Rotation {
        Rotation::new(Arc::clone(&self.addresses))
    }

    pub(crate) fn others(&self) -> &[String] {
        &self.addresses.others
    }

    /// Checks that a peer is running, and logs any change.
    pub(crate) async fn probe(&self, peer: &str) -> bool {
        let Some(http) = &self.http else {
            return false;
        };
        let answer = http.get(format!("{peer}/healthz")).send().await;
        let Err(error) = answer.and_then(reqwest::Response::error_for_status) else {
            if self.down().remove(peer).is_some() {
                info!(peer, "the peer answers again");
            }
            return true;
        };
        let error = error.without_url().to_string();
        if self.down().insert(peer.to_owned(), error.clone()).is_none() {
            warn!(
                peer,
                error, "the peer doesn't answer; this relayer does its jobs"
            );
        }
        false
    }

    pub(crate) fn down(&self) -> MutexGuard<'_, BTreeMap<String, String>> {
        self.down.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the most blocks for which this relayer leaves a job to its peers.
    pub fn longest_wait(&self) -> u64 {
        self.others().iter().map(|_| rotation::BLOCKS).sum()
    }

    /// Whether the relayers that rank before this one for `what` have had their turn.
    pub(crate) fn has_turn(&self, what: &str, since: HeightAndTime, now: HeightAndTime) -> bool {
        rotation::turn_has_come(since, now, rotation::rank(&self.addresses, what))
    }

    /// Forwards a request's body to all peers, unless it came from one. A peer that doesn't accept it now gets it
    /// later, for as long as it is pending.
    pub async fn forward(&self, headers: &HeaderMap, path: &str, body: &[u8]) {
        if is_from_peer(headers) {
            return;
        }
        let passing = self.others().iter().map(|peer| async move {
            match self.send_to(peer, path, body.to_vec(), FRESH).await {
                Ok(()) => {}
                Err(error) if error.status() == Some(StatusCode::NOT_FOUND) => warn!(
                    peer,
                    path,
                    "a peer doesn't know this group or proposal; if that continues, add the group to its [[groups]]"
                ),
                Err(error) => {
                    warn!(peer, %error, "can't copy a submission to a peer; it is stored locally");
                }
            }
        });
        futures::future::join_all(passing).await;
    }

    /// Sends a peer a message that has been pending here.
    pub(crate) async fn resend(
        &self,
        peer: &str,
        path: &str,
        body: Vec<u8>,
    ) -> Result<(), reqwest::Error> {
        self.send_to(peer, path, body, LATE).await
    }

    async fn send_to(
        &self,
        peer: &str,
        path: &str,
        body: Vec<u8>,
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
    pub async fn receipt(&self, headers: &HeaderMap, id: &ReceiptId) -> Option<Value> {
        let http = self.http.as_ref().filter(|_| !is_from_peer(headers))?;
        for peer in &self.addresses.others {
            let request = http.get(format!("{peer}/api/v1/receipts/{id}"));
            let answer = request.header(FROM_PEER, FRESH).send().await;
            match answer.and_then(reqwest::Response::error_for_status) {
                Ok(answer) => return answer.json().await.ok(),
                Err(error) => {
                    debug!(peer, error = %error.without_url(), "can't get the receipt from a peer")
                }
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
pub fn is_late(headers: &HeaderMap) -> bool {
    headers.get(FROM_PEER).is_some_and(|when| when == LATE)
}

fn is_from_peer(headers: &HeaderMap) -> bool {
    headers.contains_key(FROM_PEER)
}
