//! The checks that `folkmoot doctor` runs. `folkmoot relay check` shares some of them.

use std::path::Path;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{KeyInfo, KeyKind, Keystore};
use folkmoot_chain::{Client, Node};
use folkmoot_daemon::config::Config;
use folkmoot_site::clock::check_stopped_site;
use folkmoot_site::{Settings, SiteHome};
use folkmoot_store::{Source, SqlStore, Store, StoreError};
use folkmoot_words::Words;

use super::args::DoctorArgs;
use super::code::code;
use super::report::Check;
use super::{disk, files, server};
use crate::args::KeystoreArgs;
use crate::chain::nodes;
use crate::chain::reader::Reader;
use crate::display;
use crate::file_owners::RootFiles;
use crate::keystore::address_of;
use crate::site_discovery::{NO_NODE, why_stopped};

/// The largest difference between the chain's time and the local clock that causes no warning, in seconds.
const MAX_DRIFT: u64 = 60;
/// Enough for about ten transactions at the usual gas price.
const LOW_BALANCE: u128 = 50_000;

/// Runs every check that applies.
pub async fn all(args: DoctorArgs, checks: &mut Vec<Check>) {
    let (args, config) = apply_config(args, checks).await;
    let client = node(&args, checks).await;
    if let Some(client) = &client {
        checks.push(code(client, &args).await);
        // A running site checks its own clock.
        let site = args.keys.site().filter(|_| config.is_none());
        if site.and_then(|site| site.running()).is_none() {
            checks.push(clock(client).await);
        }
    }
    keys(client.as_ref(), &args, checks).await;
    if let Some(config) = config {
        checks.extend(groups(&config, client.as_ref()).await);
        let chain = client.as_ref().map(Client::chain_id);
        checks.push(database(&config, chain).await);
        checks.push(disk::check(&config.database));
        // A relayer is often checked before its first start, so it need not answer.
        let admin_url = format!("http://{}", config.admin_listen);
        checks.extend(server::checks(&admin_url).await.unwrap_or_default());
    } else if let Some(site) = args.keys.site() {
        checks.push(disk::check(&site.chain_file()));
        checks.extend(of_site(&site).await);
    } else if let Ok(home) = args.keys.home.find() {
        // The folder may hold a site that has lost its settings.
        let site = SiteHome::new(home);
        if site.chain_file().exists() {
            checks.extend(files::checks(&site).await);
        }
    }
}

/// Checks a site's files, and adds the site's own checks if it is running.
async fn of_site(site: &SiteHome) -> Vec<Check> {
    let mut checks = files::checks(site).await;
    if let Some(files) = RootFiles::find(site.home().folder()) {
        checks.push(Check::warning(
            "file owners",
            files.describe(),
            files.remedy(),
        ));
    }
    let Some(running) = site.running() else {
        let clock = check_stopped_site(site, SystemClock.now());
        checks.extend(clock.map(|clock| Check::from(clock.report(&Words::default()))));
        let addresses = Settings::read(site).map(|settings| settings.address_checks());
        for check in addresses.unwrap_or_default() {
            checks.push(Check::from(check.report(&Words::default())));
        }
        return checks;
    };
    match server::checks(&running.admin).await {
        Ok(mut reported) => {
            reported.retain(|check| !checks.iter().any(|own| own.name() == check.name()));
            checks.extend(reported);
        }
        Err(error) => checks.push(Check::broken(
            "health checks",
            format!("the site doesn't report its health: {error}"),
            "read the site's log, and restart it",
        )),
    }
    checks
}

/// Reports the configured groups that can't be read, and warns if there are none.
async fn groups(config: &Config, client: Option<&Client>) -> Vec<Check> {
    let fix = "add groups under [[groups]]; run `folkmoot relay check` for details";
    let mut problems = Vec::new();
    if config.groups.is_empty() {
        problems.push(Check::warning(
            "group",
            "the relayer signs for no groups",
            fix,
        ));
    }
    for group in &config.groups {
        if let Some(client) = client
            && let Err(error) = Reader::new(client, &group.address).group().await
        {
            problems.push(Check::broken("group", error.chain(), fix));
        }
    }
    problems
}

