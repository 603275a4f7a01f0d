//! The `folkmoot` command line, which starts at [`main`].
//!
//! Each command has a file in `commands`. It reads its arguments, queries or writes to the chain through `chain`, and
//! passes a [`Report`] to the [`Output`]. Before that, `argv` replaces names with addresses and `parse` parses the
//! values. `display` formats the results as text.

mod amend;
mod api;
mod args;
mod backup;
mod charter;
mod code;
mod commons;
mod completions;
mod concern;
mod delegate;
pub mod demo;
mod deploy;
mod doctor;
mod document;
mod error;
mod example;
mod execute;
mod fees;
mod former_names;
mod group;
mod help;
mod inbox;
mod input;
mod join;
mod journal;
mod keys;
mod leave;
mod localnet;
mod names;
mod objection;
mod orders;
mod output;
mod parse;
mod propose;
mod reader;
mod recovery;
mod relay;
mod role;
mod seat;
mod serve;
mod session;
mod simulate;
mod site;
mod transaction;
mod treasury;
mod vote;
mod withdraw;
mod words;

use std::ffi::OsString;
use std::num::{IntErrorKind, ParseIntError};
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use folkmoot_daemon::log::{self, LogFormat};

pub use error::CliError;
pub use output::{Output, Report};

/// The default log filter for commands other than servers.
const QUIET: &str = "warn";

/// Governance for cooperatives, and for groups of cooperatives
#[derive(Parser, Debug)]
#[command(
    name = "folkmoot",
    version = env!("FOLKMOOT_VERSION"),
    disable_help_subcommand = true,
    after_help = "Every command accepts --home FOLDER, and then connects to the site running in that folder.\n\nExample:\n  folkmoot demo --once\n  folkmoot serve"
)]
pub struct Cli {
    /// Print JSON, one object per line
    #[arg(long, global = true)]
    json: bool,
    // Commands that store no files accept this too, to find the site that runs in the folder.
    #[arg(long, global = true, hide = true, value_name = "FOLDER")]
    home: Option<std::path::PathBuf>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Play an example story step by step, then try the web app yourself
    Demo(demo::Args),
    Serve(serve::ServeArgs),
    Site(site::SiteArgs),
    /// Run a development chain with funded test accounts
    Localnet(localnet::LocalnetArgs),
    /// Create several groups and their joint ventures from a file
    Deploy(deploy::DeployArgs),
    Inbox(inbox::InboxArgs),
    /// Create, list, show, upgrade and close groups
    Group(group::GroupArgs),
    /// Open a proposal
    Propose(Box<propose::ProposeArgs>),
    /// Replace a blocked proposal with a new version
    Amend(Box<amend::AmendArgs>),
    /// Withdraw your proposal before it is decided
    Withdraw(withdraw::WithdrawArgs),
    /// List the objections to a proposal, or end your own
    Objection(objection::ObjectionArgs),
    /// Vote on a proposal
    Vote(vote::VoteArgs),
    /// Sign a vote or another action for someone else to submit
    Sign(orders::SignArgs),
    /// Check signed votes, receipts and decision records offline, and replay a site's chain
    Verify(orders::VerifyArgs),
    /// Submit votes and actions that others signed
    Carry(orders::CarryArgs),
    /// Execute a passed proposal, or trigger its next step
    Execute(execute::ExecuteArgs),
    /// Propose that a group joins a joint group
    Join(join::JoinArgs),
    /// Leave a group, or propose that it leaves a joint group
    Leave(leave::LeaveArgs),
    /// Raise, withdraw or answer an oversight group's concern about a decision
    Concern(concern::ConcernArgs),
    /// Show, explain or change a group's rules (its charter)
    Charter(charter::CharterArgs),
    /// List, check or propose a group's documents, such as its bylaws
    Document(document::DocumentArgs),
    /// List members, propose to admit or change them, or manage your wallets
    Seat(seat::SeatArgs),
    /// Get a seat back after losing its keys, prepare for that, or contest it
    Recovery(recovery::RecoveryArgs),
    /// Cancel a signed order, so that nobody can submit it later
    Cancel(orders::CancelArgs),
    /// Look at a group's roles, take one, or propose who has one
    Role(role::RoleArgs),
    /// Let another member vote for you, or list delegations
    Delegate(delegate::DelegateArgs),
    /// View a group's money, pay in, manage stakes and pay out claims
    Treasury(treasury::TreasuryArgs),
    Simulate(Box<simulate::SimulateArgs>),
    #[command(flatten)]
    Commons(Box<commons::Commons>),
    /// Run, inspect or control the relayer, which submits votes and executes proposals
    Relay(relay::RelayArgs),
    /// List, check or rebuild the relayer's history of events
    Journal(journal::JournalArgs),
    Backup(backup::BackupArgs),
    Restore(backup::RestoreArgs),
    /// Manage your signing keys
    Keys(keys::KeysArgs),
    /// Manage your address book of groups and payees
    Names(names::NamesArgs),
    /// Check a member's or relayer's setup, and suggest fixes
    Doctor(doctor::DoctorArgs),
    Example(example::ExampleArgs),
    /// Print a shell completion script
    Completions(completions::CompletionsArgs),
}

/// Runs the program with the process's own arguments.
pub fn main() -> ExitCode {
    run(std::env::args_os())
}

fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let arguments = input::clean_arguments(arguments.into_iter().collect(), Cli::command);
    let json = arguments.iter().any(|argument| argument == "--json");
    let site = site::Discovery::of(Cli::command(), &arguments);
    if let Some(denominations) = site.denominations() {
        words::use_site_denominations(denominations);
    }
    let program = site.apply(help::with_sections(Cli::command()));
    let matches = match names::lenient(program.clone()).try_get_matches_from(&arguments) {
        Ok(matches) => matches,
        Err(error) => return misread(&error, json),
    };
    let typed = names::Typed::new(&program, &matches);
    let arguments = match typed.may_name() {
        true => runtime().and_then(|runtime| runtime.block_on(typed.without_names())),
        false => Ok(arguments),
    };
    let parse =
        |arguments| Cli::from_arg_matches(&program.clone().try_get_matches_from(arguments)?);
    let done = match arguments.map(parse) {
        Ok(Ok(cli)) => dispatch(cli.command, &mut Output::stdout(cli.json)),
        Ok(Err(error)) => return misread(&error, json),
        Err(error) => Err(error),
    };
    match done.map_err(|error| site.explain(typed.explained(error))) {
        Ok(()) | Err(CliError::Closed) => ExitCode::SUCCESS,
        Err(error) => {
            let text = if json {
                error.json().to_string()
            } else {
                words::aside(&error.chain())
            };
            complain(&text, json);
            if let Some(hint) = site.hint(&error).filter(|_| !json) {
                output::remark(&format!("hint: {hint}"));
            }
            ExitCode::FAILURE
        }
    }
}

/// Prints help and the version on stdout, and usage errors on stderr, as JSON if `json` is set.
fn misread(error: &clap::Error, json: bool) -> ExitCode {
    let cause = std::error::Error::source(error);
    let number = cause.and_then(|cause| cause.downcast_ref::<ParseIntError>());
    let number = number.filter(|number| *number.kind() == IntErrorKind::InvalidDigit);
    if error.use_stderr() && (json || number.is_some()) {
        let mut text = error.to_string();
        if let Some(number) = number {
            text = text.replace(&number.to_string(), "write a whole number, such as 3");
        }
        let text = text.trim_start_matches("error: ").trim_end();
        let object = serde_json::json!({ "error": text, "causes": [] });
        let told = if json { &object.to_string() } else { text };
        complain(told, json);
    } else if error.print().is_err() {
        return ExitCode::FAILURE;
    }
    ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(2))
}

fn complain(text: &str, json: bool) {
    let head = if json {
        String::new()
    } else {
        output::bad("error: ")
    };
    output::remark(&format!("{head}{text}"));
}

fn dispatch(command: Command, output: &mut Output) -> Result<(), CliError> {
    match command {
        Command::Keys(args) if !args.needs_chain() => keys::run(args, output),
        Command::Completions(args) => completions::run(&args, output),
        Command::Verify(args) => orders::verify(args, output),
        Command::Relay(args) => runtime()?.block_on(relay::run(args, output)),
        Command::Serve(args) => runtime()?.block_on(serve::run(args, output)),
        other => {
            start_log()?;
            words::denominations()?;
            runtime()?.block_on(ask(other, output))
        }
    }
}

async fn ask(command: Command, output: &mut Output) -> Result<(), CliError> {
    match command {
        Command::Demo(args) => demo::run(args, output).await,
        Command::Serve(args) => serve::run(args, output).await,
        Command::Site(args) => site::run(args, output).await,
        Command::Localnet(args) => localnet::run(args, output).await,
        Command::Deploy(args) => deploy::run(args, output).await,
        Command::Group(args) => group::run(args, output).await,
        Command::Propose(args) => propose::run(*args, output).await,
        Command::Amend(args) => amend::run(*args, output).await,
        Command::Withdraw(args) => withdraw::run(args, output).await,
        Command::Objection(args) => objection::run(args, output).await,
        Command::Vote(args) => vote::run(args, output).await,
        Command::Sign(args) => orders::sign(args, output).await,
        Command::Verify(args) => orders::verify(args, output),
        Command::Carry(args) => orders::carry(args, output).await,
        Command::Execute(args) => execute::run(args, output).await,
        Command::Join(args) => join::run(args, output).await,
        Command::Leave(args) => leave::run(args, output).await,
        Command::Concern(args) => concern::run(args, output).await,
        Command::Charter(args) => charter::run(args, output).await,
        Command::Document(args) => document::run(args, output).await,
        Command::Seat(args) => seat::run(args, output).await,
        Command::Recovery(args) => recovery::run(args, output).await,
        Command::Cancel(args) => orders::cancel(args, output).await,
        Command::Role(args) => role::run(args, output).await,
        Command::Delegate(args) => delegate::run(args, output).await,
        Command::Treasury(args) => treasury::run(args, output).await,
        Command::Simulate(args) => simulate::run(*args, output).await,
        Command::Commons(command) => commons::run(*command, output).await,
        Command::Journal(args) => journal::run(args, output).await,
        Command::Backup(args) => backup::backup(args, output).await,
        Command::Restore(args) => backup::restore(args, output).await,
        Command::Inbox(args) => inbox::run(args, output).await,
        Command::Doctor(args) => doctor::run(args, output).await,
        Command::Relay(args) => relay::run(args, output).await,
        Command::Names(args) => names::run(args, output),
        Command::Keys(args) => keys::run_on_chain(args, output).await,
        Command::Example(args) => example::run(&args, output),
        Command::Completions(args) => completions::run(&args, output),
    }
}

fn runtime() -> Result<tokio::runtime::Runtime, CliError> {
    tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .map_err(|error| CliError::other("the program can't start its threads", error))
}

/// Starts logging to stderr, with the filter in `FOLKMOOT_LOG`.
fn start_log() -> Result<(), CliError> {
    let wanted = std::env::var("FOLKMOOT_LOG");
    let filter = log::filter(wanted.as_deref().unwrap_or(QUIET))?;
    Ok(log::start(LogFormat::Text, filter, None)?)
}

#[cfg(test)]
mod tests;
