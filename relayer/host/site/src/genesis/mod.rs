//! Moves a site to a network of wasmd validators, by exporting its chain as their genesis file.
//!
//! The network keeps the chain id and continues at the next height, because signatures are bound to the id and
//! electorates are stored by height.

mod accounts;
mod contracts;
mod error;
mod history;
mod interruptions;
mod relay_config;
mod staking;
mod template;
mod validators;

use std::io::Write;
use std::path::{Path, PathBuf};

use chrono::{DateTime, SecondsFormat};
use folkmoot_journal::Model;
use folkmoot_localnet::ChainFile;
use folkmoot_rules::Status;
use serde::Serialize;
use sha2::{Digest, Sha256};
use tempfile::NamedTempFile;

use crate::home::write_private;
use crate::{Contracts, Settings, SiteError, SiteHome};
pub use accounts::LeftOut;
pub use error::GenesisError;
use template::Template;
use validators::Validator;

/// The name under which the site's own `relay.toml` is kept.
const FORMER_CONFIG: &str = "relay.before-move.toml";
/// wasmd's default is no limit, with which one transaction could stall a network whose gas is free.
const MAX_BLOCK_GAS: u64 = 1_000_000_000;

/// What [`export`] did.
#[derive(Debug, Serialize)]
pub struct Moved {
    /// The genesis file.
    pub file: PathBuf,
    /// The file's SHA-256 in hexadecimal, for the validators to compare.
    pub sha256: String,
    /// The id of both the site's chain and the network.
    pub chain_id: String,
    /// The network's first block, one above the site's last.
    pub initial_height: u64,
    /// The validators' names.
    pub validators: Vec<String>,
    /// How many groups were exported.
    pub groups: usize,
    /// How many of the site's accounts were exported, including those of groups.
    pub accounts: usize,
    /// The deadlines of the open proposals in Unix seconds, earliest first. They do not pause for the move.
    pub open_deadlines: Vec<u64>,
    /// Coins that the network does not have.
    pub left_out: Vec<LeftOut>,
    /// The configuration for `folkmoot relay`.
    pub relay_config: PathBuf,
    /// Where the site's own `relay.toml` is now, if it had one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_relay_config: Option<PathBuf>,
}

