//! `folkmoot books`.

pub(super) mod amounts;
mod bank_details;
mod cancel;
mod charge;
mod dues;
mod entries;
mod export;
mod income;
mod joint;
pub(super) mod prepared;
mod report;
mod request;
mod stakes;
mod statement;
mod status;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use cosmwasm_std::Coin;
use folkmoot_api::books::{self, Entry, PendingEntry};
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_chain::{ChainError, Client};
use folkmoot_services::books::routes::STATUS;
use serde::Serialize;

use self::amounts::read_amount;
use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::names::NameCache;
use crate::output::Report;
use crate::signing::web_app::{OnSite, SignInArgs, WebApp};
use crate::{CliError, Output, display, parse, private_texts};

/// Keep the books of money that a group holds in a bank
#[derive(Args, Debug)]
#[command(
    after_help = "Income counts once a second member has confirmed it. Payees, receipts and statements are kept on the group's site, which --relayer names.\n\nExample:\n  folkmoot books record wasm1… 250.00 EUR \"Market stall\"\n  folkmoot books confirm wasm1… \"Market stall\" --key ben"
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
    Record(Record),
    /// Confirm another member's entry, after checking it against the bank
    #[command(after_help = "Example:\n  folkmoot books confirm wasm1… \"Market stall\"")]
    Confirm(Waiting),
    /// Remove an entry that hasn't been confirmed
    #[command(after_help = "Example:\n  folkmoot books discard wasm1… \"Market stall\"")]
    Discard(Waiting),
    Request(Box<request::RequestArgs>),
    /// Show the details of waiting entries, the payments to make, and whether the bank agrees
    #[command(
        after_help = "Example:\n  folkmoot books status wasm1… --relayer https://vote.example.org"
    )]
    Status(OnSite),
    /// As the treasurer, mark an approved payment as paid
    #[command(after_help = "Example:\n  folkmoot books mark-paid wasm1… wasm1…-812-4-4280 TX-17")]
    MarkPaid {
        #[command(flatten)]
        site: OnSite,
        /// The payment's ID, as `books status` prints it
        id: String,
        /// The bank's reference for the transfer
        reference: String,
    },
    /// As the treasurer, compare the books with a bank statement
    #[command(after_help = "Example:\n  folkmoot books import wasm1… statement.csv")]
    Import {
        #[command(flatten)]
        site: OnSite,
        /// The bank's CSV, .xlsx, .ods, OFX, CAMT.053 or MT940 file. It replaces the previous statement
        file: PathBuf,
    },
    /// Print the ledger as CSV, for a bookkeeper
    #[command(after_help = "Example:\n  folkmoot books export wasm1… > books.csv")]
    Export(OnSite),
    /// Show or change the bank account to which you are repaid
    #[command(
        after_help = "Example:\n  folkmoot books bank-details wasm1… \"Ann Lee, DE89 3704 0044 0532 0130 00\""
    )]
    BankDetails {
        #[command(flatten)]
        site: OnSite,
        /// The account's holder and number. A change applies after the waiting period
        details: Option<String>,
        /// Cancel a pending change
        #[arg(long, conflicts_with = "details")]
        keep: bool,
    },
    Statement(Box<statement::StatementArgs>),
    Charge(Box<charge::ChargeArgs>),
    Cancel(Box<cancel::CancelArgs>),
    Dues(Box<dues::DuesArgs>),
    Report(Box<report::ReportArgs>),
    RecordTransfer(Box<entries::TransferArgs>),
    Reverse(Box<entries::ReverseArgs>),
    Stake(Box<stakes::StakeArgs>),
    #[command(flatten)]
    Joint(joint::Command),
}

