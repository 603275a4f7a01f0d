//! `folkmoot treasury`.

mod dues;
mod look;
mod movements;
mod own;

use clap::{Args, Subcommand};
use cosmwasm_std::Coin;
use folkmoot_chain::{Client, execute};
use folkmoot_group::msg::{ExecuteMsg, TreasuryView};
use serde::Serialize;

use super::args::{ChainArgs, SignArgs};
use super::output::{Report, bold, indent};
use super::reader::Reader;
use super::session::Session;
use super::transaction::Transaction;
use super::{CliError, Output, parse, words};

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
    Look(look::Look),
    #[command(flatten)]
    Own(Box<own::Own>),
}

#[derive(Debug, Serialize)]
struct Shown {
    group: String,
    name: String,
    #[serde(flatten)]
    treasury: TreasuryView,
}

#[derive(Debug, Serialize)]
struct Given {
    group: String,
    name: String,
    amount: Vec<Coin>,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: TreasuryArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            output.tell(&Shown {
                name: reader.group().await?.name,
                treasury: reader.treasury().await?,
                group: group.clone(),
            })
        }
        Command::Contribute {
            group,
            amount,
            sign,
        } => give(group, &amount, &sign, output).await,
        Command::Movements(args) => movements::run(args, output).await,
        Command::Dues(args) => dues::run(args, output).await,
        Command::Look(command) => look::run(command, output).await,
        Command::Own(command) => own::run(*command, output).await,
    }
}

/// Donates the signer's coins to a group's common fund.
pub async fn give(
    group: String,
    amount: &str,
    sign: &SignArgs,
    output: &mut Output,
) -> Result<(), CliError> {
    let amount = parse::coins(amount)?;
    let session = Session::open(sign).await?;
    let name = Reader::new(&session.client, &group).group().await?.name;
    output.tell(&contribute(&session, group, name, amount).await?)
}

async fn contribute(
    session: &Session,
    group: String,
    name: String,
    mut amount: Vec<Coin>,
) -> Result<Given, CliError> {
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
    Ok(Given {
        group,
        name,
        amount,
        transaction: Transaction::from(&sent),
    })
}

impl Report for Shown {
    fn words(&self) -> String {
        let treasury = indent(&words::treasury(&self.treasury));
        format!(
            "{}\n{treasury}",
            bold(&format!("Treasury of {}", words::line(&self.name)))
        )
    }
}

impl Report for Given {
    fn words(&self) -> String {
        let did = self.transaction.tense("would be given", "are given");
        let (coins, name) = (words::coins(&self.amount), words::line(&self.name));
        format!(
            "{coins} {did} to the common fund of {name}.\n{}",
            self.transaction.words()
        )
    }
}