/// Writes a stopped site's chain to the new genesis `file`, configures its home for `folkmoot relay`, and marks the
/// site as moved.
///
/// `validators` is a TOML file of public keys, and `template` the genesis file that `wasmd init` writes. The same site
/// and inputs give the same bytes. The site is not marked if an input is refused.
///
/// `earlier_proxies` has the wasm files of earlier releases, with which the site's links may have been made.
pub async fn export(
    home: &SiteHome,
    built_in: &Contracts,
    earlier_proxies: &[&'static [u8]],
    validators: &Path,
    template: &Path,
    file: &Path,
) -> Result<Moved, GenesisError> {
    let _lock = home.lock().await.map_err(|error| match error {
        SiteError::AlreadyRunning(folder) => GenesisError::Running(folder),
        other => other.into(),
    })?;
    let settings = Settings::read_or_new(home)?;
    let (relay_config, former) = (home.home().config(), home.path(FORMER_CONFIG));
    let former_relay_config = relay_config.exists().then_some(former);
    refuse_existing(file)?;
    (former_relay_config.as_deref()).map_or(Ok(()), refuse_existing)?;
    let validators = validators::read(validators, open_chain(home)?.prefix())?;
    let mut template = Template::read(template)?;
    let nodes = validators.iter().filter_map(|one| one.rpc.as_deref());
    let nodes: Vec<&str> = nodes.collect();
    let config = settings.relayer_config_for(home, &nodes)?;

    let model = history::complete(home, &settings, built_in, &config).await?;
    let outages = open_chain(home)?.outages()?;
    interruptions::refuse_held_back(&model, &config, outages).await?;
    let chain = open_chain(home)?;
    if model.now.height.0 != chain.height() {
        let (journal, chain) = (model.now.height.0, chain.height());
        return Err(GenesisError::JournalBehind { journal, chain });
    }
    refuse_uncounted_ballots(&model)?;
    write_network(&mut template, &chain, &validators)?;
    let accounts = accounts::write(&mut template, &chain, &validators)?;
    let groups = contracts::write(
        &mut template,
        &chain,
        &model,
        built_in,
        earlier_proxies,
        &validators,
    )?;
    let addresses = contracts::groups(&chain, built_in);
    let relay_text = relay_config::text(home, &settings, &config, &nodes, addresses)?;
    chain.check()?;
    let (staged, sha256) = stage(&template, file).map_err(SiteError::file(file))?;

    let moved = Moved {
        file: file.to_owned(),
        sha256,
        chain_id: chain.chain_id().to_owned(),
        initial_height: chain.height() + 1,
        validators: validators.iter().map(|one| one.name.clone()).collect(),
        groups,
        accounts: accounts.count,
        open_deadlines: open_deadlines(&model),
        left_out: accounts.left_out,
        relay_config,
        former_relay_config,
    };
    commit(home, settings, &moved, &relay_text, staged)?;
    Ok(moved)
}

fn open_chain(home: &SiteHome) -> Result<ChainFile, SiteError> {
    let path = home.chain_file();
    ChainFile::open(&path).map_err(SiteError::file(&path))
}

fn refuse_existing(path: &Path) -> Result<(), GenesisError> {
    match path.symlink_metadata() {
        Ok(_) => Err(GenesisError::Exists(path.to_owned())),
        Err(_) => Ok(()),
    }
}

/// A secret vote that has no ballots yet can continue on the network.
fn refuse_uncounted_ballots(model: &Model) -> Result<(), GenesisError> {
    for group in model.groups.values() {
        let uncounted = group.proposals().find(|proposal| {
            proposal.view.status == Status::Open
                && proposal.formalities().is_some_and(|found| found.secret)
                && !proposal.box_ballots().is_empty()
        });
        if let Some(proposal) = uncounted {
            return Err(GenesisError::SecretVote {
                group: group.address().to_owned(),
                proposal: proposal.view.proposal.0,
            });
        }
    }
    Ok(())
}

/// Writes where the network starts, and who runs it.
fn write_network(
    template: &mut Template,
    chain: &ChainFile,
    validators: &[Validator],
) -> Result<(), GenesisError> {
    // The first block has the genesis time, so it must be later than the site's last block.
    let time = DateTime::from_timestamp_nanos((chain.time_nanos() + 1_000_000_000).cast_signed());
    let time = time.to_rfc3339_opts(SecondsFormat::Secs, true);
    let max_gas = MAX_BLOCK_GAS.to_string();
    template.set("/chain_id", chain.chain_id().into())?;
    template.set("/initial_height", (chain.height() + 1).into())?;
    template.set("/genesis_time", time.as_str().into())?;
    template.set("/consensus/params/block/max_gas", max_gas.into())?;
    staking::write(template, validators, &time)
}

fn open_deadlines(model: &Model) -> Vec<u64> {
    let proposals = model.groups.values().flat_map(|group| group.proposals());
    let open = proposals.filter(|proposal| proposal.view.status == Status::Open);
    let mut deadlines: Vec<u64> = open.map(|proposal| proposal.view.deadline).collect();
    deadlines.sort_unstable();
    deadlines
}

/// Writes the document to a temporary file beside `file`, and returns that with its SHA-256.
fn stage(template: &Template, file: &Path) -> std::io::Result<(NamedTempFile, String)> {
    let bytes = serde_json::to_vec(template.document())?;
    let mut staged = NamedTempFile::new_in(file.parent().unwrap_or(Path::new(".")))?;
    staged.write_all(&bytes)?;
    staged.as_file().sync_all()?;
    Ok((staged, hex::encode(Sha256::digest(&bytes))))
}

/// Marks the site before the genesis file appears, so that a crash can't leave two usable chains with one id.
fn commit(
    home: &SiteHome,
    mut settings: Settings,
    moved: &Moved,
    relay_text: &str,
    staged: NamedTempFile,
) -> Result<(), SiteError> {
    settings.moved_at_height = Some(moved.initial_height);
    settings.write(home)?;
    if let Some(former) = &moved.former_relay_config {
        std::fs::rename(&moved.relay_config, former).map_err(SiteError::file(former))?;
    }
    write_private(&moved.relay_config, relay_text.as_bytes())?;
    let persisted = staged.persist_noclobber(&moved.file);
    persisted.map(drop).map_err(SiteError::file(&moved.file))
}
