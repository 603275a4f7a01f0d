//! Opens the site that a configuration describes.

use std::sync::Arc;

use folkmoot_chain::Client;
use folkmoot_engine::Connector;
use folkmoot_runtime::{ChainEndpoints, Options, Settings, Site};
use folkmoot_services::health::Checks;
use folkmoot_words::Denomination;
use tracing::warn;

use super::{Environment, RelayError, commons};
use crate::coin_names;
use crate::config::{self, Config};

pub(super) async fn open(
    config: &Config,
    site: &config::Site,
    origin: String,
    connector: Connector,
    environment: &Environment,
    checks: Checks,
) -> Result<Arc<Site>, RelayError> {
    let context = connector.engine().context().clone();
    let hosting = environment.hosting.as_ref();
    let own_chain = hosting.map(|_| format!("{origin}/rpc"));
    let own_chain = own_chain.map(|rpc| ChainEndpoints::new(&rpc, &rpc));
    let options = Options {
        database: config.pages_database()?,
        journal: config.journal_settings()?,
        commons: commons::settings(config, &context, &origin)?,
        settings: Settings {
            origin,
            chain_id: context.client.chain_id().to_owned(),
            prefix: config.prefix.clone(),
            denom: context.accounts.denom().to_owned(),
            denominations: denominations(&context.client, site).await.into(),
            founders: site.founders.clone(),
            code_id: site.code_id,
            endpoints: config.endpoints.clone().or(own_chain),
        },
        mail: site.mail.clone(),
        mail_view: folkmoot_pages::mail_view,
        checks,
        host: hosting.map(|hosting| Arc::clone(&hosting.host)),
        backups: environment.backups.clone(),
        demo: environment.demo.clone(),
    };
    Ok(Site::open(connector, options).await?)
}

/// Returns the configured names of coins, and then the chain's own.
async fn denominations(client: &Client, site: &config::Site) -> Vec<Denomination> {
    let read = coin_names::read(client, &site.denominations).await;
    read.unwrap_or_else(|error| {
        warn!(%error, "the chain's names for its coins can't be read, and won't be shown until a restart");
        site.denominations.clone()
    })
}
