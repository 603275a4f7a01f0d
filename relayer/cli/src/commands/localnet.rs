//! `folkmoot localnet`: runs the embedded chain on its own.

mod control;

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use folkmoot_embedded::{group_code, upgrade_state, uploadable_codes};
use folkmoot_localnet::{BlockMode, Config, Handle};
use serde::Serialize;

use crate::output::{Report, bold, print_stderr};
use crate::runtime::stop_signal;
use crate::{CliError, Output, parse};

/// The maximum number of test accounts. Each is derived and funded at startup.
const MAX_ACCOUNTS: i64 = 10_000;

/// Run a development chain with funded test accounts
#[derive(Args, Debug)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "Example:\n  folkmoot localnet --port 0 --json\n  folkmoot localnet time forward 7d"
)]
pub struct LocalnetArgs {
    #[command(subcommand)]
    command: Option<control::Command>,
    /// The port to listen on at 127.0.0.1; 0 picks a free port
    #[arg(long, default_value_t = 26657)]
    port: u16,
    /// Produce a block at this interval, such as 1s [default: one block per transaction]
    #[arg(long, value_name = "DURATION", value_parser = parse::duration)]
    block_time: Option<Duration>,
    /// The number of funded test accounts
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(i64).range(0..=MAX_ACCOUNTS))]
    accounts: i64,
    /// Store the chain in this file. Each block is saved immediately, and an idle chain produces one every 5 seconds
    #[arg(long, value_name = "FILE")]
    state: Option<PathBuf>,
}

/// The connection details that are printed at startup.
#[derive(Debug, Serialize)]
struct Started {
    rpc: String,
    ws: String,
    chain_id: String,
    prefix: String,
    denom: String,
    codes: Codes,
    accounts: Vec<Account>,
}

#[derive(Debug, Serialize)]
struct Codes {
    group: Code,
}

#[derive(Debug, Serialize)]
struct Code {
    id: u64,
    checksum: String,
}

#[derive(Debug, Serialize)]
struct Account {
    address: String,
    mnemonic: String,
    path: String,
}

/// Runs a subcommand, or else runs the chain until it gets a stop signal.
pub async fn run(args: LocalnetArgs, output: &mut Output) -> Result<(), CliError> {
    if let Some(command) = args.command {
        return control::run(command, output).await;
    }
    let block = args
        .block_time
        .map_or(BlockMode::PerTransaction, BlockMode::Interval);
    let config = Config {
        port: args.port,
        block,
        accounts: usize::try_from(args.accounts).unwrap_or_default(),
        state: args.state.clone(),
        codes: vec![group_code()],
        uploadable: uploadable_codes(),
        idle_blocks: args.state.as_ref().map(|_| Config::USUAL_BLOCK_TIME),
        upgrade: Some(upgrade_state),
        ..Config::default()
    };
    // Listen first, so that a signal during startup still causes a clean shutdown.
    let stop = stop_signal();
    let chain = folkmoot_localnet::spawn(config)
        .await
        .map_err(|error| CliError::other("the chain can't start", error))?;
    output.print(&started(&chain)?)?;
    if let Some(path) = args.state.as_ref().map(|path| path.display()) {
        print_stderr(&match chain.resumed_at() {
            Some(height) => format!("Loaded {path} at height {height}."),
            None => format!("Started a new chain in {path}."),
        });
    }
    let stopped = stop.await;
    chain
        .shutdown()
        .await
        .map_err(|error| CliError::other("the chain can't stop", error))?;
    stopped
}

fn started(chain: &Handle) -> Result<Started, CliError> {
    let (id, _, checksum) = chain
        .codes()
        .first()
        .ok_or_else(|| CliError::refused("the chain has no group contract code"))?;
    let accounts = chain.accounts().iter().map(|account| Account {
        address: account.address.clone(),
        mnemonic: account.mnemonic.clone(),
        path: account.path.clone(),
    });
    Ok(Started {
        rpc: chain.rpc_url(),
        ws: chain.ws_url(),
        chain_id: chain.chain_id().to_owned(),
        prefix: chain.prefix().to_owned(),
        denom: chain.denom().to_owned(),
        codes: Codes {
            group: Code {
                id: *id,
                checksum: hex::encode(checksum),
            },
        },
        accounts: accounts.collect(),
    })
}

impl Report for Started {
    fn words(&self) -> String {
        let mut lines = vec![
            format!("{} is running.", bold(&self.chain_id)),
            format!("  RPC        {}", self.rpc),
            format!("  Websocket  {}", self.ws),
            format!(
                "  Group code {} ({})",
                self.codes.group.id, self.codes.group.checksum
            ),
        ];
        if let Some(first) = self.accounts.first() {
            lines.push(format!(
                "Funded test accounts, worth nothing anywhere else ({}):",
                self.denom
            ));
            let accounts = self.accounts.iter();
            lines
                .extend(accounts.map(|account| format!("  {}  {}", account.address, account.path)));
            lines.push(format!("Their mnemonic: {}", first.mnemonic));
        }
        lines.push("Press Ctrl-C to stop.".to_owned());
        lines.join("\n")
    }
}
