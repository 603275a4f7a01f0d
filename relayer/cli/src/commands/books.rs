//! `folkmoot books`.

use clap::{Args, Subcommand};
use cosmwasm_std::Coin;
use folkmoot_api::books::{self, Entry, PendingEntry};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{ChainError, Client};
use folkmoot_words::Denomination;
use serde::Serialize;

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::names::NameCache;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// Keep the books of money that a group holds in a bank
#[derive(Args, Debug)]
#[command(
    after_help = "Income counts once a second member has confirmed it. Request payments and import statements in the web app.\n\nExample:\n  folkmoot books record wasm1… 250.00 EUR \"Market stall\"\n  folkmoot books confirm wasm1… \"Market stall\" --key ben"
)]
pub struct BooksArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show the balance, and the entries that are waiting to be confirmed
    #[command(after_help = "Example:\n  folkmoot books show wasm1…")]
    Show {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// As the treasurer, record income or take it back
    #[command(after_help = "Example:\n  folkmoot books record wasm1… 250.00 EUR \"Market stall\"")]
    Record {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The amount, such as 250.00
        amount: String,
        /// The currency's code, such as EUR
        currency: String,
        /// What it is for. This is public permanently
        reference: String,
        /// Lower the balance, to correct an earlier entry
        #[arg(long)]
        reversal: bool,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// Confirm another member's entry, after checking it against the bank
    #[command(after_help = "Example:\n  folkmoot books confirm wasm1… \"Market stall\"")]
    Confirm(Waiting),
    /// Remove an entry that hasn't been confirmed
    #[command(after_help = "Example:\n  folkmoot books discard wasm1… \"Market stall\"")]
    Discard(Waiting),
}

#[derive(Args, Debug)]
struct Waiting {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The entry's reference, as `books show` prints it
    reference: String,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

/// The books after a command; in a dry run, as they are now.
#[derive(Debug, Serialize)]
struct Books {
    group: String,
    balances: Vec<Coin>,
    pending: Vec<PendingEntry>,
    #[serde(flatten)]
    transaction: Option<Transaction>,
    #[serde(skip)]
    lines: Vec<String>,
}

pub async fn run(args: BooksArgs, output: &mut Output) -> Result<(), CliError> {
    let books = match args.command {
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            Books::read(&Reader::new(&client, &group), None).await?
        }
        Command::Record {
            group,
            amount,
            currency,
            reference,
            reversal,
            sign,
        } => {
            let amount = read_amount(&amount, &currency)?;
            let (session, entry) = (
                Session::acting(&sign).await?,
                Entry {
                    amount,
                    reference,
                    reversal,
                },
            );
            pending(&Reader::new(&session.client, &group)).await?;
            send(&session, &group, ExecuteMsg::RecordEntry(entry)).await?
        }
        Command::Confirm(waiting) => waiting.send(ExecuteMsg::ConfirmEntry).await?,
        Command::Discard(waiting) => waiting.send(ExecuteMsg::DiscardEntry).await?,
    };
    output.tell(&books)
}

fn read_amount(amount: &str, currency: &str) -> Result<Coin, CliError> {
    let denom = books::denom(&currency.to_uppercase());
    if Denomination::of_books(&denom).is_none() {
        let currency = display::line(currency);
        return Err(CliError::refused(format!(
            "{currency} is not the code of a currency, such as EUR"
        )));
    }
    let coin = display::locale().parse_coin(amount, &denom);
    coin.map_err(|why| CliError::refused(format!("amount {}: {why}", display::line(amount))))
}

async fn pending(reader: &Reader<'_>) -> Result<Vec<PendingEntry>, CliError> {
    let answer = reader.with_error::<ChainError>().pending_entries().await;
    reader.needs_upgrade_for("books", answer).await
}

async fn send(session: &Session, group: &str, message: ExecuteMsg) -> Result<Books, CliError> {
    let sent = session.act(group, message).await?;
    Books::read(
        &Reader::new(&session.client, group),
        Some(Transaction::from(&sent)),
    )
    .await
}

impl Waiting {
    async fn send(self, message: fn(Entry) -> ExecuteMsg) -> Result<Books, CliError> {
        let session = Session::acting(&self.sign).await?;
        let all = pending(&Reader::new(&session.client, &self.group)).await?;
        let found = all
            .into_iter()
            .find(|one| one.entry.reference == self.reference);
        let found = found.ok_or_else(|| {
            let reference = display::line(&self.reference);
            CliError::refused(format!(
                "no entry \"{reference}\" is waiting: `folkmoot books show` lists those that are"
            ))
        })?;
        send(&session, &self.group, message(found.entry)).await
    }
}

impl Books {
    async fn read(reader: &Reader<'_>, transaction: Option<Transaction>) -> Result<Self, CliError> {
        let (pending, named) = (pending(reader).await?, NameCache::seats_of(reader).await);
        let sums = reader.treasury_view().await?.sums.into_iter();
        let balances: Vec<Coin> = sums
            .map(|sum| sum.balance)
            .filter(books::is_booked)
            .collect();
        let mut lines = vec![format!("In the books: {}", display::coins(&balances))];
        lines.extend(pending.iter().map(|PendingEntry { seat, entry }| {
            let kind = if entry.reversal {
                "a reversal"
            } else {
                "income"
            };
            let (amount, reference) = (named.coin(&entry.amount), display::line(&entry.reference));
            format!(
                "To confirm: \"{reference}\", {kind} of {amount}, recorded by member {}",
                named.seat(*seat)
            )
        }));
        lines.extend(transaction.iter().map(Transaction::words));
        let group = reader.address().to_owned();
        Ok(Self {
            group,
            balances,
            pending,
            transaction,
            lines,
        })
    }
}

impl Report for Books {
    fn words(&self) -> String {
        self.lines.join("\n")
    }
}
