//! Rate limits, timeouts and concurrency limits, so that no client can keep others from voting.
//!
//! `connections.rs` limits connections. A request counts against its member or its client's address, must arrive in full before a
//! timeout, and then waits for a concurrency permit. The engine's intake has a further limit for each seat.

pub(crate) mod client_address;
mod connections;

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::rejection::BytesRejection;
use axum::extract::{DefaultBodyLimit, FromRequest, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use folkmoot_detail::{Detail, detail};
use folkmoot_engine::intake::{Batch, problems};
use folkmoot_engine::metrics::Metrics;
use folkmoot_engine::rate_limit::KeyedLimit;
use folkmoot_protocol::intake::{Code, Problem};
use serde::de::IgnoredAny;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use super::ApiError;
use crate::client_addr::{ClientAddr, KnownMember};
use crate::client_queue::ClientQueues;
use crate::config::Limits;
use connections::Origin;

const MINUTE: Duration = Duration::from_secs(60);
/// The timeout for queueing and handling a request. A database write that has begun still completes.
const TIMEOUT: Duration = Duration::from_secs(30);

/// How many allowances the signed-in members at one address have together. On some sites anybody can create a group, and
/// with it any number of members.
const MEMBERS_SHARE: NonZeroU32 = NonZeroU32::new(10).unwrap();

/// How many times longer a file upload may take to arrive than another body.
const UPLOAD_TIMEOUT_FACTOR: u32 = 6;

/// A request extension that raises the body limit to this many bytes, because a signed-in member is uploading a file.
#[derive(Debug, Clone, Copy)]
pub struct BodyLimit(pub usize);

/// The state of all rate limits. Clones share it.
#[derive(Clone)]
pub(super) struct Limiter(Arc<Inner>);

struct Inner {
    limits: Limits,
    addresses: KeyedLimit<IpAddr>,
    members: KeyedLimit<KnownMember>,
    members_by_address: KeyedLimit<IpAddr>,
    /// `None` stands for all clients of a proxy that does not name them.
    chain_requests: KeyedLimit<Option<IpAddr>>,
    chain_queues: ClientQueues,
    metrics: Metrics,
}

/// The state for [`admit`].
#[derive(Clone)]
pub(super) struct Interface {
    limiter: Limiter,
    permits: Arc<Semaphore>,
    /// In bytes.
    max_body: usize,
}

/// The address that a request counts against, or `None` if it isn't limited.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Client(Option<IpAddr>);

impl Limiter {
    /// Rejections are counted in `metrics`.
    pub(super) fn new(limits: Limits, metrics: Metrics) -> Self {
        Self(Arc::new(Inner {
            addresses: KeyedLimit::new(limits.max_requests_per_minute, MINUTE),
            members: KeyedLimit::new(limits.max_requests_per_minute, MINUTE),
            members_by_address: KeyedLimit::new(
                limits.max_requests_per_minute.saturating_mul(MEMBERS_SHARE),
                MINUTE,
            ),
            chain_requests: KeyedLimit::new(limits.max_requests_per_minute, MINUTE),
            chain_queues: ClientQueues::default(),
            limits,
            metrics,
        }))
    }

    pub(super) fn for_interface(&self, max_body: usize) -> Interface {
        Interface {
            limiter: self.clone(),
            permits: Arc::new(Semaphore::new(self.0.limits.max_requests_at_once)),
            max_body,
        }
    }

    /// Serves until `stop` is cancelled, then gives requests in progress a moment to finish.
    pub(super) async fn serve(
        &self,
        listener: TcpListener,
        tls: Option<TlsAcceptor>,
        routes: Router,
        stop: CancellationToken,
    ) {
        connections::serve(listener, tls, routes, &self.0.limits, &self.0.metrics, stop).await;
    }

    /// Counts each entry of a batch as a request. [`admit`] has already counted the first.
    pub(super) fn count_batch<T>(
        &self,
        client: Client,
        batch: &Batch<'_, T>,
    ) -> Result<(), Problem> {
        self.count(client, batch.count().saturating_sub(1))
    }

    /// Counts requests against a client's address.
    fn count(&self, client: Client, requests: usize) -> Result<(), Problem> {
        let Some(address) = client.0 else {
            return Ok(());
        };
        let requests = u32::try_from(requests).unwrap_or(u32::MAX);
        let taken = self.0.addresses.take(&address, requests);
        taken.map_err(|wait| self.too_many_requests(&address.to_string(), wait))
    }

    /// Counts a signed-in member's request, which leaves the allowance of their address to visitors.
    fn count_member(&self, client: Client, member: KnownMember) -> Result<(), Problem> {
        let Some(address) = client.0 else {
            return Ok(());
        };
        let taken = self.0.members.take(&member, 1);
        taken.map_err(|wait| self.too_many_requests(&address.to_string(), wait))?;
        let most = (self.0.limits.max_requests_per_minute).saturating_mul(MEMBERS_SHARE);
        let taken = self.0.members_by_address.take(&address, 1);
        taken.map_err(|wait| self.over_limit(&address.to_string(), most, wait))
    }

    fn too_many_requests(&self, client: &str, wait: Duration) -> Problem {
        self.over_limit(client, self.0.limits.max_requests_per_minute, wait)
    }

    fn over_limit(&self, client: &str, most: NonZeroU32, wait: Duration) -> Problem {
        let detail = detail!("too-many-requests", address = client, most);
        self.refuse(Code::TooManyRequests, detail)
            .with("limit", most.get())
            .after(wait)
    }

    fn refuse(&self, code: Code, detail: Detail) -> Problem {
        self.0.metrics.refused(code.label());
        Problem::new(code, detail)
    }

    fn unread(&self, error: &BytesRejection, limit: usize) -> Problem {
        if error.status() != StatusCode::PAYLOAD_TOO_LARGE {
            return Problem::malformed(error.body_text());
        }
        let detail = detail!("body-too-large", limit, kilobytes = limit / 1_000);
        self.refuse(Code::BodyTooLarge, detail).with("limit", limit)
    }

    fn too_slow(&self, time_limit: Duration) -> Problem {
        let time_limit = time_limit.as_secs();
        let detail = detail!("body-too-slow", seconds = time_limit);
        self.refuse(Code::TooSlow, detail).with("limit", time_limit)
    }
}

/// Admits a request if its client is within the rate limit, once its body has arrived and a permit is free.
pub(super) async fn admit(
    State(Interface {
        limiter,
        permits,
        max_body,
    }): State<Interface>,
    mut request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let Limiter(inner) = &limiter;
    let origin = request.extensions().get::<Origin>();
    let client = Client(origin.and_then(|Origin(from)| {
        let headers = request.headers();
        client_address::client(*from, headers, &inner.limits)
    }));
    match request.extensions().get() {
        Some(&member) => limiter.count_member(client, member)?,
        None => limiter.count(client, 1)?,
    }
    let (mut limit, mut time_limit) = (max_body, inner.limits.client_timeout);
    if let Some(&BodyLimit(bytes)) = request.extensions().get() {
        (limit, time_limit) = (bytes, time_limit.saturating_mul(UPLOAD_TIMEOUT_FACTOR));
        DefaultBodyLimit::max(limit).apply(&mut request);
    }
    let (mut head, body) = request.into_parts();
    head.extensions.insert(client);
    head.extensions.insert(ClientAddr(client.0));
    let body = Bytes::from_request(Request::from_parts(head.clone(), body), &());
    let body = timeout(time_limit, body).await;
    let body = body.map_err(|_| limiter.too_slow(time_limit))?;
    let body = body.map_err(|error| limiter.unread(&error, limit))?;
    let work = async {
        // The semaphore is never closed.
        let _permit = permits.acquire().await;
        next.run(Request::from_parts(head, Body::from(body))).await
    };
    Ok(timeout(TIMEOUT, work)
        .await
        .map_err(|_| problems::busy(&inner.metrics))?)
}

/// Adds `Retry-After` to a 429 whose limit doesn't say when it ends.
pub(super) async fn suggest_retry(mut response: Response) -> Response {
    if response.status() == StatusCode::TOO_MANY_REQUESTS {
        let retry_after = response.headers_mut().entry(header::RETRY_AFTER);
        retry_after.or_insert(HeaderValue::from(MINUTE.as_secs()));
    }
    response
}

/// Limits requests to a site's chain, after [`admit`]. The chain has one thread, so clients behind a proxy that does
/// not name them are limited too, all together. Each call in a JSON-RPC batch counts as a request.
pub(super) async fn limit_chain_requests(
    State(limiter): State<Limiter>,
    head: Parts,
    body: Bytes,
    next: Next,
) -> Result<Response, ApiError> {
    let Client(address) = head.extensions.get().copied().unwrap_or_default();
    let batch = serde_json::from_slice::<Vec<IgnoredAny>>(&body).unwrap_or_default();
    let calls = u32::try_from(batch.len().max(1)).unwrap_or(u32::MAX);
    let taken = limiter.0.chain_requests.take(&address, calls);
    taken.map_err(|wait| limiter.too_many_requests("a client of the chain", wait))?;
    let _permit = limiter
        .0
        .chain_queues
        .enter(address)
        .await
        .map_err(|full| {
            limiter
                .refuse(Code::TooManyRequests, full.into())
                .after(TIMEOUT)
        })?;
    Ok(next.run(Request::from_parts(head, body.into())).await)
}
