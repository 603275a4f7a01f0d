//! Starts a relayer: the server, its site, the commons and the webhooks.

use std::pin::Pin;
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_engine::faults::{Faults, NoFaults};
use folkmoot_pages::Pages;
use folkmoot_protocol::links::Links;
use folkmoot_runtime::demo::Demo;
use folkmoot_server::Server;
use folkmoot_services::backups::Backups;
use folkmoot_services::health::Checks;
use folkmoot_services::link_health;

use super::{Hosting, Relay, RelayError, Signers, commons, site, storage, webhooks};
use crate::api::{self, SiteExtension};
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
    /// Makes the site a demo.
    pub demo: Option<Arc<Demo>>,
}

impl Environment {
    /// Describes a relayer that runs by itself, without simulated crashes.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            faults: Arc::new(NoFaults),
            hosting: None,
            backups: None,
            demo: None,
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
        ..
    } = &environment;
    let lock = folkmoot_server::lock(&config.database, config.listen)?;
    let config = &storage::wait_for(config, clock.as_ref()).await?;
    let settings = config.server_config(hosting.is_some())?;
    let (clock, faults) = (Arc::clone(clock), Arc::clone(faults));
    let mut server = Server::open(settings, signers, clock, faults, Some(lock)).await?;
    let checks = Checks::default();
    match hosting {
        Some(hosting) => checks.include(hosting.checks()),
        // A site with its own chain keeps its own record of where each database is.
        None => storage::remember(config),
    }

    let (site, connection) = if let Some(settings) = &config.pages {
        let origin = config.origin(server.address());
        let connector = server.connector(origin.clone());
        let site = site::open(
            config,
            settings,
            origin,
            connector,
            &environment,
            checks.clone(),
        );
        let site = Box::pin(site).await?;
        site.spawn_jobs(&mut server.tasks);
        let connection = site.connection();
        (Some(site), connection)
    } else {
        let connection = server.connector(config.peers.own.clone()).connect(None);
        connection.links.load().await;
        (None, connection)
    };
    let links = connection.links.clone();
    checks.watch_all(link_health::NAME, move || {
        let statuses = links.statuses().into_iter();
        statuses.map(link_health::check).collect()
    });
    let commons = commons::serve(config, site.as_deref(), &mut server.tasks).await?;

    // The other half of the connections is reserved for voting.
    let max_streams = config.limits.max_connections / 2;
    let pages = site.clone().map(|site| Pages::new(site, max_streams));
    let extension = SiteExtension {
        pages: pages.clone(),
        checks,
    };
    let api = server.api(connection, Arc::new(extension));
    let webhooks = webhooks::spawn(config, &api, site.clone(), &mut server)?;
    let routes = api::routes(&api, pages, hosting.clone());
    Ok(Relay {
        relayer: server.start(api, routes),
        site,
        commons,
        webhooks,
    })
}