/// Reads the configuration file, if one was given, and overrides the arguments with its settings.
async fn apply_config(
    mut args: DoctorArgs,
    checks: &mut Vec<Check>,
) -> (DoctorArgs, Option<Config>) {
    let Some(path) = args.config.clone() else {
        return (args, None);
    };
    let read = args
        .keys
        .home
        .find()
        .and_then(|home| Ok(Config::read(Some(&path), &home)?));
    match read {
        Ok(config) => {
            let found = format!("{} is valid", path.display());
            checks.push(Check::ok("configuration", found));
            checks.extend(missing_keys(&config));
            args.chain.node = nodes::choose(&config).await.unwrap_or_default();
            args.chain.prefix.clone_from(&config.prefix);
            args.denom = config.fees.gas_price.denom().to_owned();
            args.keys = KeystoreArgs::from_config(&config);
            args.chain_id = args.chain_id.or_else(|| config.chain_id.clone());
            (args, Some(config))
        }
        Err(error) => {
            let fix = format!("fix {}", path.display());
            checks.push(Check::broken("configuration", error.to_string(), fix));
            (args, None)
        }
    }
}

/// Reports each configured key that isn't in the keystore.
pub fn missing_keys(config: &Config) -> Vec<Check> {
    let stored = KeystoreArgs::from_config(config).list().unwrap_or_default();
    let named = config.groups.iter().map(|group| &group.key);
    let mut named: Vec<_> = named.chain(&config.carrier).collect();
    named.sort_unstable();
    named.dedup();
    named
        .into_iter()
        .filter(|name| !stored.iter().any(|key| &key.name == *name))
        .map(|name| {
            let found = format!("there is no key {name} in {}", config.keystore.display());
            let fix = format!("make it with `folkmoot keys new {name}` or import it");
            Check::broken("key of the relayer", found, fix)
        })
        .collect()
}

async fn node(args: &DoctorArgs, checks: &mut Vec<Check>) -> Option<Client> {
    let url = &args.chain.node;
    let client = match Client::connect(url).await {
        Ok(client) => client,
        Err(error) => {
            let (found, fix) = match args.keys.home.site().filter(|_| url == NO_NODE) {
                Some(site) => {
                    let (reason, remedy) = why_stopped(&site);
                    (format!("the site {reason}"), remedy)
                }
                None => (
                    error.to_string(),
                    "name your site's folder with --home, or start a node or name another one with --node; `folkmoot localnet` runs one for tests",
                ),
            };
            checks.push(Check::broken("node", found, fix));
            return None;
        }
    };
    checks.push(Check::ok("node", format!("{} answers", client.node_host())));
    let id = client.chain_id().to_owned();
    match &args.chain_id {
        Some(expected) if *expected != id => {
            let found = format!("the node is on chain {id}, not {expected}");
            checks.push(Check::broken(
                "chain",
                found,
                "use a node on the right chain",
            ));
        }
        _ => checks.push(Check::ok("chain", id)),
    }
    if client.status().await.is_ok_and(|status| status.height == 0) {
        checks.push(no_first_block());
        return None;
    }
    Some(client)
}

/// A node answers no query before its first block, so the other checks of the chain would give misleading advice.
pub fn no_first_block() -> Check {
    let fix = "wait for the first block: a new network makes it once more than two thirds of its validators have started and reached each other";
    Check::broken("blocks", "the node has no blocks yet", fix)
}

pub async fn clock(client: &Client) -> Check {
    let status = match client.status().await {
        Ok(status) => status,
        Err(error) => return Check::broken("clock", error.to_string(), "check the node"),
    };
    let now = SystemClock.now();
    let at = display::until(status.time, now);
    let found = format!("block {} has the time {at}", status.height);
    if status.time.abs_diff(now) <= MAX_DRIFT {
        return Check::ok("clock", found);
    }
    let fix = "the chain has stalled, its time was moved, or this computer's clock is wrong: compare it with another clock";
    Check::warning("clock", found, fix)
}

