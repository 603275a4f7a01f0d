//! Measures the gas cost of operations on wasmd, under the same conditions as the cw3 and DAO DAO figures: gas from the
//! block, a fee paid, and one signer whose public key is already on chain.

mod accounts;
mod chain;
mod check;
mod coop;
mod federation;
mod goal;
mod groups;
mod joint;
mod lifecycle;
mod measure;
mod member_actions;
mod network;
mod operation;
mod orders;
mod pin;
mod profile;
mod ranked;
mod rows;
mod secret;
mod table;
mod vote_order;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use clap::Args;

use network::Network;

/// The file with the committed figures for each wasmd release.
const COMMITTED: [(&str, &str); 2] = [
    ("0.61.", "schema/gas.json"),
    ("0.70.", "schema/gas-0.70.json"),
];

/// The arguments of `cargo xtask gas`.
#[derive(Args)]
pub struct Options {
    /// Print only a JSON object with the gas for each operation.
    #[arg(long)]
    json: bool,
    /// Fail if a figure exceeds its goal, or differs by more than 1% from the committed one for this wasmd release.
    #[arg(long)]
    check: bool,
    /// Print the storage reads and writes of one operation, named as in schema/gas.json.
    #[arg(long, value_name = "OPERATION", conflicts_with_all = ["json", "network"])]
    profile: Option<String>,
    /// Use the single-node network in this folder and leave it running, instead of a temporary one.
    #[arg(long, value_name = "HOME")]
    network: Option<PathBuf>,
    /// Measure this build of the contract instead of artifacts/folkmoot_group.wasm.
    #[arg(long, value_name = "FILE")]
    wasm: Option<PathBuf>,
    /// Measure this build of the ballot box instead of the one in relayer/host/embedded/wasm.
    #[arg(long, value_name = "FILE")]
    box_wasm: Option<PathBuf>,
}

/// Runs the benchmark, prints the results and optionally checks them.
#[expect(clippy::print_stdout, reason = "the figures are what the task is for")]
pub fn run(root: &Path, options: &Options) -> Result<()> {
    if options.profile.is_some() {
        profile::trace_file()?;
    }
    let network = Network::of(options.network.as_deref())?;
    let artifact = || root.join("artifacts/folkmoot_group.wasm");
    let wasm = options.wasm.clone().unwrap_or_else(artifact);
    let embedded = || root.join("relayer/host/embedded/wasm/folkmoot_ballot_box.wasm");
    let box_wasm = options.box_wasm.clone().unwrap_or_else(embedded);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    let rows = runtime.block_on(measure::measure(&network, &wasm, &box_wasm))?;
    if let Some(name) = &options.profile {
        print!("{}", profile::profile(&rows, name)?);
        return Ok(());
    }
    if options.json {
        println!("{}", serde_json::to_string_pretty(&rows.by_name()?)?);
    } else {
        print!("{}", table::table(&rows));
    }
    if !options.check {
        return Ok(());
    }
    let file = committed(&network.description.version)?;
    let problems = check::check(&rows, &read(&root.join(file))?, file)?;
    if problems.is_empty() {
        return Ok(());
    }
    bail!("{}", problems.join("\n"))
}

/// Returns the file with the committed figures for this wasmd version.
fn committed(version: &str) -> Result<&'static str> {
    let mut kept = COMMITTED.iter();
    let found = kept.find(|(release, _)| version.starts_with(release));
    let (_, file) = found.with_context(|| format!("no figures of wasmd {version} are kept"))?;
    Ok(file)
}

fn read(file: &Path) -> Result<BTreeMap<String, u64>> {
    let text = fs::read_to_string(file).with_context(|| file.display().to_string())?;
    serde_json::from_str(&text).with_context(|| file.display().to_string())
}
