//! Starts a relayer: the engine, its links and its two HTTP servers.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;

use axum::Router;
use folkmoot_chain::clock::Clock;
use folkmoot_engine::faults::Faults;
use folkmoot_engine::intake::IntakeSettings;
use folkmoot_engine::links::TransportSettings;
use folkmoot_engine::{Connection, Connector, Engine, Signers, TaskGroup};
use folkmoot_outbound::{GuardedClient, Policy};
use folkmoot_store::{Lock, Source};
use futures::future::BoxFuture;
use tokio_util::task::AbortOnDropHandle;
use tracing::info;

use crate::api::{self, Api};
use crate::config::Config;
use crate::error::ServerError;
use crate::extension::{Extension, NoExtension};
use crate::listener::{Listening, listen};
use crate::relayer::Relayer;

/// The proxy contract, which a relayer uploads for its first link.
pub static PROXY_WASM: &[u8] = include_bytes!("../files/folkmoot_proxy.wasm");

/// Starts a relayer without a site. It waits for an unreachable node or a locked database.
///
/// The future is boxed, because it is too large for the stack of a caller that starts several relayers.
///
/// # Errors
/// A failure that waiting can't fix.
pub fn start(
    config: &Config,
    signers: Signers,
    clock: Arc<dyn Clock>,
    faults: Arc<dyn Faults>,
) -> BoxFuture<'_, Result<Relayer, ServerError>> {
    Box::pin(async move {
        let lock = match &config.engine.database {
            Source::File(database) => Some(lock(database, config.listen)?),
            _ => None,
        };
        let mut server = Server::open(config.clone(), signers, clock, faults, lock).await?;
        let own_url = config.engine.peers.own.clone();
        let connection = server.connector(own_url).connect(None);
        connection.links.load().await;
        let api = server.api(connection, Arc::new(NoExtension));
        let routes = api.routes(|routes| routes);
        let routes = routes.fallback_service(api.not_found());
        Ok(server.start(api, routes))
    })
}

/// Keeps a second relayer off a database until the lock is dropped.
///
/// # Errors
/// Another process holds the lock.
pub fn lock(database: &Path, listen: SocketAddr) -> Result<Lock, ServerError> {
    let process = std::process::id();
    let holder = format!("process {process}, whose API is to listen at {listen}");
    Ok(Lock::take(database, &holder)?)
}

/// A relayer that is connected and listening, but neither runs a job nor answers a request until [`Server::start`].
pub struct Server {
    /// A site adds its own tasks here, so that all stop together.
    pub tasks: TaskGroup,
    config: Config,
    engine: Engine,
    members: Listening,
    operator: Listening,
    lock: Option<Lock>,
}

impl Server {
    /// Opens the engine, and binds both addresses. The relayer holds `lock` until it is dropped.
    ///
    /// # Errors
    /// A failure that waiting can't fix.
    pub async fn open(
        config: Config,
        signers: Signers,
        clock: Arc<dyn Clock>,
        faults: Arc<dyn Faults>,
        lock: Option<Lock>,
    ) -> Result<Self, ServerError> {
        let engine = if config.has_own_chain {
            Box::pin(Engine::open_on_site(&config.engine, signers, clock, faults)).await?
        } else {
            Box::pin(Engine::open(&config.engine, signers, clock, faults)).await?
        };
        let (handle, from) = (engine.handle(), engine.start_height());
        let members = listen(config.listen).await?;
        let operator = listen(config.admin_listen).await?;
        let (api, admin) = (members.address, operator.address);
        info!(chain = handle.context().client.chain_id(), from, %api, %admin, "ready");
        Ok(Self {
            tasks: TaskGroup::new(handle.stop_token()),
            config,
            engine,
            members,
            operator,
            lock,
        })
    }

    /// Returns the engine, which isn't running yet.
    pub const fn engine(&self) -> &Engine {
        &self.engine
    }

    /// Returns the address for members, with the port that the system has chosen.
    pub const fn address(&self) -> SocketAddr {
        self.members.address
    }

    /// Prepares the intake and the links. Other sites reach this one at `own_url`, which may be empty. Call this once.
    pub fn connector(&mut self, own_url: String) -> Connector {
        let config = &self.config;
        let intake = IntakeSettings {
            max_acts_per_day: config.limits.max_acts_per_day,
            requests_per_second: config.engine.requests_per_second,
            signs_receipts: config.has_own_chain,
        };
        let policy = Policy::of_site(&own_url)
            .allowing(&config.links.private_sites)
            .trusting(&config.authorities);
        let links = TransportSettings {
            own_url,
            enabled: config.links.enabled,
            blocked: config.links.blocked_sites.clone(),
            client: GuardedClient::new(policy),
            wasm: PROXY_WASM,
        };
        let (connector, ballot_writer) = self.engine.connector(intake, links);
        let stop = connector.engine().stop_token();
        self.tasks.spawn("ballot writer", ballot_writer.run(stop));
        connector
    }

    /// Returns the state of the relayer's handlers, which also builds their routes.
    pub fn api(&self, connection: Connection, extension: Arc<dyn Extension>) -> Api {
        Api::new(&self.config, self.engine.handle(), connection, extension)
    }

    /// Starts the engine and the links, and serves `routes` to members. They should include [`Api::routes`].
    pub fn start(self, api: Api, routes: Router) -> Relayer {
        let (mut tasks, engine) = (self.tasks, self.engine.handle());
        let scheme = match self.config.tls {
            Some(_) => "https",
            None => "http",
        };
        self.engine.spawn(&mut tasks);
        let links = api.links.clone();
        tasks.spawn("links", links.clone().serve_all());
        let members = api::serve(api.clone(), self.members.listener, self.config.tls, routes);
        tasks.spawn("api", members);
        tasks.spawn("admin", api::serve_operator(api, self.operator.listener));
        Relayer {
            api: format!("{scheme}://{}", self.members.address),
            listen: self.members.address,
            admin: self.operator.address,
            engine,
            links,
            tasks: AbortOnDropHandle::new(tokio::spawn(tasks.run())),
            _lock: self.lock,
        }
    }
}
