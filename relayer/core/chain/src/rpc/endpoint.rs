//! Makes typed JSON-RPC calls to a single node.

use std::num::NonZeroU32;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use reqwest::StatusCode;
use serde::de::DeserializeOwned;
use tendermint_rpc::Method;
use tendermint_rpc::endpoint::status;
use tendermint_rpc::response::Wrapper;
use tokio::sync::SemaphorePermit;

use super::batch::{Batcher, Call};
use super::decode::{Abci, AbciQuery, BroadcastResponse, StatusResponse};
use super::lanes::{ConcurrencyLimiter, Lane};
use super::transport::{Refusals, Transport};
use crate::clock::{Backoff, Clock};
use crate::node_url::redact_urls;
use crate::{ChainError, Refusal, Status};

/// The first and the longest delay before repeating a query to a node whose application lags.
const LAG_RETRY_DELAYS: (Duration, Duration) =
    (Duration::from_millis(10), Duration::from_millis(500));

#[derive(Debug)]
pub(super) struct Endpoint {
    pub transport: Transport,
    /// Set once the node has reported the expected chain id.
    checked: AtomicBool,
    limiter: ConcurrencyLimiter,
    /// `None` under a configured limit, which may count each call in a batch.
    batcher: Option<Batcher>,
}

impl Endpoint {
    /// Creates an endpoint without connecting. With a `failover_clock`, a request gives up sooner, so that it can go to
    /// another node.
    pub(super) fn of(
        url: &str,
        max_per_second: Option<NonZeroU32>,
        failover_clock: Option<Arc<dyn Clock>>,
    ) -> Result<Self, ChainError> {
        Ok(Self {
            transport: Transport::new(url, max_per_second, failover_clock)?,
            checked: AtomicBool::new(false),
            limiter: ConcurrencyLimiter::at(max_per_second),
            batcher: max_per_second.is_none().then(Batcher::default),
        })
    }

    /// Waits for a concurrency permit in this lane.
    pub(super) async fn acquire(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        self.limiter.acquire(lane).await
    }

    /// Returns the URL as configured, which may contain secrets.
    pub(super) fn url(&self) -> &str {
        &self.transport.url
    }

    /// Returns the scheme, host and port.
    pub(super) fn redacted(&self) -> &str {
        &self.transport.redacted
    }

    pub(super) async fn ask<T: DeserializeOwned>(
        &self,
        lane: Lane,
        call: &Call,
    ) -> Result<T, ChainError> {
        // Boxed, because callers hold many of these futures on their stacks.
        let body = match &self.batcher {
            Some(batcher) if lane == Lane::Background => {
                Box::pin(batcher.send(&self.transport, call)).await?
            }
            _ => Box::pin(call.send_alone(&self.transport, lane)).await?,
        };
        self.decode(call.method, &body)
    }

    fn decode<T: DeserializeOwned>(&self, method: Method, body: &[u8]) -> Result<T, ChainError> {
        let unreadable = |error: serde_json::Error| {
            let reason = redact_urls(&error.to_string());
            // A block may contain undecodable data. Any other undecodable response, such as a login page, isn't from a
            // node.
            if matches!(method, Method::Block | Method::BlockResults | Method::Tx) {
                let what = format!("a request to node {}", self.redacted());
                return ChainError::Decode { what, reason };
            }
            self.transport
                .failure(format!("its response can't be read: {reason}"))
        };
        let envelope: Wrapper<T> = serde_json::from_slice(body).map_err(unreadable)?;
        let answer = envelope.into_result();
        answer.map_err(|error| ChainError::of_rpc(self.redacted(), &error))
    }

    /// Broadcasts a transaction, and returns the application's refusal, if there is one.
    pub(super) async fn broadcast(&self, call: &Call) -> Result<Option<Refusal>, ChainError> {
        let (methods, mut refusals) = ([call.method], Refusals::default());
        let post = self
            .transport
            .post(Lane::Writes, &methods, &call.json, &mut refusals);
        let body = Box::pin(post).await;
        let answer = body.and_then(|body| self.decode(call.method, &body));
        match answer.map(BroadcastResponse::into_refusal) {
            Ok(None) => Ok(None),
            Err(error) if error.is_known_tx() => Ok(None),
            // An earlier copy may be the reason for this rejection.
            _ if refusals.may_have_arrived => {
                let status = StatusCode::SERVICE_UNAVAILABLE;
                Err(ChainError::of_http_status(self.redacted(), status))
            }
            rejected => rejected,
        }
    }

    pub(super) async fn status(&self, lane: Lane) -> Result<Status, ChainError> {
        let answer: StatusResponse = self.ask(lane, &Call::new(status::Request)).await?;
        Ok(answer.status())
    }

    /// Returns the status after checking the chain id, because a URL can be repointed to another chain.
    pub(super) async fn status_of(&self, lane: Lane, chain_id: &str) -> Result<Status, ChainError> {
        let status = self.status(lane).await?;
        if status.chain_id == chain_id {
            return Ok(status);
        }
        Err(self.of_another_chain(chain_id, status.chain_id))
    }

    /// Builds the error for a node that reported the wrong chain id.
    pub(super) fn of_another_chain(&self, expected: &str, found: String) -> ChainError {
        ChainError::OtherChain {
            node: self.redacted().to_owned(),
            expected: expected.to_owned(),
            found,
        }
    }

    /// Verifies the chain id on first use, so that a node of another chain is never trusted.
    ///
    /// No caller waits for another's check. The block reader keeps its pending request without polling it while the
    /// engine makes other requests, so those would wait for ever.
    pub(super) async fn check(&self, chain_id: &str) -> Result<(), ChainError> {
        if !self.checked.load(Ordering::Relaxed) {
            self.status_of(Lane::Blocks, chain_id).await?;
            self.checked.store(true, Ordering::Relaxed);
        }
        Ok(())
    }

    /// Repeats a query until it is answered from `height` or later, or `timeout` passes.
    ///
    /// A node reports a block before its application has applied it, and some nodes behind a load balancer may lag. A
    /// response without a height, as some rejections are, is accepted as it is.
    pub(super) async fn query_at_least(
        &self,
        lane: Lane,
        call: &Call,
        height: u64,
        timeout: Duration,
    ) -> Result<AbciQuery, ChainError> {
        let mut pauses = Backoff::new(LAG_RETRY_DELAYS.0, LAG_RETRY_DELAYS.1);
        let mut waited = Duration::ZERO;
        loop {
            let answer = self.ask::<Abci<AbciQuery>>(lane, call).await?.response;
            let found = answer.height.0;
            if found == 0 || found >= height {
                return Ok(answer);
            }
            if waited >= timeout {
                return Err(ChainError::Transport {
                    node: self.redacted().to_owned(),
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

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures::FutureExt;

    use super::*;

    #[tokio::test]
    async fn a_check_that_is_not_being_polled_holds_up_no_other() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let node = Endpoint::of(&url, None, None).unwrap();
        let mut parked = pin!(node.check("one-1"));
        assert!(parked.as_mut().now_or_never().is_none());
        drop(listener);

        let other = tokio::time::timeout(Duration::from_secs(60), node.check("one-1")).await;
        assert!(matches!(other, Ok(Err(_))), "{other:?}");
    }
}
