//! `folkmoot objection`.

use clap::{Args, Subcommand};
use folkmoot_chain::{Client, execute};
use folkmoot_daemon::relay::next_ballot;
use folkmoot_group::msg::{ExecuteMsg, ObjectionState, ObjectionView, ProposalId, Resolution};
use folkmoot_rules::{Choice, Status};
use folkmoot_words::Words;
use serde::Serialize;

use super::args::{ChainArgs, SignArgs};
use super::output::{Report, bold};
use super::reader::Reader;
use super::session::Session;
use super::transaction::Transaction;
use super::vote::{CarryArgs, Delivery, Unsigned};
use super::{CliError, Output, parse, words};
use crate::group::Surroundings;

/// Look at what stands in a proposal's way, or take back your own objection
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot objection list wasm1… 4")]
pub struct ObjectionArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the objections to a proposal, to all its versions
    #[command(after_help = "Example:\n  folkmoot objection list wasm1… 4 --json")]
    List {
        /// The group's address
        #[arg(value_parser = parse::address)]
        group: String,
        /// The proposal's number
        proposal: ProposalId,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Withdraw your objection, while it is resolved: your seat abstains
    #[command(after_help = "Example:\n  folkmoot objection withdraw wasm1… 4")]
    Withdraw(OwnArgs),
    /// Say that your objection has been answered: your seat says yes
    #[command(after_help = "Example:\n  folkmoot objection integrated wasm1… 4")]
    Integrated(OwnArgs),
}

#[derive(Args, Debug)]
struct OwnArgs {
    /// The group's address
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    #[command(flatten)]
    carry: CarryArgs,
    #[command(flatten)]
    sign: Box<SignArgs>,
}

#[derive(Serialize)]
struct Listed {
    group: String,
    group_name: String,
    proposal: ProposalId,
    title: String,
    objections: Vec<ObjectionView>,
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
    delivery: Delivery,
}

/// Runs the command.
pub async fn run(args: ObjectionArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List {
            group,
            proposal,
            chain,
        } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            let listed = Listed {
                named: Surroundings::names(&client, &group).await,
                group_name: reader.group().await?.name,
                title: reader.proposal(proposal).await?.title,
                objections: reader.objections(proposal).await?,
                group: group.clone(),
                proposal,
            };
            output.tell(&listed)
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
    if args.sign.signer.is_ethereum()? {
        return output.tell(&by_ballot(&args, resolution).await?);
    }
    let session = Session::open(&args.sign).await?;
    let reader = Reader::new(&session.client, &args.group);
    let proposal = args.proposal;
    let message = ExecuteMsg::ResolveObjection {
        proposal,
        resolution,
    };
    let call = execute(&session.address, &args.group, &message, Vec::new())?;
    let sent = session.send(vec![call]).await?;
    let group_name = reader.group().await?.name;
    output.tell(&Resolved {
        group: args.group,
        group_name,
        proposal,
        resolution,
        delivery: Delivery::Sent(Transaction::from(&sent)),
    })
}

/// An Ethereum key sends no transaction: a ballot takes the place of its objection.
async fn by_ballot(args: &OwnArgs, resolution: Resolution) -> Result<Resolved, CliError> {
    let (client, proposal) = (Client::connect(&args.sign.chain.node).await?, args.proposal);
    let reader = Reader::new(&client, &args.group);
    let (group_name, view) = (reader.group().await?.name, reader.proposal(proposal).await?);
    let wallet = super::keys::address_of(&args.sign.signer.key()?, &args.sign.chain.prefix)?;
    let seat = reader
        .seat_held(&wallet, &words::line(&group_name))
        .await?
        .seat;
    let stands = |one: &ObjectionView| one.seat == seat && one.state == ObjectionState::Raised;
    // any other ballot would be taken as a vote
    if !matches!(view.status, Status::Resolving { .. })
        || !reader.objections(proposal).await?.iter().any(stands)
    {
        return Err(CliError::refused(format!(
            "seat {seat} has no objection to proposal {proposal} that is being resolved"
        )));
    }
    let ballot = Unsigned {
        chain_id: client.chain_id(),
        group: &args.group,
        proposal: &view,
        choice: match resolution {
            Resolution::Withdrawn => Choice::Abstain,
            Resolution::Integrated => Choice::Yes,
        },
        reason: "",
        revision: next_ballot(&view, reader.ballot(proposal, seat).await?.as_ref()),
    };
    let delivery = match args.sign.dry_run {
        true => Delivery::DryRun { dry_run: true },
        false => Delivery::Carried {
            receipt: ballot.hand_in(&args.sign, &args.carry).await?,
        },
    };
    Ok(Resolved {
        group: args.group.clone(),
        group_name,
        proposal,
        resolution,
        delivery,
    })
}

fn objection(named: &Words, view: &ObjectionView) -> String {
    let state = match view.state {
        ObjectionState::Raised => "stands",
        ObjectionState::Withdrawn => "withdrawn",
        ObjectionState::Integrated => "answered, says the seat",
        ObjectionState::NotUpheld => "not upheld: the fallback carried the proposal",
        ObjectionState::Lapsed => "lapsed: a new version took the place of that one",
    };
    let why = match view.mirror {
        Some(mirror) => format!("its group said no in mirror #{mirror}"),
        None => words::aside(&view.reason),
    };
    format!(
        "  seat {} to version {}, {}: {why} ({state})",
        named.seat(view.seat),
        view.version,
        words::instant(view.raised_at)
    )
}

impl Report for Listed {
    fn words(&self) -> String {
        let title = bold(&format!("#{} {}", self.proposal, words::line(&self.title)));
        if self.objections.is_empty() {
            return format!(
                "Nobody in {} has objected to {title}.",
                words::line(&self.group_name)
            );
        }
        let mut lines = vec![format!(
            "Objections in {} to {title}",
            words::line(&self.group_name)
        )];
        lines.extend(
            self.objections
                .iter()
                .map(|one| objection(&self.named, one)),
        );
        lines.join("\n")
    }
}

impl Report for Resolved {
    fn words(&self) -> String {
        let did = match (self.delivery.is_dry_run(), self.resolution) {
            (true, _) => "would be taken back",
            (false, Resolution::Withdrawn) => "is withdrawn",
            (false, Resolution::Integrated) => "has been answered",
        };
        format!(
            "Your objection to #{} of {} {did}.\n{}",
            self.proposal,
            words::line(&self.group_name),
            self.delivery.words()
        )
    }
}
