//! The top-level commands. Each has a module that is named as the user types it.

mod amend;
mod backup;
mod books;
mod booth;
mod bylaws;
mod cancel;
mod carry;
mod charter;
mod comment;
mod commons;
mod completions;
mod concern;
mod count;
mod delegate;
mod demand_secrecy;
pub mod demo;
mod deploy;
mod doctor;
mod document;
mod election;
mod example;
mod execute;
mod first_bylaws;
mod group;
mod inbox;
pub(crate) mod invitation;
mod join;
mod journal;
mod keys;
mod leave;
mod localnet;
mod meeting;
mod names;
mod objection;
mod propose;
mod recovery;
mod register;
mod relay;
mod restore;
mod role;
mod seat;
mod serve;
mod sign;
mod simulate;
mod site;
mod teller;
mod token;
mod treasury;
mod venture;
mod verify;
mod vote;
mod withdraw;

use clap::Subcommand;

use crate::{CliError, Output, display, runtime};

#[derive(Subcommand, Debug)]
pub enum Command {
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
    Bylaws(bylaws::BylawsArgs),
    Election(election::ElectionArgs),
    DemandSecrecy(demand_secrecy::DemandArgs),
    Teller(teller::TellerArgs),
    Booth(booth::BoothArgs),
    /// Sign a vote or another action for someone else to submit
    Sign(sign::SignArgs),
    /// Check signed votes, receipts and records, repeat a count, or replay a site's chain
    Verify(verify::VerifyArgs),
    /// Submit votes and actions that others signed
    Carry(carry::CarryArgs),
    /// Execute a passed proposal, or trigger its next step
    Execute(execute::ExecuteArgs),
    /// Propose that a group joins a joint group
    Join(join::JoinArgs),
    /// Leave a group, or propose that it leaves a joint group
    Leave(leave::LeaveArgs),
    /// Raise, withdraw or answer an oversight group's concern about a decision
    Concern(concern::ConcernArgs),
    Comment(comment::CommentArgs),
    Meeting(meeting::MeetingArgs),
    Token(token::TokenArgs),
    /// Show, explain or change a group's rules
    Charter(charter::CharterArgs),
    /// List, check or propose a group's documents, such as its purpose
    Document(document::DocumentArgs),
    /// List members, propose to admit or change them, or manage your wallets
    Seat(seat::SeatArgs),
    Invitation(invitation::InvitationArgs),
    /// Regain access after losing your keys, prepare for that, or contest it
    Recovery(recovery::RecoveryArgs),
    /// Cancel a signed order, so that nobody can submit it later
    Cancel(cancel::CancelArgs),
    /// Look at a group's roles, take one, or propose who has one
    Role(role::RoleArgs),
    /// Let another member vote for you, or list delegations
    Delegate(delegate::DelegateArgs),
    /// View a group's money, pay in, manage stakes and pay out claims
    Treasury(treasury::TreasuryArgs),
    Register(register::RegisterArgs),
    Books(books::BooksArgs),
    Simulate(Box<simulate::SimulateArgs>),
    Count(count::CountArgs),
    #[command(flatten)]
    Commons(Box<commons::Commons>),
    /// Run, inspect or control the relayer, which submits votes and executes proposals
    Relay(relay::RelayArgs),
    /// List, check or rebuild the relayer's history of events
    Journal(journal::JournalArgs),
    Backup(backup::BackupArgs),
    Restore(restore::RestoreArgs),
    /// Manage your signing keys
    Keys(keys::KeysArgs),
    /// Manage your address book of groups and payees
    Names(names::NamesArgs),
    /// Check a member's or relayer's setup, and suggest fixes
    Doctor(doctor::DoctorArgs),
    Example(example::ExampleArgs),
    /// Print a shell completion script
    Completions(completions::CompletionsArgs),
    Venture(venture::VentureArgs),
}

/// Runs a command. `program` builds the whole command-line definition, which `completions` needs.
pub fn run(
    command: Command,
    program: fn() -> clap::Command,
    output: &mut Output,
) -> Result<(), CliError> {
    match command {
        Command::Keys(args) if !args.needs_chain() => keys::run(args, output),
        Command::Completions(args) => completions::run(&args, program(), output),
        Command::Verify(args) => verify::run(args, output),
        Command::Count(args) => count::run(&args, output),
        Command::Relay(args) => runtime::build()?.block_on(relay::run(args, output)),
        Command::Serve(args) => runtime::build()?.block_on(serve::run(args, output)),
        other => {
            runtime::start_log(match &other {
                Command::Demo(_) => runtime::DEMO_LOG_FILTER,
                _ => runtime::DEFAULT_LOG_FILTER,
            })?;
            display::denominations()?;
            runtime::build()?.block_on(run_async(other, program, output))
        }
    }
}

async fn run_async(
    command: Command,
    program: fn() -> clap::Command,
    output: &mut Output,
) -> Result<(), CliError> {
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
        Command::Bylaws(args) => bylaws::run(args, output).await,
        Command::Election(args) => election::run(args, output).await,
        Command::DemandSecrecy(args) => demand_secrecy::run(args, output).await,
        Command::Teller(args) => teller::run(args, output).await,
        Command::Booth(args) => booth::run(args, output).await,
        Command::Sign(args) => sign::run(args, output).await,
        Command::Verify(args) => verify::run(args, output),
        Command::Count(args) => count::run(&args, output),
        Command::Carry(args) => carry::run(args, output).await,
        Command::Execute(args) => execute::run(args, output).await,
        Command::Join(args) => join::run(args, output).await,
        Command::Leave(args) => leave::run(args, output).await,
        Command::Token(args) => token::run(args, output).await,
        Command::Comment(args) => comment::run(args, output).await,
        Command::Meeting(args) => meeting::run(args, output).await,
        Command::Concern(args) => concern::run(args, output).await,
        Command::Charter(args) => charter::run(args, output).await,
        Command::Document(args) => document::run(args, output).await,
        Command::Seat(args) => seat::run(args, output).await,
        Command::Invitation(args) => invitation::run(args, output).await,
        Command::Register(args) => register::run(args, output).await,
        Command::Venture(args) => venture::run(args, output).await,
        Command::Books(args) => books::run(args, output).await,
        Command::Recovery(args) => recovery::run(args, output).await,
        Command::Cancel(args) => cancel::run(args, output).await,
        Command::Role(args) => role::run(args, output).await,
        Command::Delegate(args) => delegate::run(args, output).await,
        Command::Treasury(args) => treasury::run(args, output).await,
        Command::Simulate(args) => simulate::run(*args, output).await,
        Command::Commons(command) => commons::run(*command, output).await,
        Command::Journal(args) => journal::run(args, output).await,
        Command::Backup(args) => backup::run(args, output).await,
        Command::Restore(args) => restore::run(args, output).await,
        Command::Inbox(args) => inbox::run(args, output).await,
        Command::Doctor(args) => doctor::run(args, output).await,
        Command::Relay(args) => relay::run(args, output).await,
        Command::Names(args) => names::run(args, output),
        Command::Keys(args) => keys::run_on_chain(args, output).await,
        Command::Example(args) => example::run(&args, output),
        Command::Completions(args) => completions::run(&args, program(), output),
    }
}
