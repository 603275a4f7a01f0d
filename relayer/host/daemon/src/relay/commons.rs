//! Configures the commons, and starts a network's gRPC server and its publisher.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;

use folkmoot_engine::{Context, TaskGroup};
use folkmoot_gateway::topics::Publisher;
use folkmoot_hub::{Hub, Settings};
use folkmoot_runtime::Site;
use folkmoot_server::listen;
use tracing::info;

use super::error::RelayError;
use crate::config::{Config, Provider, broker_address};

/// A relayer's running commons services.
pub struct Serving {
    /// The commons server.
    pub hub: Arc<Hub>,
    /// The address of the gRPC server, if it is enabled.
    pub grpc: Option<SocketAddr>,
    /// Publishes events to the message broker, if one is configured.
    pub publisher: Option<Arc<Publisher>>,
}

pub(super) fn settings(
    config: &Config,
    context: &Context,
    origin: &str,
) -> Result<Settings, RelayError> {
    let commons = config.commons.clone().unwrap_or_default();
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

/// Returns `None` unless a network is configured.
pub(super) async fn serve(
    config: &Config,
    site: Option<&Site>,
    tasks: &mut TaskGroup,
) -> Result<Option<Serving>, RelayError> {
    let (Some(site), Some(commons)) = (site, &config.commons) else {
        return Ok(None);
    };
    let Some(hub) = site.network() else {
        return Ok(None);
    };
    let stop = site.engine.stop_token();
    let mut serving = Serving {
        hub: Arc::clone(hub),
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
                Arc::clone(hub),
                listening.listener,
                config.tls.read_identity()?,
                stop.clone(),
            ),
        );
    }
    if let Some(url) = &commons.broker {
        let publisher = Arc::new(Publisher::new(Arc::clone(hub), broker_address(url)?));
        serving.publisher = Some(Arc::clone(&publisher));
        tasks.spawn("topics", async move {
            stop.run_until_cancelled(publisher.run()).await;
            Ok::<_, Infallible>(())
        });
    }
    Ok(Some(serving))
}
