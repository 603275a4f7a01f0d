//! The connection to a single node URL.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::{StatusCode, Url};
use secrecy::{ExposeSecret, SecretString};
use tendermint_rpc::endpoint::abci_query::{self, AbciQuery};
use tendermint_rpc::endpoint::status;
use tendermint_rpc::{Method, Response as _, SimpleRequest};
use tokio::sync::{OnceCell, SemaphorePermit};
use tokio::time::{Instant, timeout_at};
use tracing::warn;

use super::http::http;
use super::rate_limit::{ConcurrencyLimiter, Lane};
use super::throttle::Throttle;
use super::{credentials, decode};
use crate::clock::Backoff;
use crate::node_url::{no_connection, no_scheme, redacted};
use crate::{ChainError, Status, in_process};

/// How long a request may take before the node counts as unreachable.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The pause for a rate limit, unless the node asks for a longer one.
const MIN_RATE_LIMIT_PAUSE: Duration = Duration::from_secs(1);
/// How long after its first refusal a request to the only node is still repeated.
const RATE_LIMIT_PATIENCE: Duration = Duration::from_secs(15);
/// The same if there are other nodes. It is below the timeout for failover, which would hide that the node hasn't
/// processed the request.
const SHORT_RATE_LIMIT_PATIENCE: Duration = Duration::from_secs(3);
/// The first and the longest delay before repeating a query to a node whose application lags.
const LAG_RETRY_DELAYS: (Duration, Duration) =
    (Duration::from_millis(10), Duration::from_millis(500));

/// A node's HTTP client, rate limiter and request counters.
#[derive(Debug)]
pub(super) struct Endpoint {
    url: String,
    /// The URL without its API key or password, for errors and logs.
    redacted: String,
    parsed: Url,
    http: reqwest::Client,
    /// Set once the node has reported the expected chain id.
    checked: OnceCell<()>,
    /// Set once the node has demanded a token.
    token: OnceCell<SecretString>,
    limiter: ConcurrencyLimiter,
    throttle: Throttle,
    rate_limit_patience: Duration,
    /// Request counts by RPC method.
    requests: Mutex<BTreeMap<&'static str, u64>>,
}

impl Endpoint {
    /// Creates an endpoint, optionally limited to `max_per_second` requests. It doesn't connect yet.
    pub(super) fn of(url: &str, max_per_second: Option<NonZeroU32>) -> Result<Self, ChainError> {
        let unusable = |reason| ChainError::Address {
            url: redacted(url),
            reason,
        };
        if let Some(reason) = no_scheme(url) {
            return Err(unusable(reason));
        }
        Ok(Self {
            url: url.to_owned(),
            redacted: redacted(url),
            parsed: Url::parse(url).map_err(|error| unusable(error.to_string()))?,
            http: http(REQUEST_TIMEOUT).map_err(|error| unusable(error.to_string()))?,
            checked: OnceCell::new(),
            token: OnceCell::new(),
            limiter: ConcurrencyLimiter::at(max_per_second),
            throttle: Throttle::new(max_per_second),
            rate_limit_patience: RATE_LIMIT_PATIENCE,
            requests: Mutex::default(),
        })
    }

    /// Makes a request give up sooner on a rate limit, so that it can go to another node.
    pub(super) fn among_several(self) -> Self {
        Self {
            rate_limit_patience: SHORT_RATE_LIMIT_PATIENCE,
            ..self
        }
    }

    /// Waits for a concurrency permit in this lane.
    pub(super) async fn acquire(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        self.limiter.acquire(lane).await
    }

    /// Waits until the rate limit allows another request.
    pub(super) async fn throttle(&self) {
        self.throttle.wait().await;
    }

    /// Returns the HTTP client. Its timeout covers a websocket's handshake, but not the open socket.
    pub(super) fn http(&self) -> &reqwest::Client {
        &self.http
    }

    /// Returns the URL as configured, which may contain secrets.
    pub(super) fn url(&self) -> &str {
        &self.url
    }

    /// Returns the scheme, host and port.
    pub(super) fn redacted(&self) -> &str {
        &self.redacted
    }

