//! The proxy and its switches.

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

/// Another seed than a new one each time.
const SEED: &str = "FOLKMOOT_FAULTS_SEED";

/// Why there is no proxy, or no answer from the node before which it stands.
#[derive(Debug, Error)]
pub enum ProxyError {
    /// No port could be had.
    #[error("no port on 127.0.0.1: {0}")]
    Listen(#[from] std::io::Error),
    /// The seed is no number.
    #[error("{SEED} is no number below 2^64: {0}")]
    Seed(String),
    /// The node does not tell its height.
    #[error("the node at {0} does not tell its height")]
    NoNode(String),
}

/// A proxy before a node. Dropping it ends it, and all connections to it.
#[derive(Debug)]
pub struct Proxy {
    address: SocketAddr,
    state: Arc<State>,
    _stop: DropGuard,
}

impl Proxy {
    /// A proxy before the node with this RPC address, on a port that the system chooses; as good as the node until a fault
    /// is set. The seed of chance is new each time, or that in `FOLKMOOT_FAULTS_SEED`.
    ///
    /// # Errors
    /// No port, or a seed that is no number.
    pub async fn before(url: &str) -> Result<Self, ProxyError> {
        let seed = match std::env::var(SEED) {
            Ok(text) => text.parse().map_err(|_| ProxyError::Seed(text))?,
            Err(_) => RandomState::new().hash_one(url),
        };
        Self::start(url, seed, true).await
    }

    /// The same with a seed of chance, which whoever gives it can tell.
    ///
    /// # Errors
    /// No port.
    pub async fn seeded(url: &str, seed: u64) -> Result<Self, ProxyError> {
        Self::start(url, seed, false).await
    }

    async fn start(url: &str, seed: u64, tells_seed: bool) -> Result<Self, ProxyError> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let node = Node {
            url: url.trim_end_matches('/').to_owned(),
            http: reqwest::Client::new(),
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

    /// Has JSON-RPC requests answered by this function instead of over a connection: for a node in the same process, where
    /// that saves half of all HTTP. What it gives no answer to goes the usual way. The first function given stays.
    pub fn take_shortcut<F>(&self, ask: impl Fn(Value) -> F + Send + Sync + 'static)
    where
        F: Future<Output = Option<Value>> + Send + 'static,
    {
        let shortcut = || Shortcut(Box::new(move |request| Box::pin(ask(request))));
        self.state.node.shortcut.get_or_init(shortcut);
    }

    /// Where requests go, such as `http://127.0.0.1:40123`; the websocket is at `/websocket`.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// The seed of chance.
    pub fn seed(&self) -> u64 {
        self.state.seed
    }

    /// Switches a fault on, beside those that are on. Of several that could show with a request the first set does; only
    /// waits ([`Late`](crate::Fault::Late), [`Held`](crate::Fault::Held)) come before whatever else there is.
    #[expect(
        clippy::print_stderr,
        reason = "who reads of a failed test needs the seed to play it again"
    )]
    pub fn set(&self, fault: impl Into<Rule>) {
        let rule = fault.into();
        if rule.is_chance() && self.state.tells_seed {
            eprintln!("{SEED}={}", self.state.seed);
        }
        self.state.switches().rules.push(rule);
    }

    /// Switches all faults off. What is held stays held by its gate.
    pub fn clear(&self) {
        self.state.switches().rules.clear();
    }

    /// How many requests have come, by method; a websocket that was opened counts as `websocket`, several requests in one
    /// as `batch`.
    pub fn requests(&self) -> BTreeMap<String, u64> {
        self.state.switches().requests.clone()
    }

    /// How many requests were spoilt so far: those with which a fault other than a wait has shown.
    pub fn spoilt(&self) -> u64 {
        self.state.switches().spoilt
    }

    /// The real node's height, whatever faults are on.
    ///
    /// # Errors
    /// The node does not answer.
    pub async fn height(&self) -> Result<u64, ProxyError> {
        let height = real_height(&self.state.node).await;
        height.ok_or_else(|| ProxyError::NoNode(self.state.node.url.clone()))
    }
}
