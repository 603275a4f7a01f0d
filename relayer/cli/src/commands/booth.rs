//! `folkmoot booth`: moves files to and from the standalone voting booth.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_audit::{BOOTH_HTML, read_ceremony, read_paper, read_record};
use folkmoot_chain::Client;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::args::{ActingArgs, ChainArgs, ProposalArgs};
use crate::ballot_box::sender::send_request;
use crate::output::{Report, save_new};
use crate::{CliError, Output, input, parse};

/// Vote or count in a standalone web page that works offline (experimental)
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot booth save booth.html\n  folkmoot booth export wasm1… 3 --voter Ann --out paper.json\n  folkmoot booth submit wasm1… 3 request.json"
)]
pub struct BoothArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Save the booth, to open in a browser
    #[command(after_help = "Example:\n  folkmoot booth save booth.html")]
    Save {
        /// The file to create
        #[arg(default_value = "booth.html")]
        file: PathBuf,
    },
    /// Save a file for the booth to open: the key ceremony, a vote's record or a ballot paper
    #[command(
        after_help = "Example:\n  folkmoot booth export wasm1… --out ceremony.json\n  folkmoot booth export wasm1… 3 --out record.json\n  folkmoot booth export wasm1… 3 --voter Ann --out paper.json"
    )]
    Export(ExportArgs),
    /// Sign and send the request that the booth made
    #[command(
        after_help = "For a step of the key ceremony, give the proposal that appointed the tellers.\n\nExample:\n  folkmoot booth submit wasm1… 3 request.json"
    )]
    Submit {
        #[command(flatten)]
        on: ProposalArgs,
        /// The file with the request
        file: PathBuf,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
}

#[derive(Args, Debug)]
struct ExportArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The vote's number. Leave it out for the key ceremony
    proposal: Option<ProposalId>,
    /// Save this member's ballot paper instead of the vote's record
    #[arg(long, value_name = "SEAT", requires = "proposal")]
    voter: Option<SeatId>,
    /// The file to create
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Saved {
    file: PathBuf,
    sha256: String,
}

pub async fn run(args: BoothArgs, output: &mut Output) -> Result<(), CliError> {
    let (text, file) = match args.command {
        Command::Save { file } => (BOOTH_HTML.to_owned(), file),
        Command::Export(args) => (export(&args).await?, args.out),
        Command::Submit { on, file, sign } => {
            let request = input::read_json(&file, "request from the booth")?;
            return send_request(&sign, &on, request, output).await;
        }
    };
    save_new(&file, &text)?;
    output.print(&Saved {
        file,
        sha256: hex::encode(Sha256::digest(text)),
    })
}

async fn export(args: &ExportArgs) -> Result<String, CliError> {
    let (client, group) = (&Client::connect(&args.chain.node).await?, &args.group);
    let json = match (args.proposal, args.voter) {
        (None, _) => serde_json::to_string(&read_ceremony(client, group).await?),
        (Some(id), None) => serde_json::to_string(&read_record(client, group, id).await?),
        (Some(id), Some(seat)) => {
            serde_json::to_string(&read_paper(client, group, id, seat, seat).await?)
        }
    };
    json.map_err(CliError::Json)
}

impl Report for Saved {
    fn words(&self) -> String {
        format!("Saved {} (sha-256 {}).", self.file.display(), self.sha256)
    }
}
