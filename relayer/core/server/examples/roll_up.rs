//! Runs the engine alone, without the web app or a configuration file. It follows one group, and casts the group's
//! upstream vote once its members have decided.
//!
//! ```text
//! FOLKMOOT_MNEMONIC='…' cargo run --package folkmoot-engine --example roll_up -- NODE GROUP GAS_PRICE
//! ```
//!
//! The mnemonic belongs to one of the group's own accounts. Set `FOLKMOOT_MNEMONIC_PATH` if that isn't the mnemonic's
//! first account. The account signs the transaction and pays its fee, and the contract computes the vote.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{COSMOS_PATH, GasPrice, LocalSigner, Signer};
use folkmoot_engine::faults::NoFaults;
use folkmoot_engine::{Engine, Fees, Handle, PeerAddresses, Settings, SigningKeys, TaskGroup};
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
    let (_engine, tasks) = start(node, group, gas_price, account, Arc::new(SystemClock)).await?;
    tasks.run().await.map_err(|reason| anyhow!(reason))
}

/// Starts the engine's tasks, which run until the handle's stop token is cancelled.
pub(crate) async fn start(
    node: &str,
    group: &str,
    gas_price: GasPrice,
    account: LocalSigner,
    clock: Arc<dyn Clock>,
) -> Result<(Handle, TaskGroup)> {
    let (prefix, _) =
        bech32::decode(group).with_context(|| format!("{group} is not a group's address"))?;
    let settings = Settings {
        nodes: vec![node.to_owned()],
        requests_per_second: None,
        chain_id: None,
        prefix: prefix.to_string(),
        fees: Fees::at(gas_price),
        gas_percent: 150,
        // The contracts' state says which jobs are due, so a restart with an empty database loses none.
        database: Source::Memory,
        poll_interval: Duration::from_secs(1),
        websocket: false,
        start_height: None,
        peers: PeerAddresses::default(),
        skip: BTreeSet::new(),
        dropped: BTreeSet::new(),
        proposal_id: |group, number| format!("{group}/{number}"),
    };
    let account: Arc<dyn Signer> = Arc::new(account);
    let keys = SigningKeys {
        groups: BTreeMap::from([(group.to_owned(), Arc::clone(&account))]),
        // The carrier sends the messages that anyone may send, such as the joint group's fan-out.
        carrier: Some(account),
        former: Vec::new(),
    };

    let engine = Engine::open(&settings, keys, clock, Arc::new(NoFaults)).await?;
    let handle = engine.handle();
    let mut tasks = TaskGroup::new(handle.stop_token());
    engine.spawn(&mut tasks);
    Ok((handle, tasks))
}
