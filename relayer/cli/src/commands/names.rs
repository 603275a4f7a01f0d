//! `folkmoot names`: manages the address book.

use clap::{Args, Subcommand};
use folkmoot_api::wallet::Wallet;
use serde::Serialize;

use crate::args::HomeArgs;
use crate::names::address_book::AddressBook;
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// Manage your address book of groups and payees
#[derive(Args, Debug)]
#[command(
    after_help = "Members need no entry, because commands already accept their names. Read-only commands also accept a group's\non-chain name if it is unique. Commands that sign accept group names only from this address book, because anyone\ncan create a group with any name.\n\nExample:\n  folkmoot names add club wasm1…\n  folkmoot propose club --title 'New tap' --spend plumber:40ustake"
)]
pub struct NamesArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Save an address under a name. Check the address first
    #[command(after_help = "Example:\n  folkmoot names add 'Swim Buddies' wasm1…")]
    Add {
        /// The name to use in other commands
        name: String,
        /// The address of a group or account, or any wallet
        #[arg(value_name = "ADDRESS|WALLET", value_parser = address_or_wallet)]
        address: String,
        #[command(flatten)]
        home: HomeArgs,
    },
    /// List the address book
    #[command(after_help = "Example:\n  folkmoot names list --json")]
    List {
        #[command(flatten)]
        home: HomeArgs,
    },
    /// Remove a name from the address book
    #[command(after_help = "Example:\n  folkmoot names remove plumber")]
    Remove {
        /// The name to remove
        name: String,
        #[command(flatten)]
        home: HomeArgs,
    },
}

#[derive(Debug, Serialize)]
struct Entry {
    name: String,
    address: String,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "snake_case")]
enum NamesReport {
    Added(Entry),
    Names(Vec<Entry>),
    Removed(Entry),
}

fn address_or_wallet(text: &str) -> Result<String, parse::ParseError> {
    let wallet = |_| parse::wallet(text).map(|wallet: Wallet| wallet.key().to_owned());
    parse::address(text).or_else(wallet)
}

pub fn run(args: NamesArgs, output: &mut Output) -> Result<(), CliError> {
    let report = match args.command {
        Command::Add {
            name,
            address,
            home,
        } => {
            let home = home.find()?;
            let mut book = AddressBook::read(&home)?;
            book.add(&name, &address)?;
            book.write(&home)?;
            NamesReport::Added(Entry { name, address })
        }
        Command::List { home } => {
            let entries = AddressBook::read(&home.find()?)?.entries();
            let entries = entries.map(|(name, address)| Entry { name, address });
            NamesReport::Names(entries.collect())
        }
        Command::Remove { name, home } => {
            let home = home.find()?;
            let mut book = AddressBook::read(&home)?;
            let address = book.remove(&name)?;
            book.write(&home)?;
            NamesReport::Removed(Entry { name, address })
        }
    };
    output.print(&report)
}

impl Report for NamesReport {
    fn words(&self) -> String {
        let line = |Entry { name, address }: &Entry, between: &str| {
            let (name, address) = (display::line(name), display::line(address));
            format!("{}{between}{address}", bold(&name))
        };
        match self {
            Self::Added(entry) => line(entry, " refers to "),
            Self::Removed(entry) => line(entry, " no longer refers to "),
            Self::Names(all) if all.is_empty() => {
                "The address book is empty. Add a name with `folkmoot names add NAME ADDRESS`."
                    .to_owned()
            }
            Self::Names(all) => {
                let lines: Vec<String> = all.iter().map(|one| line(one, "  ")).collect();
                lines.join("\n")
            }
        }
    }
}
