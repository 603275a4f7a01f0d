//! `folkmoot concern`.

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// Raise, withdraw or answer an oversight group's concern about a decision
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot concern raise wasm1stakeholders… --about wasm1cell…:12 --text 'Who is the builder?'"
)]
pub struct ConcernArgs {
    #[command(subcommand)]
    command: ConcernCommand,
}

#[derive(Subcommand, Debug)]
enum ConcernCommand {
    /// Raise a concern. It doesn't stop the decision, but enough concerns extend the review once
    #[command(
        after_help = "Example:\n  folkmoot concern raise wasm1stakeholders… --about wasm1cell…:12 --text 'Who is the builder?'"
    )]
    Raise {
        #[command(flatten)]
        about: About,
        /// The text of your concern
        #[arg(long)]
        text: String,
        #[command(flatten)]
        sign: ActingArgs,
    },
    /// Withdraw your concern
    #[command(
        after_help = "Example:\n  folkmoot concern withdraw wasm1stakeholders… --about wasm1cell…:12"
    )]
    Withdraw {
        #[command(flatten)]
        about: About,
        #[command(flatten)]
        sign: ActingArgs,
    },
    /// Propose an answer to a concern, in the group that made the decision
    Answer(AnswerArgs),
}

/// The arguments of an answer.
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot concern answer wasm1cell… 12 --house wasm1stakeholders… --seat 2 --text 'She built our first one'"
)]
struct AnswerArgs {
    /// The group that made the decision
    #[arg(value_parser = parse::address)]
    group: String,
    /// The number of the proposal that the concern is about
    proposal: ProposalId,
    /// The oversight group in which the concern was raised
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    house: String,
    /// The member of the oversight group who raised it
    #[arg(long)]
    seat: SeatId,
    /// The text of the answer
    #[arg(long)]
    text: String,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Args, Debug)]
struct About {
    /// The oversight group. You must be one of its core members
    #[arg(value_parser = parse::address)]
    house: String,
    /// The group under review and the number of its proposal
    #[arg(long, value_name = "GROUP:PROPOSAL", value_parser = parse::proposal_of)]
    about: (String, ProposalId),
}

#[derive(Serialize)]
struct ConcernReport {
    house: String,
    group: String,
    proposal: ProposalId,
    title: String,
    withdrawn: bool,
    /// When the review window now ends, in Unix seconds.
    until: Option<u64>,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: ConcernArgs, output: &mut Output) -> Result<(), CliError> {
    let (about, sign, text) = match args.command {
        ConcernCommand::Raise { about, text, sign } => (about, sign, Some(text)),
        ConcernCommand::Withdraw { about, sign } => (about, sign, None),
        ConcernCommand::Answer(args) => return answer(args, output).await,
    };
    let session = Session::acting(&sign).await?;
    let About {
        house,
        about: (group, proposal),
    } = about;
    let withdrawn = text.is_none();
    let message = match text {
        Some(text) => ExecuteMsg::RaiseConcern {
            group: group.clone(),
            proposal,
            text,
        },
        None => ExecuteMsg::WithdrawConcern {
            group: group.clone(),
            proposal,
        },
    };
    let reader = Reader::new(&session.client, &house);
    let sent = session.act(&house, message).await?;
    let notice = reader.notice(&group, proposal).await?;
    output.print(&ConcernReport {
        named: NameCache::groups_in(&reader, &group).await,
        house,
        group,
        proposal,
        title: notice
            .as_ref()
            .map_or_else(String::new, |notice| notice.title.clone()),
        withdrawn,
        until: notice
            .filter(|notice| notice.runs && !notice.closed)
            .map(|notice| notice.ends.at),
        transaction: Transaction::from(&sent),
    })
}

async fn answer(args: AnswerArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let (proposal, seat) = (args.proposal, args.seat);
    let title = format!("Answer seat {seat} of the house about #{proposal}");
    let answer = Action::AnswerConcern {
        house: args.house,
        proposal,
        seat,
        text: args.text,
    };
    let opened = propose::open_with_action(&session, &args.group, title, answer).await?;
    output.print(&opened)
}

impl Report for ConcernReport {
    fn words(&self) -> String {
        let did = match (self.transaction.is_dry_run(), self.withdrawn) {
            (true, false) => "would be raised",
            (false, false) => "is raised",
            (true, true) => "would be withdrawn",
            (false, true) => "is withdrawn",
        };
        let mut lines = vec![format!(
            "The concern about #{} {} of group {} {did}.",
            self.proposal,
            display::line(&self.title),
            self.named.address(&self.group)
        )];
        if let Some(until) = self.until {
            let end = display::instant(until);
            lines.push(format!("The decision can be vetoed until {end}."));
        }
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
