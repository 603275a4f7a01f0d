//! Starts a relayer: the engine, the web app, the commons and the HTTP servers.

use std::pin::Pin;
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_engine::faults::{Faults, NoFaults};
use folkmoot_engine::{Engine, TaskGroup};
use folkmoot_services::backups::Backups;
use folkmoot_store::Lock;
use tokio_util::task::AbortOnDropHandle;
use tracing::info;

use super::listener::listen;
use super::{Hosting, Relay, RelayError, Signers, commons, links, site, storage, webhooks};
use crate::api::{self, AppState};
use crate::config::Config;

/// The parts of a relayer that its caller supplies, and that no setting describes.
pub struct Environment {
    /// Times every wait and deadline.
    pub clock: Arc<dyn Clock>,
    /// Hooks at which tests simulate a crash.
    pub faults: Arc<dyn Faults>,
    /// Set by a site that runs its own chain.
    pub hosting: Option<Hosting>,
    /// Makes the backups and off-site copies of a relayer that has the web app.
    pub backups: Option<Arc<dyn Backups>>,
}

impl Environment {
    /// Describes a relayer that runs by itself, without simulated crashes.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            faults: Arc::new(NoFaults),
            hosting: None,
            backups: None,
        }
    }
}

/// Starts a relayer. It waits for an unreachable node or a locked database.
///
/// The future is boxed, because it is too large for the stack of a caller that starts several relayers.
///
/// # Errors
/// A failure that waiting can't fix.
pub fn start(
    config: &Config,
    signers: Signers,
    environment: Environment,
) -> Pin<Box<dyn Future<Output = Result<Relay, RelayError>> + Send + '_>> {
    Box::pin(assemble(config, signers, environment))
}

async fn assemble(
    config: &Config,
    signers: Signers,
    environment: Environment,
) -> Result<Relay, RelayError> {
    let Environment {
        clock,
        faults,
        hosting,
        backups,
    } = environment;
    let lock = lock_database(config)?;
    let config = &storage::wait_for(config, clock.as_ref()).await?;
    let settings = config.engine_settings()?;
    let engine = match hosting {
        Some(_) => Box::pin(Engine::open_on_site(&settings, signers.keys, clock, faults)).await?,
        None => Box::pin(Engine::open(&settings, signers.keys, clock, faults)).await?,
    };
    // A site keeps its own record of where each database is.
    if hosting.is_none() {
        storage::remember(config);
    }
    let (handle, from) = (engine.handle(), engine.start_height());
    let members = listen(config.listen).await?;
    let operator = listen(config.admin_listen).await?;
    let (api, admin) = (members.address, operator.address);
    info!(chain = handle.context().client.chain_id(), from, %api, %admin, "ready");

    let stop = handle.stop_token();
    let mut tasks = TaskGroup::new(stop.clone());
    let transport = engine.open_links(links::settings(config, api)?).await;
    let (mut state, batch_writer) =
        AppState::new(config, handle.clone(), transport.clone(), hosting);
    let site = site::open(config, &mut state, api).await?;
    let commons = commons::launch(config, state.hub.clone(), &mut tasks, &stop).await?;
    if let Some((pages, indexer)) = site.clone() {
        if let Some(backups) = backups {
            pages.set_backups(backups).await;
            tasks.spawn("backups", site::keep_backups(pages.clone(), stop.clone()));
        }
        site::spawn(config, pages, indexer, &handle, &mut tasks);
    }
    let webhooks = webhooks::spawn(config, &state, site.as_ref(), &engine, api, &mut tasks)?;
    engine.spawn(&mut tasks);
    let pages = site.as_ref().map(|(pages, _)| pages.clone());
    links::spawn(&state, pages.as_ref(), &mut tasks);
    let tls = api::acceptor(&config.tls)?;
    let serving = api::serve(members.listener, tls, state.clone(), pages, stop.clone());
    tasks.spawn("api", serving);
    let serving = api::serve_operator(operator.listener, state, stop.clone());
    tasks.spawn("admin", serving);
    tasks.spawn("ballot writer", batch_writer.run(stop));

    let relay = Relay {
        api: format!("{}://{api}", config.tls.scheme()),
        listen: api,
        admin,
        engine: handle,
        links: transport,
        site,
        commons,
        webhooks,
        tasks: AbortOnDropHandle::new(tokio::spawn(tasks.run())),
        _lock: lock,
    };
    if let (Some(pages), Some(endpoints)) = (relay.pages(), &config.endpoints) {
        pages.suggest_chain(endpoints.clone());
    }
    Ok(relay)
}

fn lock_database(config: &Config) -> Result<Lock, RelayError> {
    let holder = format!(
        "process {}, whose API is to listen at {}",
        std::process::id(),
        config.listen
    );
    Ok(Lock::take(&config.database, &holder)?)
}
