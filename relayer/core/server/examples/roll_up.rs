//! Runs a relayer without the web app or a configuration file. It takes the ballots of one group's members over HTTP,
//! and casts the group's upstream vote once they have decided. Its log names the address of its REST API.
//!
//! ```text
//! FOLKMOOT_MNEMONIC='…' cargo run --package folkmoot-server --example roll_up -- NODE GROUP GAS_PRICE
//! ```
//!
//! The mnemonic belongs to one of the group's own accounts. Set `FOLKMOOT_MNEMONIC_PATH` if that isn't the mnemonic's
//! first account. The account signs the transaction and pays its fee, and the contract computes the vote.

use std::env;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context, Result, bail};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{COSMOS_PATH, GasPrice, LocalSigner, Signer};
use folkmoot_engine::faults::NoFaults;
use folkmoot_engine::{Fees, Settings, Signers};
use folkmoot_server::{Config, Relayer};
use folkmoot_store::Source;

#[tokio::main]
async fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [node, group, gas_price] = arguments.as_slice() else {
        bail!("usage: roll_up NODE GROUP GAS_PRICE, such as http://127.0.0.1:26657 wasm1… 0ustake");
    };
    let gas_price = gas_price.parse()?;
    let mnemonic = env::var("FOLKMOOT_MNEMONIC").context("FOLKMOOT_MNEMONIC must be set")?;
    let path = env::var("FOLKMOOT_MNEMONIC_PATH").unwrap_or_else(|_| COSMOS_PATH.to_owned());
    let account = LocalSigner::from_mnemonic_at(&mnemonic.into(), &path)?;

    tracing_subscriber::fmt().init();
    let (database, clock) = ("roll_up.sqlite".into(), Arc::new(SystemClock));
    let relayer = start(node, group, gas_price, account, database, clock).await?;
    Ok(relayer.ended().await?)
}

/// Starts the relayer, which keeps the ballots that it has accepted in `database`.
pub(crate) async fn start(
    node: &str,
    group: &str,
    gas_price: GasPrice,
    account: LocalSigner,
    database: PathBuf,
    clock: Arc<dyn Clock>,
) -> Result<Relayer> {
    let (prefix, _) =
        bech32::decode(group).with_context(|| format!("{group} is not a group's address"))?;
    let (fees, database) = (Fees::at(gas_price), Source::File(database));
    let config = Config::new(Settings::new(node, prefix.as_str(), fees, database));
    let account: Arc<dyn Signer> = Arc::new(account);
    // The carrier sends the messages that anyone may send, such as the joint group's fan-out.
    let signers = Signers::default()
        .with_group(group, Arc::clone(&account))
        .with_carrier(account);
    Ok(folkmoot_server::start(&config, signers, clock, Arc::new(NoFaults)).await?)
}
