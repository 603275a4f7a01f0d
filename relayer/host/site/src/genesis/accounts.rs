//! Accounts and balances.

use std::collections::BTreeMap;

use cosmwasm_std::Coin;
use folkmoot_localnet::ChainFile;
use serde::Serialize;
use serde_json::{Value, json};

use super::template::Template;
use super::validators::Validator;
use super::{GenesisError, staking};

/// wasmd creates these modules' accounts itself, and panics if an ordinary account has one of their addresses.
const MODULES: [&str; 13] = [
    "bonded_tokens_pool",
    "distribution",
    "fee_collector",
    "feeibc",
    "gov",
    "interchainaccounts",
    "mint",
    "nft",
    staking::POOL,
    "protocolpool",
    "protocolpool_escrow",
    "transfer",
    "wasm",
];

/// Coins that exist on the site and not on the new network.
#[derive(Debug, Serialize)]
pub struct LeftOut {
    /// The address that holds the coins on the site.
    pub address: String,
    /// The holder's whole balance.
    pub coins: Vec<Coin>,
    /// The SDK module that owns the address, or `None` for an operator's reserve.
    pub module: Option<&'static str>,
}

/// What [`write`] wrote.
pub(super) struct Written {
    /// The number of the site's accounts.
    pub count: usize,
    pub left_out: Vec<LeftOut>,
}

/// Writes the site's accounts with their numbers and sequences, so that no old transaction can be replayed, and adds
/// the validators' accounts.
pub(super) fn write(
    template: &mut Template,
    chain: &ChainFile,
    validators: &[Validator],
) -> Result<Written, GenesisError> {
    let modules: BTreeMap<String, &'static str> = MODULES
        .into_iter()
        .filter_map(|module| Some((chain.module_address(module)?, module)))
        .collect();
    let operators = chain.operators()?;
    let site_accounts = chain.accounts();
    let numbers = site_accounts.iter().map(|account| account.account_number);
    let next_number = numbers.max().map_or(0, |last| last + 1);

    let mut accounts = BTreeMap::new();
    let mut balances = BTreeMap::new();
    for account in site_accounts {
        let address = account.address;
        if modules.contains_key(&address) {
            continue;
        }
        if !operators.contains(&address) {
            balances.insert(address.clone(), chain.balances(&address));
        }
        accounts.insert(address, (account.account_number, account.sequence));
    }
    let count = accounts.len();
    for (validator, number) in validators.iter().zip(next_number..) {
        let account = &validator.account;
        accounts.entry(account.clone()).or_insert((number, 0));
        let coins = balances.entry(account.clone()).or_default();
        coins.push(staking::deposit_allowance());
        coins.sort_by(|a, b| a.denom.cmp(&b.denom));
    }
    let pool = chain.module_address(staking::POOL);
    balances.extend(pool.map(|pool| (pool, vec![staking::total_stake(validators)])));
    balances.retain(|_, coins| !coins.is_empty());

    let balance = |(address, coins)| json!({"address": address, "coins": coins});
    template.set_all([
        ("auth/accounts", accounts.iter().map(record).collect()),
        ("bank/balances", balances.iter().map(balance).collect()),
        // The bank module adds up the balances if the supply is empty.
        ("bank/supply", json!([])),
    ])?;
    let left_out = left_out(chain, operators, modules);
    Ok(Written { count, left_out })
}

fn record((address, (number, sequence)): (&String, &(u64, u64))) -> Value {
    // wasmd learns the public key from the account's next transaction.
    json!({
        "@type": "/cosmos.auth.v1beta1.BaseAccount",
        "address": address,
        "pub_key": null,
        "account_number": number.to_string(),
        "sequence": sequence.to_string(),
    })
}

fn left_out(
    chain: &ChainFile,
    operators: Vec<String>,
    modules: BTreeMap<String, &'static str>,
) -> Vec<LeftOut> {
    let operators = operators.into_iter().map(|address| (address, None));
    let modules = (modules.into_iter()).map(|(address, module)| (address, Some(module)));
    let holders = operators.chain(modules).map(|(address, module)| LeftOut {
        coins: chain.balances(&address),
        address,
        module,
    });
    holders.filter(|holder| !holder.coins.is_empty()).collect()
}
