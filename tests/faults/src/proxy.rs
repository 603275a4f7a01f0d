//! The proxy and its switches.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use serde_json::{Value, json};
use thiserror::Error;
use tokio::net::TcpListener;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::answer::{Kept, Reply, misbehave};
use crate::call::{Call, Node, Shortcut};
use crate::heights::real_height;
use crate::{Fault, Rule, server};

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
        let state = Arc::new(State {
            node: Node {
                url: url.trim_end_matches('/').to_owned(),
                http: reqwest::Client::new(),
                shortcut: OnceLock::new(),
            },
            seed,
            tells_seed,
            kept: Kept::default(),
            switches: Mutex::default(),
        });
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
    /// waits ([`Fault::Late`], [`Fault::Held`]) come before whatever else there is.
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

/// What the proxy's connections share.
#[derive(Debug)]
pub(crate) struct State {
    pub node: Node,
    seed: u64,
    /// Whether the seed is printed when chance comes in.
    tells_seed: bool,
    kept: Kept,
    switches: Mutex<Switches>,
}

#[derive(Debug, Default)]
struct Switches {
    rules: Vec<Rule>,
    requests: BTreeMap<String, u64>,
    spoilt: u64,
}

impl State {
    fn switches(&self) -> MutexGuard<'_, Switches> {
        self.switches.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a request, and says what shows with it: waits, and at most one other fault.
    fn take(&self, call: &Call) -> Vec<Fault> {
        let mut switches = self.switches();
        let Switches {
            rules,
            requests,
            spoilt,
        } = &mut *switches;
        let nth = requests.entry(call.method.clone()).or_default();
        *nth += 1;
        let (mut waits, mut other) = (Vec::new(), None);
        for rule in rules {
            let is_wait = matches!(rule.fault, Fault::Late(_) | Fault::Held(_));
            if (is_wait || other.is_none()) && rule.takes(call, *nth, self.seed) {
                match is_wait {
                    true => waits.push(rule.fault.clone()),
                    false => other = Some(rule.fault.clone()),
                }
            }
        }
        *spoilt += u64::from(other.is_some());
        waits.extend(other);
        waits
    }

    /// Whether sockets are silent just now.
    pub(crate) fn is_silent(&self) -> bool {
        let switches = self.switches();
        let mut faults = switches.rules.iter().map(|rule| &rule.fault);
        faults.any(|fault| matches!(fault, Fault::Stalled { .. }))
    }

    /// Counts and answers a request. A websocket that may be opened has an empty answer.
    pub(crate) async fn answer(&self, call: Call) -> Reply {
        for fault in self.take(&call) {
            match fault {
                Fault::Late(by) => tokio::time::sleep(by).await,
                Fault::Held(gate) => gate.pass().await,
                Fault::Stalled { .. } if call.method == "websocket" => {}
                other => return misbehave(&self.node, &self.kept, &other, call).await,
            }
        }
        if call.method == "websocket" {
            return Reply::Whole(crate::call::Answer::json(200, &json!({})));
        }
        Reply::Whole(self.kept.keep(&call, call.ask(&self.node).await))
    }
}
