//! Checks the groups that the relayer signs for, and the accounts that it signs with.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_chain::keystore::{KeyKind, KeyName, Keystore};
use folkmoot_chain::{ChainError, Client, GasPrice, Node};
use folkmoot_daemon::config::{Config, GroupAccount};
use folkmoot_daemon::relay::Signers;
use folkmoot_engine::accounts::VOTE_GAS;

use super::budget::{MIN_ROLL_UPS, votes};
use super::grants;
use crate::args::KeystoreArgs;
use crate::chain::reader::Reader;
use crate::commands::doctor::report::Check;
use crate::keystore::address_of;
use crate::{CliError, display};

/// Checks that groups exist and trust their accounts, and that somebody pays their fees. `unreadable` groups are already reported.
pub async fn check(
    config: &Config,
    client: &Client,
    price: &GasPrice,
    unreadable: &BTreeSet<String>,
    checks: &mut Vec<Check>,
) {
    let accounts = Accounts::of(config);
    // A site works for every group on its chain.
    let is_site = KeystoreArgs::from_config(config).site();
    let is_site = is_site.is_some_and(|site| site.running().is_some());
    if config.groups.is_empty() && !is_site {
        let fix = "for each group, add a [[groups]] table with `address` and `key` at the end of the configuration";
        checks.push(match config.carrier {
            Some(_) => Check::warning("group", "the relayer signs for no groups", fix),
            None => Check::broken(
                "group",
                "the relayer signs for no groups, and `carrier` is not set",
                fix,
            ),
        });
    }
    // Collect each account once, with its key.
    let mut named = BTreeMap::new();
    for group in &config.groups {
        let account = accounts.own(group);
        if !unreadable.contains(&group.address) {
            checks.push(check_group(client, &group.address, account.as_deref()).await);
        }
        named.extend(account.map(|account| (account, &group.key)));
    }
    if let Some(key) = &config.carrier {
        named.extend(accounts.of_key(key).map(|account| (account, key)));
    }
    if is_site {
        // Gas is free on a site.
        return;
    }
    let granter = config.fees.granter.as_deref();
    if let Some(granter) = granter {
        checks.push(check_balance(client, price, "the fee granter", granter).await);
    }
    // The granter pays its own fees.
    named.retain(|address, _| Some(address.as_str()) != granter);
    for (address, key) in named {
        checks.push(match granter {
            Some(granter) => grants::check(client, price, granter, (key, &address)).await,
            None => check_balance(client, price, key.as_str(), &address).await,
        });
    }
}

/// The relayer's addresses. Without the passphrase, only each key's main account is known.
struct Accounts {
    signers: Option<Signers>,
    of_keys: BTreeMap<KeyName, String>,
    prefix: String,
}

impl Accounts {
    fn of(config: &Config) -> Self {
        let given = KeystoreArgs::from_config(config);
        let opened = given.configured_passphrase().ok().flatten();
        let opened = opened.and_then(|given| Keystore::open(&config.keystore, given).ok());
        let keys = given.list().unwrap_or_default();
        let cosmos = keys.iter().filter(|key| key.kind == KeyKind::Cosmos);
        let address = |key| address_of(key, &config.prefix).ok();
        Self {
            signers: opened.and_then(|store| config.signers(&store).ok()),
            of_keys: cosmos
                .filter_map(|key| Some((key.name.clone(), address(key)?)))
                .collect(),
            prefix: config.prefix.clone(),
        }
    }

    fn of_key(&self, key: &KeyName) -> Option<String> {
        self.of_keys.get(key).cloned()
    }

    /// Returns the account that signs for a group, if it is known.
    fn own(&self, group: &GroupAccount) -> Option<String> {
        match (&self.signers, group.account) {
            (Some(signers), _) => signers.address(&group.address, &self.prefix),
            (None, None) => self.of_key(&group.key),
            // Deriving a numbered account needs the private key.
            (None, Some(_)) => None,
        }
    }
}

async fn check_group(client: &Client, group: &str, account: Option<&str>) -> Check {
    let reader = Reader::new(client, group);
    let read = async { Ok::<_, CliError>((reader.group().await?, reader.charter().await?)) };
    let (view, charter) = match read.await {
        Ok(read) => read,
        Err(CliError::Chain(error)) if !error.is_contract_error() => {
            let found = format!("{group} can't be checked: {error}");
            return Check::broken("group", found, "check the node");
        }
        Err(error) => {
            let fix = "fix its address under [[groups]], or remove it";
            return Check::broken("group", error.chain(), fix);
        }
    };
    let name = display::line(&view.name);
    let accounts = &charter.charter.group_accounts;
    match account {
        Some(account) if accounts.iter().any(|named| named == account) => Check::ok(
            "group",
            format!("{name}, {group}, names {account} in its rules"),
        ),
        Some(_) if !accounts.is_empty() => Check::ok(
            "group",
            format!(
                "{name}, {group}, names only other accounts in its rules ({}): this relayer submits its votes without \
                 the group's signature, once half of the relay buffer has passed",
                accounts.join(", ")
            ),
        ),
        Some(account) => Check::warning(
            "group",
            format!(
                "{name}, {group}, does not name {account} in its rules: its votes are submitted without the group's \
                 signature"
            ),
            format!("propose it: `folkmoot charter change {group} --group-account {account}`"),
        ),
        None => Check::ok("group", format!("{name}, {group}")),
    }
}

async fn check_balance(client: &Client, price: &GasPrice, who: &str, address: &str) -> Check {
    let denom = price.denom();
    let balance = match client.balance(address, denom).await {
        Ok(balance) => balance,
        Err(error) => return Check::broken("balance", error.to_string(), "check the node"),
    };
    let Some((votes, needed)) = votes(price, balance) else {
        let checked = check_free_account(client, who, address).await;
        return checked
            .unwrap_or_else(|error| Check::broken("balance", error.to_string(), "check the node"));
    };
    let found =
        format!("{who}, {address}, has {balance} {denom}: enough to submit {votes} group votes");
    let fix = format!("send it {needed} {denom}");
    match votes {
        _ if balance < price.fee(VOTE_GAS) => Check::broken("balance", found, fix),
        few if few < MIN_ROLL_UPS => Check::warning("balance", found, fix),
        _ => Check::ok("balance", found),
    }
}

/// A chain without fees still takes transactions only from an address that has received coins.
async fn check_free_account(
    client: &Client,
    who: &str,
    address: &str,
) -> Result<Check, ChainError> {
    if client.account(address).await?.is_some() {
        let found = format!("{who}, {address}, needs no coins: the gas price is 0");
        return Ok(Check::ok("balance", found));
    }
    let found = format!("{who}, {address}, has no account, so it can't send transactions");
    Ok(Check::broken(
        "balance",
        found,
        how_to_open_account(client, address).await?,
    ))
}

pub async fn how_to_open_account(client: &Client, address: &str) -> Result<String, ChainError> {
    Ok(if client.status().await?.is_embedded {
        format!("ask the chain's host to run `folkmoot keys fund {address} 1ustake`")
    } else {
        format!("send coins to {address}")
    })
}
