//! The proxy's public interface: starting it, and turning faults on and off.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, OnceLock};

use serde_json::Value;
use thiserror::Error;
use tokio::net::TcpListener;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::call::{Node, Shortcut};
use crate::heights::real_height;
use crate::state::State;
use crate::{Rule, server};

/// The environment variable that fixes the random seed.
const SEED: &str = "FOLKMOOT_FAULTS_SEED";

/// An error from starting the proxy or querying its node.
#[derive(Debug, Error)]
pub enum ProxyError {
    /// The proxy couldn't bind a port.
    #[error("no port on 127.0.0.1: {0}")]
    Listen(#[from] std::io::Error),
    /// `FOLKMOOT_FAULTS_SEED` isn't a valid number.
    #[error("{SEED} is no number below 2^64: {0}")]
    Seed(String),
    /// The node didn't report its height.
    #[error("the node at {0} does not tell its height")]
    NoNode(String),
}

/// A fault-injecting proxy in front of a node. Dropping it stops the proxy and closes its connections.
#[derive(Debug)]
pub struct Proxy {
    address: SocketAddr,
    state: Arc<State>,
    _stop: DropGuard,
}

impl Proxy {
    /// Starts a proxy on a free port, in front of the node at `url`. It is transparent until a fault is set. The random
    /// seed comes from `FOLKMOOT_FAULTS_SEED`, or is new each time.
    ///
    /// # Errors
    /// Fails if no port is available or the seed isn't a number.
    pub async fn before(url: &str) -> Result<Self, ProxyError> {
        let seed = match std::env::var(SEED) {
            Ok(text) => text.parse().map_err(|_| ProxyError::Seed(text))?,
            Err(_) => RandomState::new().hash_one(url),
        };
        Self::start(url, seed, true).await
    }

    /// Like [`Proxy::before`], but with a given seed, which the proxy doesn't print.
    ///
    /// # Errors
    /// Fails if no port is available.
    pub async fn seeded(url: &str, seed: u64) -> Result<Self, ProxyError> {
        Self::start(url, seed, false).await
    }

    async fn start(url: &str, seed: u64, tells_seed: bool) -> Result<Self, ProxyError> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let node = Node {
            url: url.trim_end_matches('/').to_owned(),
            http: folkmoot_outbound::tls::http_client()
                .build()
                .map_err(std::io::Error::other)?,
            shortcut: OnceLock::new(),
        };
        let state = Arc::new(State::new(node, seed, tells_seed));
        let stop = CancellationToken::new();
        tokio::spawn(server::serve(listener, Arc::clone(&state), stop.clone()));
        Ok(Self {
            address,
            state,
            _stop: stop.drop_guard(),
        })
    }

    /// Forwards JSON-RPC requests by calling `ask`, which halves the HTTP traffic for a node in the same process. If
    /// `ask` returns `None`, the request goes over HTTP. Only the first call to this method has an effect.
    pub fn take_shortcut<F>(&self, ask: impl Fn(Value) -> F + Send + Sync + 'static)
    where
        F: Future<Output = Option<Value>> + Send + 'static,
    {
        let shortcut = || Shortcut(Box::new(move |request| Box::pin(ask(request))));
        self.state.node.shortcut.get_or_init(shortcut);
    }

    /// The proxy's URL, such as `http://127.0.0.1:40123`. The websocket is at `/websocket`.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// The seed that decides which requests random faults affect.
    pub fn seed(&self) -> u64 {
        self.state.seed
    }

    /// Adds a fault to the active ones. If several match a request, the one that was set first applies. Delays
    /// ([`Late`](crate::Fault::Late), [`Held`](crate::Fault::Held)) are the exception: they all apply, before any other
    /// fault.
    pub fn set(&self, fault: impl Into<Rule>) {
        let rule = fault.into();
        if rule.is_chance() && self.state.tells_seed {
            eprintln!("{SEED}={}", self.state.seed);
        }
        self.state.switches().rules.push(rule);
    }

    /// Turns off all faults. Held requests keep waiting until their gate opens.
    pub fn clear(&self) {
        self.state.switches().rules.clear();
    }

    /// Returns the number of requests received, by method. Opening a websocket counts as `websocket`, and a batch
    /// counts as `batch` in addition to its calls.
    pub fn requests(&self) -> BTreeMap<String, u64> {
        self.state.switches().requests.clone()
    }

    /// Returns the number of HTTP requests received. A batch counts once.
    pub fn http_requests(&self) -> u64 {
        self.state.switches().http_requests
    }

    /// Returns the number of requests that a fault has affected, not counting delays.
    pub fn spoilt(&self) -> u64 {
        self.state.switches().spoilt
    }

    /// Returns how often an active [`Blocking`](crate::Fault::Blocking) has begun to block the client.
    pub fn blocks(&self) -> u32 {
        self.state
            .switches()
            .rules
            .iter()
            .map(|rule| rule.blocks)
            .sum()
    }

    /// Returns the real node's height, regardless of the active faults.
    ///
    /// # Errors
    /// Fails if the node doesn't respond.
    pub async fn height(&self) -> Result<u64, ProxyError> {
        let height = real_height(&self.state.node).await;
        height.ok_or_else(|| ProxyError::NoNode(self.state.node.url.clone()))
    }
}
