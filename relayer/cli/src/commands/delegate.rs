//! `folkmoot delegate`.

use clap::{Args, Subcommand};
use folkmoot_api::charter::{OWN_PROCEDURES, UPSTREAM};
use folkmoot_api::msg::{DelegationView, ExecuteMsg, SeatId};
use folkmoot_chain::Client;
use folkmoot_rules::Seconds;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::names::{NameCache, Named};
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// Let another member vote for you, or list delegations
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot delegate to wasm1… 2 --for 90d")]
pub struct DelegateArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Let another member vote for you on proposals that open from now on. Your own vote always takes priority
    #[command(
        after_help = "Example:\n  folkmoot delegate to wasm1… 2 --for 90d --procedure budget --procedure upstream"
    )]
    To {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The number or name of the member who will vote for you
        seat: SeatId,
        /// How long the delegation lasts, at most a year
        #[arg(long = "for", value_name = "DURATION", value_parser = parse::period)]
        length: Seconds,
        /// Delegate only for this procedure, or `upstream` for joint decisions; may be repeated [default: all except
        /// upstream]
        #[arg(long, value_name = "NAME")]
        procedure: Vec<String>,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// End your delegation for proposals that open from now on
    #[command(after_help = "Example:\n  folkmoot delegate end wasm1…")]
    End {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// List who has delegated their vote to whom
    #[command(after_help = "Example:\n  folkmoot delegate list wasm1… --json")]
    List {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
}

#[derive(Serialize)]
struct DelegationList {
    group: String,
    group_name: String,
    delegations: Vec<Named<DelegationView>>,
    #[serde(skip)]
    now: u64,
    #[serde(skip)]
    named: Words,
}

#[derive(Serialize)]
struct DelegationReport {
    group: String,
    group_name: String,
    /// The delegate, or `None` if the delegation was ended.
    to: Option<SeatId>,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: DelegateArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List { group, chain } => list(group, &chain, output).await,
        Command::End { group, sign } => set_delegation(group, &sign, None, output).await,
        Command::To {
            group,
            seat,
            length,
            procedure,
            sign,
        } => set_delegation(group, &sign, Some((seat, length, procedure)), output).await,
    }
}

async fn set_delegation(
    group: String,
    sign: &ActingArgs,
    given: Option<(SeatId, Seconds, Vec<String>)>,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = Session::acting(sign).await?;
    let reader = Reader::new(&session.client, &group);
    let (to, until, procedures) = match given {
        Some((seat, length, procedures)) => {
            (Some(seat), length.after(reader.now().await?), procedures)
        }
        None => (None, 0, vec![]),
    };
    let message = ExecuteMsg::Delegate {
        to,
        procedures,
        until,
    };
    let sent = session.act(&group, message).await?;
    let group_name = reader.group().await?.name;
    output.print(&DelegationReport {
        named: NameCache::seats_of(&reader).await,
        group: group.clone(),
        group_name,
        to,
        transaction: Transaction::from(&sent),
    })
}

async fn list(group: String, chain: &ChainArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&chain.node).await?;
    let reader = Reader::new(&client, &group);
    let named = NameCache::seats_of(&reader).await;
    let delegations = reader.delegations().await?.into_iter();
    let listed = DelegationList {
        group_name: reader.group().await?.name,
        delegations: delegations
            .map(|one| Named::new(&named, one.seat, one))
            .collect(),
        named,
        now: reader.now().await?,
        group: group.clone(),
    };
    output.print(&listed)
}

pub fn describe(named: &Words, given: &DelegationView, now: u64) -> String {
    let DelegationView {
        seat,
        to,
        procedures,
        until,
    } = given;
    let [seat, to] = [seat, to].map(|seat| named.seat(*seat));
    let scope = match procedures.as_slice() {
        [] => "in all procedures except joint decisions".to_owned(),
        [own, joint] if own == OWN_PROCEDURES && joint == UPSTREAM => {
            "in all votes, including joint decisions".to_owned()
        }
        some => format!("in {}", display::line(&some.join(", "))),
    };
    let end = match until {
        over if *over <= now => "ended on",
        _ => "until",
    };
    format!(
        "  member {seat} delegates to member {to}, {scope}, {end} {}",
        display::instant(*until)
    )
}

impl Report for DelegationList {
    fn words(&self) -> String {
        let name = bold(&display::line(&self.group_name));
        if self.delegations.is_empty() {
            return format!("Nobody in {name} has delegated their vote.");
        }
        let mut lines = vec![format!("Delegations in {name}")];
        let given = self.delegations.iter();
        lines.extend(given.map(|one| describe(&self.named, &one.of, self.now)));
        lines.join("\n")
    }
}

impl Report for DelegationReport {
    fn words(&self) -> String {
        let would = self.transaction.tense("would vote", "votes");
        let did = match self.to {
            Some(seat) => format!("member {} {would} for you", self.named.seat(seat)),
            None => "you vote for yourself".to_owned(),
        };
        format!(
            "In proposals that open in {} from now on, {did}.\n{}",
            bold(&display::line(&self.group_name)),
            self.transaction.words()
        )
    }
}
