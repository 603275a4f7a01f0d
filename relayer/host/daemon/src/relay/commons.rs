//! Starts the commons server inside a relayer.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;

use folkmoot_chain::clock::wait_for;
use folkmoot_engine::{Context, TaskGroup};
use folkmoot_gateway::topics::Publisher;
use folkmoot_hub::{Hub, Location, OnDemand, OpenError, Settings};
use tokio_util::sync::CancellationToken;
use tracing::info;

use super::error::RelayError;
use super::indexer::Indexer;
use super::listener::listen;
use crate::api::LocalClient;
use crate::config::{Commons, Config, Provider, broker_address};

/// A relayer's running commons services.
pub struct Serving {
    /// The commons server.
    pub hub: Arc<Hub>,
    /// The address of the gRPC server, if it is enabled.
    pub grpc: Option<SocketAddr>,
    /// Publishes events to the message broker, if one is configured.
    pub publisher: Option<Arc<Publisher>>,
}

fn settings(
    config: &Config,
    context: &Context,
    origin: &str,
    commons: Commons,
) -> Result<Settings, RelayError> {
    Ok(Settings {
        network: commons.network,
        origin: origin.to_owned(),
        prefix: config.prefix.clone(),
        database: config.commons_database()?,
        journal: config.journal()?,
        peers: commons.federation,
        admins: commons.admins,
        auditors: commons.auditors,
        provider: commons.provider.map(Provider::reveal).transpose()?,
        authorities: config.tls.read_authorities()?,
        former_accounts: context.accounts.former().to_vec(),
    })
}

/// Prepares the commons that joint ventures switch on themselves, and opens it if they have.
pub(super) async fn on_demand(
    config: &Config,
    context: &Context,
    origin: &str,
    indexer: &Indexer,
    client: LocalClient,
) -> Result<Arc<OnDemand>, RelayError> {
    let settings = settings(config, context, origin, Commons::default())?;
    let is_postgres = matches!(settings.database, Location::Postgres(_));
    let commons = OnDemand::new(
        settings,
        context.client.clone(),
        indexer.model(),
        Arc::new(client),
        Arc::clone(&context.clock),
    );
    let is_transient = |error: &OpenError| is_postgres && error.is_retry();
    let opened = wait_for("PostgreSQL", context.clock.as_ref(), is_transient, || {
        commons.open_if_used()
    });
    opened.await.map_err(Box::new)?;
    Ok(Arc::new(commons))
}

/// Runs the background jobs from the moment when the commons is opened.
pub(super) async fn run_on_demand(
    commons: Arc<OnDemand>,
    stop: CancellationToken,
) -> Result<(), String> {
    match stop.run_until_cancelled(commons.wait()).await {
        Some(hub) => run(Arc::clone(hub), stop).await,
        None => Ok(()),
    }
}

async fn run(hub: Arc<Hub>, stop: CancellationToken) -> Result<(), String> {
    match stop.run_until_cancelled(hub.run()).await {
        Some(()) => Err("its writer has died".to_owned()),
        None => hub
            .keep_refusals()
            .await
            .map_err(|refusal| refusal.to_string()),
    }
}

/// Opens the commons, waiting for PostgreSQL if necessary. Returns `None` if no network is configured.
pub(super) async fn open(
    config: &Config,
    context: &Context,
    origin: &str,
    indexer: &Indexer,
    client: LocalClient,
) -> Result<Option<Arc<Hub>>, RelayError> {
    let Some(commons) = config.commons.clone() else {
        return Ok(None);
    };
    let settings = settings(config, context, origin, commons)?;
    let client = Arc::new(client);
    let is_postgres = matches!(settings.database, Location::Postgres(_));
    let is_transient = |error: &OpenError| is_postgres && error.is_retry();
    let hub = wait_for("PostgreSQL", context.clock.as_ref(), is_transient, || {
        Hub::open(
            settings.clone(),
            context.client.clone(),
            indexer.model(),
            client.clone(),
            Arc::clone(&context.clock),
        )
    });
    Ok(Some(hub.await.map_err(Box::new)?))
}

/// Starts the commons' background tasks.
pub(super) async fn launch(
    config: &Config,
    hub: Option<Arc<Hub>>,
    tasks: &mut TaskGroup,
    stop: &CancellationToken,
) -> Result<Option<Serving>, RelayError> {
    let Some((hub, commons)) = hub.zip(config.commons.as_ref()) else {
        return Ok(None);
    };
    let mut serving = Serving {
        hub: Arc::clone(&hub),
        grpc: None,
        publisher: None,
    };
    if let Some(address) = commons.grpc_listen {
        let listening = listen(address).await?;
        info!(grpc = %listening.address, "serving gRPC");
        serving.grpc = Some(listening.address);
        tasks.spawn(
            "grpc",
            folkmoot_gateway::grpc::serve(
                Arc::clone(&hub),
                listening.listener,
                config.tls.read_identity()?,
                stop.clone(),
            ),
        );
    }
    if let Some(url) = &commons.broker {
        let (publisher, stop) = (
            Arc::new(Publisher::new(Arc::clone(&hub), broker_address(url)?)),
            stop.clone(),
        );
        serving.publisher = Some(Arc::clone(&publisher));
        tasks.spawn("topics", async move {
            stop.run_until_cancelled(publisher.run()).await;
            Ok::<_, Infallible>(())
        });
    }
    tasks.spawn("commons", run(hub, stop.clone()));
    Ok(Some(serving))
}
