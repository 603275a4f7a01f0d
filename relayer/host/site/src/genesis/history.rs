//! Completes the journal. It is the web app's only source for the site's blocks once the site has moved.

use std::collections::BTreeSet;

use folkmoot_chain::Client;
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::effective_storage;
use folkmoot_journal::{Follower, Model};
use folkmoot_localnet::ChainFile;

use super::{GenesisError, contracts};
use crate::server::chain_setup;
use crate::{Contracts, Settings, SiteError, SiteHome};

/// Reads the blocks and groups that the journal missed before the site stopped, and returns its read models.
///
/// The chain runs on loopback meanwhile, and makes no empty blocks.
pub(super) async fn complete(
    home: &SiteHome,
    settings: &Settings,
    built_in: &Contracts,
    config: &Config,
) -> Result<Model, GenesisError> {
    let path = home.chain_file();
    let file = ChainFile::open(&path).map_err(SiteError::file(&path))?;
    let groups: BTreeSet<String> = contracts::groups(&file, built_in).collect();
    drop(file);

    let mut chain_config = chain_setup(home, settings, built_in, Vec::new());
    chain_config.idle_blocks = None;
    let chain = folkmoot_localnet::spawn(chain_config).await;
    let chain = chain.map_err(SiteError::from)?;
    let model = read(config, &chain.rpc_url(), &groups).await;
    chain.shutdown().await.map_err(SiteError::from)?;
    model
}

async fn read(
    config: &Config,
    node: &str,
    groups: &BTreeSet<String>,
) -> Result<Model, GenesisError> {
    let client = Client::connect(node).await.map_err(SiteError::from)?;
    let config = effective_storage(config).await.map_err(SiteError::from)?;
    let store = config.journal().map_err(SiteError::from)?.open().await?;
    let mut follower = Follower::open(store, client, config.journal_reads()).await?;
    follower.catch_up(groups).await?;
    Ok(follower.model())
}
