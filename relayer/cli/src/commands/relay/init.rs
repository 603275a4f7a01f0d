//! `folkmoot relay init`: writes a commented configuration file, filled in from the chain and the keystore.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::Args;
use cosmos_sdk_proto::cosmos::auth::v1beta1::{Bech32PrefixRequest, Bech32PrefixResponse};
use cosmos_sdk_proto::cosmos::base::node::v1beta1::{ConfigRequest, ConfigResponse};
use folkmoot_api::wallet::Holder;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{KeyKind, KeyName};
use folkmoot_chain::{ChainError, Client, FeeMarket, Node};
use folkmoot_daemon::config::{Known, MAX_GROUPS, UncheckedGroup, example};
use folkmoot_private_files as private_files;
use secrecy::ExposeSecret;
use serde::Serialize;

use super::check::accounts::how_to_open_account;
use crate::args::{ChainArgs, KeystoreArgs};
use crate::chain::code::{CodeArgs, code_to_search};
use crate::chain::reader::Reader;
use crate::keystore::address_of;
use crate::output::{Report, bold, warn};
use crate::signing::site_login::site_of_node;
use crate::{CliError, Output, display};

#[derive(Args, Debug)]
pub struct InitArgs {
    /// The file to write [default: relay.toml in the home folder]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The denomination to pay fees in [default: the only one that the node accepts]
    #[arg(long, env = "FOLKMOOT_DENOM")]
    denom: Option<String>,
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    keys: KeystoreArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Written {
    config: PathBuf,
    chain_id: String,
    /// The groups whose charters name an account in the keystore.
    groups: Vec<UncheckedGroup>,
    carrier: Option<KeyName>,
    /// The settings that couldn't be detected, with advice for each.
    missing: Vec<String>,
    restore_code: String,
}

/// Writes the configuration. An existing file is never overwritten.
pub async fn run(args: InitArgs, output: &mut Output) -> Result<(), CliError> {
    let path = match &args.config {
        Some(path) => path.clone(),
        None => args.keys.home.find()?.config(),
    };
    if path.exists() {
        return Err(CliError::refused(format!(
            "the configuration {} already exists and was not changed: choose another file with --config FILE",
            path.display()
        )));
    }
    let client = Client::connect(&args.chain.node).await?;
    let (mut known, prefix) = chain_settings(&client, &args.chain, args.denom.as_deref()).await?;
    if let Some(keystore) = &args.keys.keystore {
        let keystore = std::path::absolute(keystore).map_err(CliError::file(keystore))?;
        known.text("keystore", &keystore.display().to_string());
    }
    if let Some(file) = &args.keys.passphrase_file {
        let file = std::path::absolute(file).map_err(CliError::file(file))?;
        known.text("passphrase_file", &file.display().to_string());
    }
    let mut missing = Vec::new();
    let keys = accounts(&args.keys, &prefix)?;
    match groups(&client, &args.code, &keys).await {
        Ok(found) => known.groups = found,
        Err(error) => missing.push(format!("can't list the groups: {}", error.chain())),
    }
    if known.groups.is_empty() {
        let reason = "no group's rules name an account of your keys: add one with `folkmoot propose GROUP --amend-charter FILE` \
                      (group_accounts), or create a group with --group-account";
        missing.push(reason.to_owned());
    }
    let carrier = carrier(&keys, &known.groups);
    for (address, key) in &keys {
        if Some(key) == carrier.as_ref() && client.account(address).await?.is_none() {
            missing.push(format!(
                "{key} has no account yet: {}",
                how_to_open_account(&client, address).await?
            ));
        }
    }
    match &carrier {
        Some(key) => known.text("carrier", key.as_str()),
        None => missing.push(
            "no carrier is set: create a key with `folkmoot keys new relayer`, and set `carrier` to its name"
                .to_owned(),
        ),
    }
    write(&path, &example(&known))?;
    output.print(&Written {
        restore_code: new_restore_code(&path)?,
        config: path,
        chain_id: client.chain_id().to_owned(),
        groups: known.groups,
        carrier,
        missing,
    })
}

/// Returns the settings that describe the chain, and its address prefix. `denom` is the coin that the operator has
/// chosen for fees.
pub async fn chain_settings(
    client: &Client,
    chain: &ChainArgs,
    denom: Option<&str>,
) -> Result<(Known, String), CliError> {
    let mut known = Known::default();
    known
        .values
        .push(("nodes", serde_json::json!([chain.node]).to_string()));
    known.text("chain_id", client.chain_id());
    let prefix = prefix(client).await?.unwrap_or(chain.prefix.clone());
    known.text("prefix", &prefix);
    let mut price = None;
    if let Some(denom) = fee_denom(client, denom).await? {
        known.text("denom", &denom);
        price = FeeMarket::new(client.clone(), &denom).price().await?;
    }
    if let Some(price) = price {
        let text = price.to_string();
        known.text(
            "gas_price",
            text.strip_suffix(price.denom()).unwrap_or(&text),
        );
    } else if site_of_node(&chain.node).is_some() && client.status().await?.is_embedded {
        // Only a site is known to be free. A real node's missing minimum says nothing about the validators' prices.
        known.text("gas_price", "0");
    }
    Ok((known, prefix))
}

/// Queries the chain's address prefix. Returns `None` if the node doesn't provide it.
async fn prefix(client: &Client) -> Result<Option<String>, CliError> {
    const PATH: &str = "/cosmos.auth.v1beta1.Query/Bech32Prefix";
    let answer: Result<Bech32PrefixResponse, _> = client.query(PATH, &Bech32PrefixRequest {}).await;
    match answer {
        Ok(answer) => Ok(Some(answer.bech32_prefix).filter(|prefix| !prefix.is_empty())),
        Err(ChainError::Refused { .. }) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// Returns the chosen coin, or else the only one that the node asks for.
async fn fee_denom(client: &Client, chosen: Option<&str>) -> Result<Option<String>, CliError> {
    let accepted = accepted_denoms(client).await?;
    let list = display::line(&accepted.join(", "));
    match (chosen, accepted.as_slice()) {
        (Some(chosen), [_, ..]) if accepted.iter().all(|denom| denom != chosen) => {
            Err(CliError::refused(format!(
                "the node takes fees in {list}, and not in {chosen}: choose one with --denom"
            )))
        }
        (Some(chosen), _) => Ok(Some(chosen.to_owned())),
        (None, [] | [_]) => Ok(accepted.first().cloned()),
        (None, _) => Err(CliError::refused(format!(
            "the node takes fees in {list}: choose one with --denom"
        ))),
    }
}

/// Lists the coins in which the node has a minimum gas price above zero.
async fn accepted_denoms(client: &Client) -> Result<Vec<String>, CliError> {
    const PATH: &str = "/cosmos.base.node.v1beta1.Service/Config";
    let answer: Result<ConfigResponse, _> = client.query(PATH, &ConfigRequest {}).await;
    let prices = match answer {
        Ok(answer) => answer.minimum_gas_price,
        Err(ChainError::Refused { .. }) => return Ok(Vec::new()),
        Err(error) => return Err(error.into()),
    };
    let mut denoms = Vec::new();
    for price in prices.split(',').map(str::trim) {
        let denom = price.trim_start_matches(|c: char| c == '.' || c.is_ascii_digit());
        let number = price.strip_suffix(denom).unwrap_or_default();
        if !denom.is_empty() && number.contains(|c: char| ('1'..='9').contains(&c)) {
            denoms.push(denom.to_owned());
        }
    }
    Ok(denoms)
}

/// Maps the keystore's Cosmos addresses to their keys' names.
fn accounts(keys: &KeystoreArgs, prefix: &str) -> Result<BTreeMap<String, KeyName>, CliError> {
    let keys = keys.list()?.into_iter();
    keys.filter(|key| key.kind == KeyKind::Cosmos)
        .map(|key| Ok((address_of(&key, prefix)?, key.name)))
        .collect()
}

/// Finds the groups whose charters name one of the accounts.
async fn groups(
    client: &Client,
    code: &CodeArgs,
    keys: &BTreeMap<String, KeyName>,
) -> Result<Vec<UncheckedGroup>, CliError> {
    let mut found = Vec::new();
    if keys.is_empty() {
        return Ok(found);
    }
    let code = code_to_search(client, code).await?;
    for address in client.contracts_by_code(code.id).await? {
        // Skip any broken contract that someone else has deployed.
        let Ok(charter) = Reader::new(client, &address).charter().await else {
            continue;
        };
        let mut accounts = charter.charter.group_accounts.iter();
        if let Some(key) = accounts.find_map(|account| keys.get(account)) {
            let key = key.to_string();
            let seats = Reader::new(client, &address).seats().await?;
            let (members, partners): (Vec<_>, Vec<_>) = seats
                .iter()
                .filter(|seat| seat.left_at.is_none())
                .partition(|seat| matches!(seat.holder, Holder::Keys { .. }));
            let size = |count: usize| u32::try_from(count).ok().filter(|count| *count > 0);
            found.push(UncheckedGroup {
                address,
                key,
                account: None,
                members: size(members.len()),
                partners: size(partners.len()),
                notify: None,
            });
        }
        if found.len() == MAX_GROUPS {
            break;
        }
    }
    Ok(found)
}

/// Chooses the key that submits other people's messages: the one that signs for all groups, or else the only key.
fn carrier(keys: &BTreeMap<String, KeyName>, groups: &[UncheckedGroup]) -> Option<KeyName> {
    let mut signing: Vec<&KeyName> = keys
        .values()
        .filter(|key| groups.is_empty() || groups.iter().any(|group| group.key == key.as_str()))
        .collect();
    signing.dedup();
    match signing.as_slice() {
        [only] => Some((*only).clone()),
        _ => None,
    }
}

/// Creates the file so that only its owner can read it, because a node's URL may contain an API key.
pub fn write(path: &Path, text: &str) -> Result<(), CliError> {
    let folder = private_files::parent(path);
    private_files::create_folder(folder).map_err(CliError::file(folder))?;
    private_files::create(path, text.as_bytes()).map_err(CliError::file(path))
}

/// Makes the restore code of the relayer that uses this configuration, for the caller to print.
pub fn new_restore_code(config: &Path) -> Result<String, CliError> {
    let code = folkmoot_backup::new_restore_code(config, SystemClock.now());
    let code = code.map_err(|error| CliError::other("no restore code was made", error))?;
    Ok(code.expose_secret().to_owned())
}

pub fn restore_code_words(code: &str) -> String {
    format!(
        "{} It is shown only once. With the web app, the relayer's off-site copies need it.\n  {code}",
        bold("Save this restore code away from the server.")
    )
}

impl Report for Written {
    fn words(&self) -> String {
        let groups = display::count(self.groups.len() as u128, "group");
        let mut lines = vec![
            format!(
                "Wrote {} for chain {}.",
                bold(&self.config.display().to_string()),
                self.chain_id
            ),
            format!("  It signs for {groups}."),
        ];
        lines.extend(
            self.groups
                .iter()
                .map(|group| format!("    {} with key {}", group.address, group.key)),
        );
        lines.extend(
            self.missing
                .iter()
                .map(|missing| format!("  {}", warn(missing))),
        );
        lines.push(restore_code_words(&self.restore_code));
        lines.push("Next: `folkmoot relay check`, then `folkmoot relay`.".to_owned());
        lines.join("\n")
    }
}
