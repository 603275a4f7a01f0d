//! Sends HTTP requests to one node, within its rate limit.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, Once, PoisonError};
use std::time::{Duration, SystemTime};

use reqwest::header::{
    ACCEPT_ENCODING, CONTENT_ENCODING, CONTENT_TYPE, HeaderMap, RETRY_AFTER, WWW_AUTHENTICATE,
};
use reqwest::{StatusCode, Url};
use secrecy::{ExposeSecret, SecretString};
use tendermint_rpc::Method;
use tokio::sync::OnceCell;
use tokio::time::{Instant, timeout_at};
use tracing::warn;

use super::credentials;
use super::http::{gunzip, http};
use super::lanes::Lane;
use super::throttle::{MIN_RATE_AFTER_503, Throttle};
use crate::clock::Clock;
use crate::node_url::{connection_failure, no_scheme, redacted};
use crate::{ChainError, in_process};

/// How long a request may take before the node counts as unreachable.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The same if there is another node to fall back on. Waiting for the rate limit doesn't count.
const FAILOVER_TIMEOUT: Duration = Duration::from_secs(5);
/// The pause after status 429, unless the node asks for a longer one.
const PAUSE_AFTER_429: Duration = Duration::from_secs(1);
/// The same for status 503. nginx has room again after a fraction of a second.
const PAUSE_AFTER_503: Duration = Duration::from_millis(150);
/// The longest pause that a node can ask for. A spent quota may be renewed sooner than the node says.
const LONGEST_PAUSE: Duration = Duration::from_mins(10);
/// How long the only node may refuse a request, or all requests, because of its rate limit.
const PATIENCE: Duration = Duration::from_secs(15);
/// The same if there are other nodes.
const SHORT_PATIENCE: Duration = Duration::from_secs(3);
/// How long status 503 must be the only node's only answer before it counts as down. A command that shares a limit with a
/// busy relayer may be refused for seconds.
const DOWN_AFTER: Duration = Duration::from_secs(10);
/// A node whose refusals of batches push the rate below this probably counts each of their calls. nginx counts requests,
/// and its status 503 never does so.
pub(super) const MIN_RATE_FOR_BATCHES: f64 = MIN_RATE_AFTER_503;

/// A node's HTTP client, throttle and request counters.
#[derive(Debug)]
pub(super) struct Transport {
    /// The URL as configured, which may contain secrets.
    pub url: String,
    /// The URL without its API key or password, for errors and logs.
    pub redacted: String,
    /// Its timeout covers a websocket's handshake, but not the open socket.
    pub http: reqwest::Client,
    pub throttle: Throttle,
    parsed: Url,
    /// Set once the node has demanded a token.
    token: OnceCell<SecretString>,
    /// Times the failover, if there are other nodes.
    failover_clock: Option<Arc<dyn Clock>>,
    limit_warning: Once,
    /// Request counts by RPC method. Each call in a batch counts.
    requests: Mutex<BTreeMap<&'static str, u64>>,
}

/// The refusals that one request has met so far.
#[derive(Default)]
pub(super) struct Refusals {
    paused: Duration,
    /// A gateway may send status 503 after it has passed the request on.
    pub may_have_arrived: bool,
}

struct Response {
    status: StatusCode,
    retry_after: Duration,
    /// Whether the node would show more to a caller with a token.
    invites_token: bool,
    body: Vec<u8>,
}