async fn keys(client: Option<&Client>, args: &DoctorArgs, checks: &mut Vec<Check>) {
    let found = args
        .keys
        .folder()
        .and_then(|folder| Ok((folder, args.keys.list()?)));
    let (folder, keys) = match found {
        Ok(found) => found,
        Err(error) => {
            let fix = "check the keystore folder, or choose another one with --keystore";
            checks.push(Check::broken("keystore", error.chain(), fix));
            return;
        }
    };
    if keys.is_empty() {
        let fix = "make a key with `folkmoot keys new NAME`";
        checks.push(Check::warning(
            "keystore",
            format!("there is no key in {}", folder.display()),
            fix,
        ));
        return;
    }
    checks.push(passphrase(&args.keys, &folder, &keys));
    if (args.keys.site()).is_some_and(|site| site.running().is_some()) {
        // Gas is free on a site, so no balance is too low.
        return;
    }
    for key in keys.iter().filter(|key| key.kind == KeyKind::Cosmos) {
        let Some(client) = client else { continue };
        let Ok(address) = address_of(key, &args.chain.prefix) else {
            continue;
        };
        checks.push(balance(client, key.name.as_str(), &address, &args.denom).await);
    }
}

/// Checks that a relayer's configured passphrase opens its keystore.
pub fn relayer_passphrase(config: &Config) -> Option<Check> {
    let given = KeystoreArgs::from_config(config);
    let keys = given.list().ok().filter(|keys| !keys.is_empty())?;
    Some(passphrase(&given, &config.keystore, &keys))
}

/// Checks that the passphrase opens the first key, if a passphrase is available without a prompt.
fn passphrase(given: &KeystoreArgs, folder: &Path, keys: &[KeyInfo]) -> Check {
    let found = display::count(u128::try_from(keys.len()).unwrap_or_default(), "key");
    let opened = given
        .configured_passphrase()
        .and_then(|given| match (given, keys.first()) {
            (Some(passphrase), Some(key)) => {
                Keystore::open(folder, passphrase)?.export(&key.name)?;
                Ok(true)
            }
            _ => Ok(false),
        });
    let folder = folder.display();
    match opened {
        Ok(true) => Check::ok(
            "keystore",
            format!("{found} in {folder}, the passphrase opens them"),
        ),
        Ok(false) => Check::ok(
            "keystore",
            format!("{found} in {folder}; not tested, because no passphrase was given"),
        ),
        Err(error) => Check::broken(
            "keystore",
            error.chain(),
            match given
                .site()
                .and_then(|site| site.passphrase_source(given.passphrase_file.as_deref()))
            {
                Some(file) => format!(
                    "give the passphrase that the keys were made with; this one is from {}",
                    file.display()
                ),
                None => "give the passphrase that the keys were made with".to_owned(),
            },
        ),
    }
}

async fn balance(client: &Client, name: &str, address: &str, denom: &str) -> Check {
    let fix = || format!("send some {denom} to {address}");
    match client.balance(address, denom).await {
        Ok(balance) if balance < LOW_BALANCE => {
            let found =
                format!("key {name}, {address}, has {balance} {denom}: too little for fees");
            Check::warning("balance", found, fix())
        }
        Ok(balance) => Check::ok(
            "balance",
            format!("key {name}, {address}, has {balance} {denom}"),
        ),
        Err(error) => Check::broken("balance", error.to_string(), "check the node"),
    }
}

/// Checks that the database opens, belongs to this chain and is writable. A missing one is fine: the relayer creates
/// it.
pub async fn database(config: &Config, chain_id: Option<&str>) -> Check {
    let source = match config.relayer_database() {
        Ok(source) => source,
        Err(error) => {
            return Check::broken(
                "database",
                error.to_string(),
                "correct the setting `postgres`",
            );
        }
    };
    let shown = source.name().display();
    if matches!(&source, Source::File(path) if !path.exists()) {
        return Check::ok(
            "database",
            format!("{shown} does not exist yet; the relayer will create it"),
        );
    }
    let checked = async {
        let store = SqlStore::connect(source.clone()).await?;
        if let Some(chain_id) = chain_id {
            store.bind(chain_id).await?;
        }
        Ok::<_, StoreError>(store.probe().await)
    };
    match checked.await {
        Ok(Ok(())) => Check::ok("database", format!("{shown} opens and can be written")),
        Ok(Err(error)) => {
            let fix =
                "free some space, and let the relayer's user write to the file and its folder";
            Check::broken(
                "database",
                format!("{shown} can't be written: {error}"),
                fix,
            )
        }
        Err(error) if error.is_locked() => Check::broken(
            "database",
            error.to_string(),
            "check that the database is running and reachable",
        ),
        Err(error) => {
            let fix =
                "set a different database file in the configuration, or restore the right one";
            Check::broken("database", error.to_string(), fix)
        }
    }
}
