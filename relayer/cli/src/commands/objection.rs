//! `folkmoot objection`.

use clap::{Args, Subcommand};
use folkmoot_api::msg::{ExecuteMsg, ObjectionState, ObjectionView, ProposalId, Resolution};
use folkmoot_chain::Client;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::names::{NameCache, Named};
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// List the objections to a proposal, or end your own
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot objection list wasm1… 4")]
pub struct ObjectionArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the objections to every version of a proposal
    #[command(after_help = "Example:\n  folkmoot objection list wasm1… 4 --json")]
    List {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The proposal's number
        proposal: ProposalId,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Withdraw your objection during the resolving period. Your vote becomes Abstain
    #[command(after_help = "Example:\n  folkmoot objection withdraw wasm1… 4")]
    Withdraw(OwnArgs),
    /// Confirm that your objection has been answered. Your vote becomes Yes
    #[command(after_help = "Example:\n  folkmoot objection integrated wasm1… 4")]
    Integrated(OwnArgs),
}

#[derive(Args, Debug)]
struct OwnArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Serialize)]
struct ObjectionList {
    group: String,
    group_name: String,
    proposal: ProposalId,
    title: String,
    objections: Vec<Named<ObjectionView>>,
    #[serde(skip)]
    named: Words,
}

#[derive(Debug, Serialize)]
struct Resolved {
    group: String,
    group_name: String,
    proposal: ProposalId,
    resolution: Resolution,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: ObjectionArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List {
            group,
            proposal,
            chain,
        } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            let named = NameCache::seats_of(&reader).await;
            let objections = reader.objections(proposal).await?.into_iter();
            let listed = ObjectionList {
                group_name: reader.group().await?.name,
                title: reader.proposal(proposal).await?.title,
                objections: objections
                    .map(|one| Named::new(&named, one.seat, one))
                    .collect(),
                named,
                group: group.clone(),
                proposal,
            };
            output.print(&listed)
        }
        Command::Withdraw(own) => resolve(own, Resolution::Withdrawn, output).await,
        Command::Integrated(own) => resolve(own, Resolution::Integrated, output).await,
    }
}

async fn resolve(
    args: OwnArgs,
    resolution: Resolution,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let reader = Reader::new(&session.client, &args.group);
    let proposal = args.proposal;
    let message = ExecuteMsg::ResolveObjection {
        proposal,
        resolution,
    };
    let sent = session.act(&args.group, message).await?;
    let group_name = reader.group().await?.name;
    output.print(&Resolved {
        group: args.group,
        group_name,
        proposal,
        resolution,
        transaction: Transaction::from(&sent),
    })
}

fn objection(named: &Words, view: &ObjectionView) -> String {
    let state = match view.state {
        ObjectionState::Raised => "open",
        ObjectionState::Withdrawn => "withdrawn",
        ObjectionState::Integrated => "answered, as the objector confirmed",
        ObjectionState::NotUpheld => "not upheld: the proposal passed by the fallback",
        ObjectionState::Lapsed => "lapsed: a new version replaced that one",
    };
    let why = match view.mirror {
        Some(mirror) => format!("its group voted no in its proposal #{mirror}"),
        None => display::inline_text(&view.reason),
    };
    format!(
        "  member {} on version {}, {}: {why} ({state})",
        named.seat(view.seat),
        view.version,
        display::instant(view.raised_at)
    )
}

impl Report for ObjectionList {
    fn words(&self) -> String {
        let title = bold(&display::numbered_title(self.proposal, &self.title));
        if self.objections.is_empty() {
            return format!(
                "Nobody in {} has objected to {title}.",
                display::line(&self.group_name)
            );
        }
        let mut lines = vec![format!(
            "Objections in {} to {title}",
            display::line(&self.group_name)
        )];
        lines.extend(
            self.objections
                .iter()
                .map(|one| objection(&self.named, &one.of)),
        );
        lines.join("\n")
    }
}

impl Report for Resolved {
    fn words(&self) -> String {
        let did = match (self.transaction.is_dry_run(), self.resolution) {
            (true, _) => "would be withdrawn",
            (false, Resolution::Withdrawn) => "is withdrawn",
            (false, Resolution::Integrated) => "has been answered",
        };
        format!(
            "Your objection to #{} of {} {did}.\n{}",
            self.proposal,
            display::line(&self.group_name),
            self.transaction.words()
        )
    }
}