    /// Returns the request counts by RPC method.
    pub(super) fn requests(&self) -> BTreeMap<&'static str, u64> {
        let requests = self.requests.lock();
        requests.unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn count(&self, method: &'static str) {
        let mut requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner);
        let count = requests.entry(method).or_default();
        *count = count.saturating_add(1);
    }

    /// Sends a JSON-RPC request, and returns the response's body. A request that exceeds the node's rate limit is
    /// repeated at a lower rate. That is safe for a broadcast too, because the node hasn't processed it.
    async fn post(&self, method: Method, json: String) -> Result<Vec<u8>, ChainError> {
        let mut sent_at = self.throttle.wait().await;
        let mut deadline = None;
        loop {
            self.count(method.as_str());
            if let Some(node) = in_process::find(&self.url) {
                return Ok(node.call(&json).await);
            }
            let response = self.send_with_token(&json).await?;
            let status = response.status();
            let pause = rate_limit_pause(&response);
            let body = response.bytes().await.map_err(|_| self.unreachable())?;
            if status == StatusCode::OK {
                return Ok(body.into());
            }
            let error = ChainError::of_http_status(&self.redacted, status);
            // A longer pause means that a quota is spent, so the node goes into cooldown instead.
            let Some(pause) = pause.filter(|pause| *pause < self.rate_limit_patience) else {
                return Err(error);
            };
            if self.throttle.slow_down(sent_at, pause) {
                let node = self.redacted();
                warn!(
                    node,
                    "the node has a rate limit, so requests will be slower"
                );
            }
            let deadline =
                deadline.get_or_insert_with(|| Instant::now() + self.rate_limit_patience);
            let turn = timeout_at(*deadline, self.throttle.wait()).await;
            sent_at = turn.map_err(|_| error)?;
        }
    }

    /// Replaces reqwest's own errors, which include the URL and so perhaps an API key.
    fn unreachable(&self) -> ChainError {
        ChainError::Transport {
            node: self.redacted.clone(),
            reason: no_connection(&self.redacted),
        }
    }

    /// Sends the request again with a token if the node demands one. Credentials in the URL are sent as basic
    /// authentication.
    async fn send_with_token(&self, json: &str) -> Result<reqwest::Response, ChainError> {
        let had_token = self.token.initialized();
        let response = self.send(json).await.map_err(|_| self.unreachable())?;
        if response.status() == StatusCode::UNAUTHORIZED && !had_token && self.fetch_token().await?
        {
            return self.send(json).await.map_err(|_| self.unreachable());
        }
        Ok(response)
    }

    async fn send(&self, json: &str) -> Result<reqwest::Response, reqwest::Error> {
        let mut request = self.http.post(self.parsed.clone()).body(json.to_owned());
        if let Some(token) = self.token.get() {
            request = request.bearer_auth(token.expose_secret());
        }
        request
            .header(CONTENT_TYPE, "application/json")
            .send()
            .await
    }

    /// Asks the program for a token. Returns false if the URL has its own password, or the program supplies no tokens.
    async fn fetch_token(&self) -> Result<bool, ChainError> {
        if self.parsed.password().is_some() {
            return Ok(false);
        }
        let Some(token) = credentials::token_for(&self.url).await else {
            return Ok(false);
        };
        let token = token.map_err(|reason| ChainError::TurnedAway {
            node: self.redacted.clone(),
            is_limit: false,
            reason,
        })?;
        self.token.get_or_init(async || token.into()).await;
        Ok(true)
    }

    pub(super) async fn ask<R: SimpleRequest>(&self, request: R) -> Result<R::Output, ChainError> {
        let method = request.method();
        let body = self.post(method, request.into_json()).await?;
        // A block may contain undecodable data. Any other undecodable response, such as a login page, isn't from a
        // node.
        let is_of_a_block = matches!(method, Method::Block | Method::BlockResults | Method::Tx);
        let answer = R::Response::from_string(body).map(Into::into);
        answer.map_err(|error| match ChainError::of_rpc(&self.redacted, &error) {
            ChainError::Decode { reason, .. } if !is_of_a_block => ChainError::Transport {
                node: self.redacted.clone(),
                reason,
            },
            error => error,
        })
    }

    pub(super) async fn status(&self) -> Result<Status, ChainError> {
        Ok(decode::status(&self.ask(status::Request).await?))
    }

    /// Returns the status after checking the chain id, because a URL can be repointed to another chain.
    pub(super) async fn status_of(&self, chain_id: &str) -> Result<Status, ChainError> {
        let status = self.status().await?;
        if status.chain_id == chain_id {
            return Ok(status);
        }
        Err(self.of_another_chain(chain_id, status.chain_id))
    }

    /// Builds the error for a node that reported the wrong chain id.
    pub(super) fn of_another_chain(&self, expected: &str, found: String) -> ChainError {
        ChainError::OtherChain {
            node: self.redacted.clone(),
            expected: expected.to_owned(),
            found,
        }
    }

    /// Verifies the chain id on first use, so that a node of another chain is never trusted.
    pub(super) async fn check(&self, chain_id: &str) -> Result<(), ChainError> {
        let check = || async { self.status_of(chain_id).await.map(drop) };
        self.checked.get_or_try_init(check).await.map(|_| ())
    }

    /// Repeats a query until it is answered from `height` or later, or `timeout` passes.
    ///
    /// A node reports a block before its application has applied it, and some nodes behind a load balancer may lag. A
    /// response without a height, as some rejections are, is accepted as it is.
    pub(super) async fn query_at_least(
        &self,
        request: abci_query::Request,
        height: u64,
        timeout: Duration,
    ) -> Result<AbciQuery, ChainError> {
        let mut pauses = Backoff::new(LAG_RETRY_DELAYS.0, LAG_RETRY_DELAYS.1);
        let mut waited = Duration::ZERO;
        loop {
            let answer = self.ask(request.clone()).await?.response;
            let found = answer.height.value();
            if found == 0 || found >= height {
                return Ok(answer);
            }
            if waited >= timeout {
                return Err(ChainError::Transport {
                    node: self.redacted.clone(),
                    reason: format!(
                        "its response is from height {found}, but the chain is at {height}"
                    ),
                });
            }
            let pause = pauses.step();
            tokio::time::sleep(pause).await;
            waited = waited.saturating_add(pause);
        }
    }
}

/// Returns how long to pause before repeating a request, if the node has refused it because of a rate limit.
fn rate_limit_pause(response: &reqwest::Response) -> Option<Duration> {
    if response.status() != StatusCode::TOO_MANY_REQUESTS {
        return None;
    }
    let Some(header) = response.headers().get(RETRY_AFTER) else {
        return Some(MIN_RATE_LIMIT_PAUSE);
    };
    // The header can also be a date, which counts as a spent quota.
    let seconds = header.to_str().ok()?.trim().parse().ok()?;
    Some(Duration::from_secs(seconds).max(MIN_RATE_LIMIT_PAUSE))
}
