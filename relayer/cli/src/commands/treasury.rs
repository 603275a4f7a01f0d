//! `folkmoot treasury`.

mod actions;
mod dues;
mod movements;
mod queries;

use clap::{Args, Subcommand};
use cosmwasm_std::Coin;
use folkmoot_api::msg::{ExecuteMsg, TreasuryView};
use folkmoot_chain::{Client, execute};
use serde::Serialize;

use crate::args::{ChainArgs, SignArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

/// View a group's money, pay in, manage stakes and pay out claims
#[derive(Args, Debug)]
#[command(
    after_help = "To pay several people at once, repeat --spend in `folkmoot propose`.\nFor regular costs without a vote, use a role's allowance: `folkmoot role spend`. `role list` shows what is left.\nFor a budget with an end date, use a funding cycle: `propose --open-cycle`, then --cycle. `treasury cycles` shows what is left.\n\nExample:\n  folkmoot treasury show wasm1…"
)]
pub struct TreasuryArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show a group's balance, and what it has received and paid
    #[command(after_help = "Example:\n  folkmoot treasury show wasm1… --json")]
    Show {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Donate to a group's common fund. You can't take a donation back
    #[command(after_help = "Example:\n  folkmoot treasury contribute wasm1… 400ustake")]
    Contribute {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The amount, such as 400ustake
        amount: String,
        #[command(flatten)]
        sign: Box<SignArgs>,
    },
    Movements(movements::MovementsArgs),
    Dues(dues::DuesArgs),
    #[command(flatten)]
    Look(queries::Command),
    #[command(flatten)]
    Own(Box<actions::Command>),
}

#[derive(Debug, Serialize)]
struct TreasuryReport {
    group: String,
    name: String,
    #[serde(flatten)]
    treasury: TreasuryView,
}

#[derive(Debug, Serialize)]
struct DonationReport {
    group: String,
    name: String,
    amount: Vec<Coin>,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    source: Source,
}

/// Where a contribution comes from. The transaction is the same for both, and only the wording differs.
#[derive(Debug, Clone, Copy)]
pub enum Source {
    Donated,
    /// Issued by a site's operator, for example as an opening balance.
    Issued,
}

pub async fn run(args: TreasuryArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            output.print(&TreasuryReport {
                name: reader.group().await?.name,
                treasury: reader.treasury().await?,
                group: group.clone(),
            })
        }
        Command::Contribute {
            group,
            amount,
            sign,
        } => donate(group, &amount, Source::Donated, &sign, output).await,
        Command::Movements(args) => movements::run(args, output).await,
        Command::Dues(args) => dues::run(args, output).await,
        Command::Look(command) => queries::run(command, output).await,
        Command::Own(command) => actions::run(*command, output).await,
    }
}

/// Sends the signer's coins to a group's common fund.
pub async fn donate(
    group: String,
    amount: &str,
    source: Source,
    sign: &SignArgs,
    output: &mut Output,
) -> Result<(), CliError> {
    let amount = parse::coins(amount)?;
    let session = Session::open(sign).await?;
    let name = Reader::new(&session.client, &group).group().await?.name;
    output.print(&contribute(&session, group, name, amount, source).await?)
}

async fn contribute(
    session: &Session,
    group: String,
    name: String,
    mut amount: Vec<Coin>,
    source: Source,
) -> Result<DonationReport, CliError> {
    // The bank module requires coins to be sorted by denomination.
    amount.sort_by(|one, other| one.denom.cmp(&other.denom));
    let coins = amount
        .iter()
        .map(|coin| cosmos_sdk_proto::cosmos::base::v1beta1::Coin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        });
    let message = ExecuteMsg::Contribute {};
    let call = execute(&session.address, &group, &message, coins.collect())?;
    let sent = session.send(vec![call]).await?;
    Ok(DonationReport {
        group,
        name,
        amount,
        transaction: Transaction::from(&sent),
        source,
    })
}

impl Report for TreasuryReport {
    fn words(&self) -> String {
        let treasury = indent(&display::treasury(&self.treasury));
        format!(
            "{}\n{treasury}",
            bold(&format!("Treasury of {}", display::line(&self.name)))
        )
    }
}

impl Report for DonationReport {
    fn words(&self) -> String {
        let did = match self.source {
            Source::Donated => self.transaction.tense("would be donated", "were donated"),
            Source::Issued => self.transaction.tense("would be issued", "were issued"),
        };
        let (coins, name) = (display::coins(&self.amount), display::line(&self.name));
        format!(
            "{coins} {did} to the common fund of {name}.\n{}",
            self.transaction.words()
        )
    }
}
