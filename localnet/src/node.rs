//! Starts and stops a chain together with its RPC server.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use folkmoot_chain::in_process::Registration;
use futures::Stream;
use futures::future::BoxFuture;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio::sync::broadcast::error::RecvError;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::accounts::{DevAccount, WalletError, dev_accounts};
use crate::chain::{self, ChainClient, StartError};
use crate::config::Config;
use crate::filter::TxPart;
use crate::rpc::{self, Backend, RpcError, Source};

/// The chain cannot be started or stopped.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The port can't be bound.
    #[error("listen on 127.0.0.1:{port}: {source}")]
    Listen {
        /// The requested port.
        port: u16,
        /// The error from the operating system.
        source: std::io::Error,
    },
    /// The test accounts can't be derived.
    #[error("test accounts: {0}")]
    Accounts(#[from] WalletError),
    /// The chain failed to start.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The chain failed to stop cleanly.
    #[error("shutdown: {0}")]
    Shutdown(#[from] RpcError),
}

/// A code stored at genesis: its id, contract name and checksum.
pub type Code = (u64, String, [u8; 32]);

/// A running chain. Dropping the handle stops the chain and frees the port.
pub struct Handle {
    address: SocketAddr,
    chain_id: String,
    prefix: String,
    denom: String,
    accounts: Vec<DevAccount>,
    codes: Vec<Code>,
    resumed_at: Option<u64>,
    client: Option<ChainClient>,
    password: rpc::Password,
    in_process: Option<Registration>,
    shutdown: CancellationToken,
    server: Option<JoinHandle<std::io::Result<()>>>,
}

/// Calls a chain from the same process, without a connection.
#[derive(Clone)]
pub struct Caller(ChainClient);

impl Caller {
    /// Handles a JSON-RPC request as the server would. Returns `None` if the request is malformed or has no id.
    pub async fn answer(&self, request: Value) -> Option<Value> {
        rpc::answer(&self.0, rpc::Request::parse(request).ok()?, Source::Program).await
    }

    /// Refuses each new transaction for one of whose parts `filter` returns a reason. It replaces any earlier filter.
    pub fn filter_calls(
        &self,
        filter: impl Fn(TxPart) -> BoxFuture<'static, Option<String>> + Send + Sync + 'static,
    ) {
        self.0.filter_calls(Arc::new(filter));
    }

    /// Produces an empty block now, if the supervisor allows it.
    ///
    /// # Errors
    /// The block can't be stored, or the chain has stopped.
    pub async fn tick(&self) -> Result<(), String> {
        self.0.tick().await.map_err(|error| error.to_string())
    }

    /// Yields after each transaction that created a contract, and whenever one may have been missed.
    pub fn new_contracts(&self) -> impl Stream<Item = ()> + use<> {
        futures::stream::unfold(self.0.notifications(), async |mut notifications| {
            let is_creation = |(key, _): &(String, String)| key == "instantiate._contract_address";
            loop {
                match notifications.recv().await {
                    Ok(notification) if !notification.attributes.iter().any(is_creation) => {}
                    Ok(_) | Err(RecvError::Lagged(_)) => return Some(((), notifications)),
                    Err(RecvError::Closed) => return None,
                }
            }
        })
    }

    /// The RPC and REST routes, without the websocket, for another server to mount. That server
    /// must limit the rate of requests. Calls are answered one at a time, with lower limits on gas and searches.
    ///
    /// Each request needs a [`ChainReader`](folkmoot_chain::read_rule::ChainReader) in its extensions, and gets only what
    /// that caller may see.
    pub fn public_routes(&self) -> axum::Router {
        rpc::public_routes(chain::PublicClient::new(&self.0))
    }
}

/// Starts a chain and its server.
pub async fn spawn(config: Config) -> Result<Handle, Error> {
    let port = config.port;
    let failed = |source| Error::Listen { port, source };
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
        .await
        .map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    let accounts = dev_accounts(config.seed, config.accounts, &config.prefix)?;
    let codes = (1..).zip(&config.codes);
    let codes = codes.map(|(id, code)| (id, code.name.clone(), code.checksum));
    let codes = codes.collect();
    let (chain_id, prefix) = (config.chain_id.clone(), config.prefix.clone());
    let denom = config.denom.clone();
    let password = rpc::Password(config.password.clone());
    let (client, resumed_at) = chain::start(config, accounts.clone(), address.to_string()).await?;
    let shutdown = CancellationToken::new();
    let serving = rpc::serve(listener, client.clone(), password.clone(), shutdown.clone());
    let server = tokio::spawn(serving);
    Ok(Handle {
        address,
        chain_id,
        prefix,
        denom,
        accounts,
        codes,
        resumed_at,
        client: Some(client),
        password,
        in_process: None,
        shutdown,
        server: Some(server),
    })
}

impl Handle {
    /// The JSON-RPC URL, such as `http://127.0.0.1:26657`.
    pub fn rpc_url(&self) -> String {
        match self.password.credentials() {
            Some(credentials) => format!("http://{credentials}@{}", self.address),
            None => format!("http://{}", self.address),
        }
    }

    /// Lets this process's clients of [`Self::rpc_url`] skip the socket.
    pub fn serve_in_process(&mut self) {
        // The earlier registration must end first, because it may have the same URL.
        self.in_process = None;
        let register = |client| Registration::new(self.rpc_url(), Arc::new(client));
        self.in_process = self.client.clone().map(register);
    }

    /// The WebSocket URL, such as `ws://127.0.0.1:26657/websocket`.
    pub fn ws_url(&self) -> String {
        format!("ws://{}/websocket", self.address)
    }

    /// Returns an in-process client for the chain.
    pub fn caller(&self) -> Option<Caller> {
        self.client.clone().map(Caller)
    }

    /// The id that signatures on this chain are bound to.
    pub fn chain_id(&self) -> &str {
        &self.chain_id
    }

    /// The Bech32 prefix of addresses.
    pub fn prefix(&self) -> &str {
        &self.prefix
    }

    /// The denomination that fees are paid in.
    pub fn denom(&self) -> &str {
        &self.denom
    }

    /// The funded test accounts.
    pub fn accounts(&self) -> &[DevAccount] {
        &self.accounts
    }

    /// The codes stored at genesis.
    pub fn codes(&self) -> &[Code] {
        &self.codes
    }

    /// The height at which the chain resumed from its file, or `None` for a new chain.
    pub fn resumed_at(&self) -> Option<u64> {
        self.resumed_at
    }

    /// Stops the chain, and returns once its file is closed and its port is free.
    pub async fn shutdown(mut self) -> Result<(), Error> {
        self.in_process = None;
        let written = match self.client.take() {
            Some(client) => client.stop().await,
            None => Ok(()),
        };
        self.shutdown.cancel();
        if let Some(server) = self.server.take() {
            // Don't wait long for clients that keep their connections open.
            let grace_period = std::time::Duration::from_secs(1);
            let abort = server.abort_handle();
            if tokio::time::timeout(grace_period, server).await.is_err() {
                abort.abort();
            }
        }
        Ok(written?)
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        // Another chain may take the port as soon as the server stops.
        self.in_process = None;
        self.shutdown.cancel();
        if let Some(client) = self.client.take() {
            client.stop_soon();
        }
        if let Some(server) = self.server.take() {
            server.abort();
        }
    }
}