impl Transport {
    pub(super) fn new(
        url: &str,
        max_per_second: Option<NonZeroU32>,
        failover_clock: Option<Arc<dyn Clock>>,
    ) -> Result<Self, ChainError> {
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
            throttle: Throttle::new(max_per_second),
            token: OnceCell::new(),
            failover_clock,
            limit_warning: Once::new(),
            requests: Mutex::default(),
        })
    }

    pub(super) fn requests(&self) -> BTreeMap<&'static str, u64> {
        let requests = self.requests.lock();
        requests.unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn count(&self, method: Method) {
        let mut requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner);
        let count = requests.entry(method.as_str()).or_default();
        *count = count.saturating_add(1);
    }

    /// Builds the error for a request that got no usable response.
    pub(super) fn failure(&self, reason: String) -> ChainError {
        ChainError::Transport {
            node: self.redacted.clone(),
            reason,
        }
    }

    /// Sends one JSON-RPC call or a batch, and returns the response's body. A request that exceeds the node's rate limit
    /// is repeated at a lower rate.
    pub(super) async fn post(
        &self,
        lane: Lane,
        methods: &[Method],
        json: &str,
        refusals: &mut Refusals,
    ) -> Result<Vec<u8>, ChainError> {
        loop {
            let sent_at = self.wait_for_turn(lane).await?;
            methods.iter().for_each(|method| self.count(*method));
            if let Some(node) = in_process::find(&self.url) {
                return Ok(node.call(json).await);
            }
            let response = self.exchange_in_time(json).await?;
            if response.status == StatusCode::OK {
                self.throttle.accepted();
                return Ok(response.body);
            }
            let may_repeat = self.slow_down(&response, sent_at, refusals);
            let is_too_slow = methods.len() > 1 && self.throttle.rate() < MIN_RATE_FOR_BATCHES;
            if !may_repeat || is_too_slow {
                let error = ChainError::of_http_status(&self.redacted, response.status);
                return Err(error.with_retry_after(response.retry_after));
            }
        }
    }

    fn patience(&self) -> Duration {
        match self.failover_clock {
            Some(_) => SHORT_PATIENCE,
            None => PATIENCE,
        }
    }

    /// Waits for the throttle for as long as the node accepts other requests.
    async fn wait_for_turn(&self, lane: Lane) -> Result<Instant, ChainError> {
        let mut since = Instant::now();
        loop {
            if let Ok(turn) = timeout_at(since + self.patience(), self.throttle.wait(lane)).await {
                return Ok(turn);
            }
            since = self.throttle.limited_since().unwrap_or_else(Instant::now);
            if since.elapsed() >= self.patience() {
                let status = StatusCode::TOO_MANY_REQUESTS;
                return Err(ChainError::of_http_status(&self.redacted, status));
            }
        }
    }

    /// Lowers the rate if the response signals a limit. Returns whether to repeat the request.
    fn slow_down(&self, response: &Response, sent_at: Instant, refusals: &mut Refusals) -> bool {
        let is_503 = response.status == StatusCode::SERVICE_UNAVAILABLE;
        refusals.may_have_arrived |= is_503;
        let pause = response.retry_after.max(match response.status {
            StatusCode::TOO_MANY_REQUESTS => PAUSE_AFTER_429,
            StatusCode::SERVICE_UNAVAILABLE => PAUSE_AFTER_503,
            _ => return false,
        });
        if pause >= self.patience() {
            // No request waits that long, so the node goes into cooldown instead.
            if !is_503 {
                self.throttle.note_block(pause);
                self.warn_of_limit(response.status);
            }
            return false;
        }
        let down_after = DOWN_AFTER.min(self.patience());
        if !is_503 {
            self.throttle.slow_down(sent_at, pause);
        } else if !self
            .throttle
            .slow_down_unless_down(sent_at, pause, down_after)
        {
            return false;
        }
        self.warn_of_limit(response.status);
        refusals.paused += pause;
        refusals.paused < self.patience()
    }

    fn warn_of_limit(&self, status: StatusCode) {
        self.limit_warning.call_once(|| {
            warn!(
                node = self.redacted,
                status = status.as_u16(),
                "the node seems to have a rate limit, so requests will be slower; a relayer's `requests_per_second` \
                 avoids the refusals"
            );
        });
    }

    async fn exchange_in_time(&self, json: &str) -> Result<Response, ChainError> {
        let Some(clock) = &self.failover_clock else {
            return self.exchange(json).await;
        };
        tokio::select! {
            response = self.exchange(json) => response,
            () = clock.sleep(FAILOVER_TIMEOUT) => {
                Err(self.failure(format!("it did not respond for {} s", FAILOVER_TIMEOUT.as_secs())))
            }
        }
    }

    /// Sends the request again with a token if the node demands or invites one. Credentials in the URL are sent as basic
    /// authentication.
    async fn exchange(&self, json: &str) -> Result<Response, ChainError> {
        let had_token = self.token.initialized();
        let response = self.send(json).await?;
        let has_new_token = match response.status {
            _ if had_token => false,
            StatusCode::UNAUTHORIZED => self.fetch_token().await?,
            // The partial answer is the right one for somebody who can't sign in.
            _ => response.invites_token && self.fetch_token().await.unwrap_or(false),
        };
        if has_new_token {
            return self.send(json).await;
        }
        Ok(response)
    }

    async fn send(&self, json: &str) -> Result<Response, ChainError> {
        // reqwest's own errors include the URL, and so perhaps an API key.
        let unreachable =
            |error: reqwest::Error| self.failure(connection_failure(&self.redacted, &error));
        let mut request = self
            .http
            .post(self.parsed.clone())
            .header(CONTENT_TYPE, "application/json")
            .header(ACCEPT_ENCODING, "gzip")
            .body(json.to_owned());
        if let Some(token) = self.token.get() {
            request = request.bearer_auth(token.expose_secret());
        }
        let response = request.send().await.map_err(unreachable)?;
        let (status, retry_after) = (response.status(), retry_after(response.headers()));
        let invites_token = response.headers().contains_key(WWW_AUTHENTICATE);
        let encoding = response.headers().get(CONTENT_ENCODING);
        let is_gzip = encoding.is_some_and(|name| name.as_bytes().eq_ignore_ascii_case(b"gzip"));
        let mut body: Vec<u8> = response.bytes().await.map_err(unreachable)?.into();
        if is_gzip && status == StatusCode::OK {
            body = gunzip(&body).map_err(|reason| self.failure(reason))?;
        }
        Ok(Response {
            status,
            retry_after,
            invites_token,
            body,
        })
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
            retry_after: Duration::ZERO,
            reason,
        })?;
        self.token.get_or_init(async || token.into()).await;
        Ok(true)
    }
}