#[derive(Args, Debug)]
struct Record {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The amount, such as 250.00
    amount: String,
    /// The currency's code, such as EUR
    currency: String,
    /// What it is for
    reference: String,
    /// Lower the balance, to correct an earlier entry
    #[arg(long, conflicts_with = "payer")]
    reversal: bool,
    /// The member who paid. The income counts towards their dues
    #[arg(long, value_name = "SEAT")]
    payer: Option<SeatId>,
    #[command(flatten)]
    sign: Box<ActingArgs>,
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
        Command::Record(record) => record.send().await?,
        Command::Confirm(waiting) => return waiting.send(EntryStep::Confirm, output).await,
        Command::Discard(waiting) => return waiting.send(EntryStep::Discard, output).await,
        Command::RecordTransfer(args) => {
            return output.print(&entries::record_transfer(&args).await?);
        }
        Command::Reverse(args) => return entries::reverse(&args, output).await,
        Command::Statement(args) => return Box::pin(statement::run(*args, output)).await,
        Command::Charge(args) => return Box::pin(charge::run(&args, output)).await,
        Command::Cancel(args) => return Box::pin(cancel::run(&args, output)).await,
        Command::Dues(args) => return Box::pin(dues::run(*args, output)).await,
        Command::Report(args) => return Box::pin(report::run(&args, output)).await,
        Command::Stake(args) => return stakes::run(*args, output).await,
        Command::Joint(command) => return joint::run(command, output).await,
        Command::Request(args) => {
            let amount = read_amount(&args.amount, &args.currency)?;
            return output.print(&request::run(&args, amount).await?);
        }
        Command::Status(site) => {
            let work = async |app: &WebApp| status::read(app, &site.group).await;
            return site.report(output, work).await;
        }
        Command::MarkPaid {
            site,
            id,
            reference,
        } => {
            let work =
                async |app: &WebApp| status::mark_paid(app, &site.group, &id, &reference).await;
            return site.report(output, work).await;
        }
        Command::Import { site, file } => {
            let work = async |app: &WebApp| status::import(app, &site.group, &file).await;
            return site.report(output, work).await;
        }
        Command::Export(site) => {
            let work = async |app: &WebApp| export::run(app, &site.group, output).await;
            return WebApp::with(&site.sign_in, work).await;
        }
        Command::BankDetails {
            site,
            details,
            keep,
        } => {
            let (group, details) = (&site.group, details.as_deref());
            let work = async |app: &WebApp| bank_details::run(app, group, details, keep).await;
            return site.report(output, work).await;
        }
    };
    output.print(&books)
}

async fn pending(reader: &Reader<'_>) -> Result<Vec<PendingEntry>, CliError> {
    let answer = reader.with_error::<ChainError>().pending_entries().await;
    let all = reader.needs_upgrade_for("books", answer).await?;
    for waiting in &all {
        private_texts::keep_as_id(&waiting.entry.reference);
    }
    Ok(all)
}

async fn send(session: &Session, group: &str, message: ExecuteMsg) -> Result<Books, CliError> {
    let sent = session.act(group, message).await?;
    Books::read(
        &Reader::new(&session.client, group),
        Some(Transaction::from(&sent)),
    )
    .await
}

impl Record {
    async fn send(self) -> Result<Books, CliError> {
        let entry = Entry {
            amount: read_amount(&self.amount, &self.currency)?,
            reference: self.reference,
            reversal: self.reversal,
        };
        let session = Session::acting(&self.sign).await?;
        let reader = Reader::new(&session.client, &self.group);
        pending(&reader).await?;
        let is_joint = entries::is_joint(&reader).await?;
        if is_joint && self.reversal {
            return Err(CliError::refused(
                "to take back a joint venture's income, use `folkmoot books reverse`",
            ));
        } else if is_joint && session.dry_run {
            return Books::read(&reader, Some(Transaction::Unsigned { dry_run: true })).await;
        }
        let needs_record = is_joint || self.payer.is_some();
        let is_private = session.sources().privacy(&self.group).await?.hides_names();
        if (needs_record || is_private) && !self.reversal && !session.dry_run {
            let work = async |app: &WebApp| match app.call(&STATUS, &[&self.group], &()).await {
                // Without a currency, the site has no books before the first entry. It then keeps only the description.
                Err(_) if !needs_record => Ok(None),
                status => income::store(app, &status?, &self.group, self.payer, &entry)
                    .await
                    .map(Some),
            };
            let named = SignInArgs::from(&*self.sign);
            let site = session.sources().site.unwrap_or(&named);
            if let Some((own, act)) = WebApp::with(site, work).await? {
                let sent = session.act_sealed(&own, act).await?;
                return Books::read(&reader, Some(Transaction::from(&sent))).await;
            }
        }
        send(&session, &self.group, ExecuteMsg::RecordEntry(entry)).await
    }
}

impl Waiting {
    async fn send(self, step: EntryStep, output: &mut Output) -> Result<(), CliError> {
        let session = Session::acting(&self.sign).await?;
        let reader = Reader::new(&session.client, &self.group);
        let all = pending(&reader).await?;
        let found = all
            .into_iter()
            .find(|one| one.entry.reference == self.reference);
        let found = found.ok_or_else(|| {
            let reference = display::line(&self.reference);
            CliError::refused(format!(
                "no entry \"{reference}\" is waiting: `folkmoot books show` lists those that are"
            ))
        })?;
        if entries::is_joint(&reader).await? {
            let outcome =
                entries::settle_jointly(&session, &self.sign, &self.group, step, &found.entry)
                    .await?;
            // A sole partner confirms by a decision.
            if outcome.proposal.is_some() {
                return output.print(&outcome);
            }
            return output.print(&Books::read(&reader, Some(outcome.transaction)).await?);
        }
        let message = match step {
            EntryStep::Confirm => ExecuteMsg::ConfirmEntry(found.entry),
            _ => ExecuteMsg::DiscardEntry(found.entry),
        };
        output.print(&send(&session, &self.group, message).await?)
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
