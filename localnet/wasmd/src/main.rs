//! `scripts/wasmd`: runs networks of wasmd nodes on this machine.

use std::fmt::Write as _;
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand};
use folkmoot_wasmd::{Description, Error, Network, NodeStatus, Options};

/// The default folder for a network. Git ignores it.
const HOME: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/home");

/// Run networks of real wasmd nodes on this machine
///
/// FOLKMOOT_WASMD chooses the release of wasmd: 0.53, 0.61 (the default) or 0.70.
#[derive(Parser)]
#[command(name = "scripts/wasmd")]
struct Cli {
    #[command(subcommand)]
    command: Action,
}

#[derive(Subcommand)]
enum Action {
    /// Start the network, creating it if needed, and leave it running
    Up {
        /// Number of validator nodes
        #[arg(long, default_value_t = 1)]
        validators: usize,
        #[command(flatten)]
        common: Common,
    },
    /// Stop the network and keep its chain
    Down(Common),
    /// Show the status of each node
    Status(Common),
    /// Stop the network and delete its chain
    Reset(Common),
    /// Print the path of the wasmd binary, building it if needed
    Binary,
}

#[derive(Args)]
struct Common {
    /// The network's folder
    #[arg(long, default_value = HOME)]
    home: PathBuf,
    /// Print one line of JSON
    #[arg(long)]
    json: bool,
}

fn main() -> ExitCode {
    let output = run(Cli::parse().command);
    let written = match &output {
        Ok(words) => writeln!(io::stdout(), "{}", words.trim_end()),
        Err(error) => writeln!(io::stderr(), "error: {error}"),
    };
    match (output, written) {
        (Ok(_), Ok(())) => ExitCode::SUCCESS,
        _ => ExitCode::FAILURE,
    }
}

fn run(action: Action) -> Result<String, Error> {
    match action {
        Action::Up { validators, common } => {
            let options = Options::new(&common.home).validators(validators);
            let network = Network::start(&options)?;
            let description = network.description().clone();
            network.detach();
            Ok(if common.json {
                json(&description)
            } else {
                summary(&description)
            })
        }
        Action::Down(common) => {
            Network::stop_at(&common.home)?;
            Ok(done(&common, "stopped"))
        }
        Action::Status(common) => {
            let nodes = Network::status(&common.home)?;
            Ok(if common.json {
                json(&nodes)
            } else {
                nodes.iter().map(line).collect()
            })
        }
        Action::Reset(common) => {
            Network::reset(&common.home)?;
            Ok(done(&common, "reset"))
        }
        Action::Binary => Ok(folkmoot_wasmd::wasmd()?.display().to_string()),
    }
}

fn done(common: &Common, what: &str) -> String {
    let home = common.home.display().to_string();
    if common.json {
        json(&serde_json::json!({ what: home }))
    } else {
        format!("{home} is {what}.")
    }
}

fn json(value: &impl serde::Serialize) -> String {
    // Serializing plain strings and numbers can't fail.
    serde_json::to_string(value).unwrap_or_default()
}

fn line(node: &NodeStatus) -> String {
    let state = match (node.pid, node.progress) {
        (None, _) => "stopped".to_owned(),
        (Some(pid), None) => format!("process {pid} does not answer"),
        (Some(pid), Some(progress)) => {
            let catching_up = if progress.catching_up {
                ", catching up"
            } else {
                ""
            };
            format!("process {pid}, height {}{catching_up}", progress.height)
        }
    };
    format!("{}  {state}  {}\n", node.rpc, node.log.display())
}

fn summary(network: &Description) -> String {
    let mut text = format!("{} runs on wasmd {}.\n", network.chain_id, network.version);
    let _ = writeln!(
        text,
        "A fee of {}{} per unit of gas.",
        network.gas_price, network.denom
    );
    for (index, node) in network.nodes.iter().enumerate() {
        let _ = writeln!(text, "  node {index}  {}  {}", node.rpc, node.log.display());
    }
    let shown = 10;
    let _ = writeln!(text, "Funded test accounts, worth nothing anywhere else:");
    for account in network.accounts.iter().take(shown) {
        let _ = writeln!(text, "  {}  {}", account.address, account.path);
    }
    let more = network.accounts.len().saturating_sub(shown);
    let _ = writeln!(text, "  and {more} more: they stand in network.json");
    let _ = writeln!(text, "Their mnemonic: {}", network.mnemonic);
    text
}