/// Reads the header `Retry-After`, which is a number of seconds or a date.
fn retry_after(headers: &HeaderMap) -> Duration {
    let header = headers.get(RETRY_AFTER);
    let text = header.and_then(|header| header.to_str().ok());
    let text = text.unwrap_or_default().trim();
    let seconds = text.parse().ok().map(Duration::from_secs);
    let until_date = || {
        let date = httpdate::parse_http_date(text).ok()?;
        date.duration_since(SystemTime::now()).ok()
    };
    let pause = seconds.or_else(until_date).unwrap_or_default();
    pause.min(LONGEST_PAUSE)
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use flate2::Compression;
    use flate2::write::GzEncoder;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;
    use tokio_rustls::TlsAcceptor;
    use tokio_rustls::rustls::ServerConfig;
    use tokio_rustls::rustls::pki_types::PrivateKeyDer;

    use super::*;

    #[test]
    fn a_pause_may_be_given_in_seconds_or_as_a_date() {
        for (header, seconds) in [
            ("30", 30),
            ("18446744073709551615", 600),
            ("Fri, 31 Dec 9999 23:59:59 GMT", 600),
            ("Sun, 06 Nov 1994 08:49:37 GMT", 0),
            ("soon", 0),
        ] {
            let headers = HeaderMap::from_iter([(RETRY_AFTER, header.parse().unwrap())]);
            assert_eq!(retry_after(&headers).as_secs(), seconds, "{header}");
        }
    }

    #[tokio::test]
    async fn a_response_may_be_compressed() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let serve = async {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = Vec::new();
            while !request.ends_with(b"{}") {
                request.push(stream.read_u8().await.unwrap());
            }
            assert!(
                String::from_utf8(request)
                    .unwrap()
                    .contains("accept-encoding: gzip")
            );
            let head = b"HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\n\r\n".to_vec();
            let mut response = GzEncoder::new(head, Compression::fast());
            response.write_all(b"a block").unwrap();
            stream.write_all(&response.finish().unwrap()).await.unwrap();
        };
        let transport = Transport::new(&url, None, None).unwrap();
        let mut refusals = Refusals::default();
        let post = transport.post(Lane::Reads, &[Method::Block], "{}", &mut refusals);
        let (body, ()) = tokio::join!(post, serve);
        assert_eq!(body.unwrap(), b"a block");
    }

    #[tokio::test]
    async fn an_untrusted_certificate_is_named_without_advice_to_use_http() {
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let key = PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into());
        let config = ServerConfig::builder_with_provider(folkmoot_outbound::tls::provider())
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![own.cert.der().clone()], key)
            .unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        let serve = async {
            let (stream, _) = listener.accept().await.unwrap();
            TlsAcceptor::from(Arc::new(config)).accept(stream).await
        };
        let transport = Transport::new(&url, None, None).unwrap();
        let (response, _) = tokio::join!(transport.send("{}"), serve);
        let error = response.err().unwrap().to_string();
        assert!(
            error.contains("SSL_CERT_FILE") && !error.contains("http://"),
            "{error}"
        );
    }
}
