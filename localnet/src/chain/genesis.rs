//! Builds the application and its genesis state.

use std::rc::Rc;

use cosmwasm_std::Coin;
use serde_json::{Value, json};

use super::error::AbciError;
use super::machine::Machine;
use super::persistence::database::Database;
use super::store::Store;
use super::tx::{Admission, ChainParams};
use super::wasm::Native;
use super::{address, auth, bank, gas};
use crate::accounts::DevAccount;
use crate::config::{BlockMode, Config, Hosted};

/// The module that receives fees.
pub(crate) const FEE_COLLECTOR: &str = "fee_collector";
/// Anyone can request a simulation, so a hosted chain limits its gas. This is enough to create the largest group.
const MAX_HOSTED_SIMULATION: u64 = 200_000_000;

fn params(config: &Config, hosted: Option<&Hosted>) -> Result<ChainParams, AbciError> {
    Ok(ChainParams {
        chain_id: config.chain_id.clone(),
        prefix: config.prefix.clone(),
        denom: config.denom.clone(),
        min_gas_price: config.min_gas_price,
        fee_collector: address::encode(&config.prefix, &address::module(FEE_COLLECTOR))?,
        query_gas: config.query_gas,
        gas_cap: u64::MAX,
        max_gas: hosted.map_or(gas::MAX_TX, |_| MAX_HOSTED_SIMULATION),
        admission: hosted.map(Admission::new),
        simulates_next_block: config.block == BlockMode::PerTransaction,
    })
}

/// Builds the application on the state in `database`.
pub fn machine(config: &Config, database: Rc<Database>) -> Result<Machine, AbciError> {
    let codes = config.codes.iter().chain(&config.uploadable);
    let natives = codes.map(|code| Native {
        name: code.name.clone(),
        version: code.version.clone(),
        contract: (code.contract)(),
    });
    let params = params(config, config.hosted.as_ref())?;
    Ok(Machine::new(
        params,
        natives.collect(),
        Store::new(database),
    ))
}

/// Writes the genesis state. Codes are numbered in order, from 1.
pub fn write(
    machine: &mut Machine,
    config: &Config,
    accounts: &[DevAccount],
) -> Result<(), AbciError> {
    let collector = machine.params.fee_collector.clone();
    let coin = |amount: u128| Coin::new(amount, &config.denom);
    let storage = machine.storage_mut();
    for account in accounts {
        bank::mint(storage, &account.address, &coin(config.balance))?;
    }
    for (holder, amount) in &config.extra_balances {
        address::decode(&config.prefix, holder)?;
        bank::mint(storage, holder, &coin(*amount))?;
    }
    auth::ensure(storage, &collector);
    let keeper = Rc::clone(&machine.keeper);
    for code in &config.codes {
        let label = (code.name.as_str(), code.version.as_str());
        let storage = machine.storage_mut();
        keeper.store_native(storage, &collector, label, code.checksum)?;
    }
    Ok(())
}

/// The `app_state` for the `genesis` method: the initial balances.
pub fn describe(config: &Config, accounts: &[DevAccount]) -> Value {
    let balance = |address: &str, amount: u128| {
        json!({
            "address": address,
            "coins": [{"denom": config.denom, "amount": amount.to_string()}],
        })
    };
    let own = accounts
        .iter()
        .map(|account| balance(&account.address, config.balance));
    let extra = config
        .extra_balances
        .iter()
        .map(|(address, amount)| balance(address, *amount));
    json!({"bank": {"balances": own.chain(extra).collect::<Value>()}})
}
