//! `folkmoot localnet time` and `folkmoot localnet mine`, which advance a running embedded chain.

use std::time::Duration;

use clap::{Args, Subcommand};
use folkmoot_chain::{Client, Node};
use serde::Serialize;
use serde_json::{Value, json};

use crate::args::ChainArgs;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Move the clock of a running development chain
    #[command(after_help = "Example:\n  folkmoot localnet time forward 7d")]
    Time(TimeArgs),
    /// Produce blocks on a running development chain
    #[command(after_help = "Example:\n  folkmoot localnet mine 10")]
    Mine {
        /// The number of blocks
        #[arg(value_parser = clap::value_parser!(u64).range(1..))]
        blocks: u64,
        #[command(flatten)]
        chain: ChainArgs,
    },
}

#[derive(Args, Debug)]
pub struct TimeArgs {
    #[command(subcommand)]
    direction: Direction,
}

#[derive(Subcommand, Debug)]
enum Direction {
    /// Move the clock forward and produce a block
    #[command(after_help = "Example:\n  folkmoot localnet time forward 7d")]
    Forward {
        /// How far to move the clock, such as 7d or 2h30m
        #[arg(value_parser = parse::duration)]
        by: Duration,
        #[command(flatten)]
        chain: ChainArgs,
    },
}

/// The chain's height and time after the command.
#[derive(Debug, Serialize)]
struct ChainPosition {
    chain_id: String,
    height: u64,
    time: u64,
}

pub async fn run(command: Command, output: &mut Output) -> Result<(), CliError> {
    let (chain, method, params) = match command {
        Command::Time(TimeArgs {
            direction: Direction::Forward { by, chain },
        }) => (
            chain,
            "folkmoot_advance_time",
            json!({ "seconds": by.as_secs() }),
        ),
        Command::Mine { blocks, chain } => (chain, "folkmoot_mine", json!({ "blocks": blocks })),
    };
    let client = Client::connect(&chain.node).await?;
    let request = json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params });
    let asked = async {
        let sent = folkmoot_outbound::tls::http_client()
            .build()?
            .post(&chain.node)
            .json(&request)
            .send();
        sent.await?.json::<Value>().await
    };
    let answer = asked.await.map_err(|error| {
        CliError::other(
            format!("{} did not respond", client.node_host()),
            error.without_url(),
        )
    })?;
    if let Some(error) = answer.get("error") {
        let reason = error["data"].as_str().or(error["message"].as_str());
        return Err(CliError::refused(format!(
            "{} on chain {} does not support this command, which works only with `folkmoot localnet`: {}",
            client.node_host(),
            client.chain_id(),
            display::line(reason.unwrap_or("no reason given"))
        )));
    }
    let status = client.status().await?;
    output.print(&ChainPosition {
        chain_id: status.chain_id,
        height: status.height,
        time: status.time,
    })
}

impl Report for ChainPosition {
    fn words(&self) -> String {
        let time = display::instant(self.time);
        format!("{} is at height {}, {time}.", self.chain_id, self.height)
    }
}
