//! One node behind an address.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tendermint_rpc::endpoint::abci_query::{self, AbciQuery};
use tendermint_rpc::endpoint::status;
use tendermint_rpc::{Client as _, HttpClient, HttpClientUrl, Method, SimpleRequest};
use tokio::sync::{OnceCell, SemaphorePermit};

use super::address::{discreet, no_scheme, shown};
use super::http::http;
use super::turns::{Lane, Turns};
use super::{ChainError, Status, decode};
use crate::clock::Backoff;

/// How long a node may take for an answer before it counts as gone.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);
/// The first and the longest pause before a node whose application lags is asked again.
const PAUSES: (Duration, Duration) = (Duration::from_millis(10), Duration::from_millis(500));

/// A node.
#[derive(Debug)]
pub(super) struct NodeAt {
    url: String,
    /// The address as errors tell it: without a key or a password.
    shown: String,
    http: HttpClient,
    /// Set once the node has said that it belongs to its chain.
    checked: OnceCell<()>,
    turns: Turns,
    /// Requests so far, by method.
    requests: Mutex<BTreeMap<&'static str, u64>>,
}

impl NodeAt {
    /// The node at an address, which takes so many requests a second, or any number.
    pub(super) fn of(url: &str, most_a_second: Option<NonZeroU32>) -> Result<Self, ChainError> {
        let unusable = |reason| ChainError::Address {
            url: shown(url),
            reason,
        };
        // the library reads tcp://, as Cosmos tools write it, and then can't connect to it
        if let Some(reason) = no_scheme(url) {
            return Err(unusable(reason));
        }
        let address =
            |error: tendermint_rpc::Error| unusable(discreet(&error.detail().to_string()));
        let parsed: HttpClientUrl = url.parse().map_err(address)?;
        let client =
            http(ANSWER_TIMEOUT).map_err(|error| address(tendermint_rpc::Error::http(error)))?;
        let http = HttpClient::builder(parsed)
            .client(client)
            .build()
            .map_err(address)?;
        Ok(Self {
            url: url.to_owned(),
            shown: shown(url),
            http,
            checked: OnceCell::new(),
            turns: Turns::at(most_a_second),
            requests: Mutex::default(),
        })
    }

    /// Waits until there is room for another question beside those that it has.
    pub(super) async fn room(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        self.turns.room(lane).await
    }

    /// Waits until it takes another request.
    pub(super) async fn turn(&self) {
        self.turns.go().await;
    }

    /// The address as it was given.
    pub(super) fn url(&self) -> &str {
        &self.url
    }

    /// Scheme, host and port.
    pub(super) fn shown(&self) -> &str {
        &self.shown
    }

    /// How often it was asked so far, by method.
    pub(super) fn requests(&self) -> BTreeMap<&'static str, u64> {
        let requests = self.requests.lock();
        requests.unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn count(&self, method: &'static str) {
        let mut requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner);
        let count = requests.entry(method).or_default();
        *count = count.saturating_add(1);
    }

    pub(super) async fn ask<R: SimpleRequest>(&self, request: R) -> Result<R::Output, ChainError> {
        self.turn().await;
        let method = request.method();
        self.count(method.as_str());
        // blocks may hold what nobody can parse; any other answer that can't be read is no node's, as a login page
        let is_of_a_block = matches!(method, Method::Block | Method::BlockResults | Method::Tx);
        let answer = self.http.perform(request).await;
        answer.map_err(|error| match ChainError::of_rpc(&self.shown, &error) {
            ChainError::Decode { reason, .. } if !is_of_a_block => ChainError::Transport {
                node: self.shown.clone(),
                reason,
            },
            error => error,
        })
    }

    pub(super) async fn status(&self) -> Result<Status, ChainError> {
        Ok(decode::status(&self.ask(status::Request).await?))
    }

    /// Where the chain stands, if it is this one: an address may come to lead to another.
    pub(super) async fn status_of(&self, chain_id: &str) -> Result<Status, ChainError> {
        let status = self.status().await?;
        if status.chain_id == chain_id {
            return Ok(status);
        }
        Err(self.of_another_chain(chain_id, status.chain_id))
    }

    /// That what it said is of another chain.
    pub(super) fn of_another_chain(&self, expected: &str, found: String) -> ChainError {
        ChainError::OtherChain {
            node: self.shown.clone(),
            expected: expected.to_owned(),
            found,
        }
    }

    /// A node of another chain must never be believed.
    pub(super) async fn check(&self, chain_id: &str) -> Result<(), ChainError> {
        let check = || async { self.status_of(chain_id).await.map(drop) };
        self.checked.get_or_try_init(check).await.map(|_| ())
    }

    /// The application's answer as of a height or later, which is waited for a while: a node tells of a block before its
    /// application has it, and behind one address may be several nodes, of which some lag. An answer without a height,
    /// as some refusals are, is taken as it is.
    pub(super) async fn fresh(
        &self,
        request: abci_query::Request,
        height: u64,
        patience: Duration,
    ) -> Result<AbciQuery, ChainError> {
        let mut pauses = Backoff::new(PAUSES.0, PAUSES.1);
        let mut waited = Duration::ZERO;
        loop {
            let answer = self.ask(request.clone()).await?.response;
            let found = answer.height.value();
            if found == 0 || found >= height {
                return Ok(answer);
            }
            if waited >= patience {
                return Err(ChainError::Transport {
                    node: self.shown.clone(),
                    reason: format!(
                        "it answers out of height {found}, and the chain is at {height}"
                    ),
                });
            }
            let pause = pauses.step();
            tokio::time::sleep(pause).await;
            waited = waited.saturating_add(pause);
        }
    }
}
