//! The top-level commands. Each has a module that is named as the user types it.

mod amend;
mod backup;
mod books;
mod booth;
mod bylaws;
mod cancel;
pub(crate) mod carry;
mod charter;
mod comment;
pub(crate) mod commons;
mod completions;
mod concern;
mod count;
pub(crate) mod definition;
pub(crate) mod delegate;
mod demand_secrecy;
pub mod demo;
pub(crate) mod deploy;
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
pub(crate) mod keys;
mod leave;
mod localnet;
mod meeting;
mod names;
mod objection;
mod propose;
mod recovery;
mod register;
pub(crate) mod relay;
mod restore;
pub(crate) mod role;
mod seat;
mod serve;
mod sign;
mod simulate;
mod site;
mod teller;
mod token;
mod treasury;
mod venture;
pub(crate) mod verify;
mod vote;
mod withdraw;

use clap::Subcommand;

use crate::{CliError, Output, display, runtime};

// A command's help belongs on its arguments, where `definition` finds it too.
#[derive(Subcommand, Debug)]
pub enum Command {
    Demo(demo::Args),
    Serve(serve::ServeArgs),
    Site(site::SiteArgs),
    Localnet(localnet::LocalnetArgs),
    Deploy(deploy::DeployArgs),
    Inbox(inbox::InboxArgs),
    Group(group::GroupArgs),
    Propose(Box<propose::ProposeArgs>),
    Amend(Box<amend::AmendArgs>),
    Withdraw(withdraw::WithdrawArgs),
    Objection(objection::ObjectionArgs),
    Vote(vote::VoteArgs),
    Bylaws(bylaws::BylawsArgs),
    Election(election::ElectionArgs),
    DemandSecrecy(demand_secrecy::DemandArgs),
    Teller(teller::TellerArgs),
    Booth(booth::BoothArgs),
    Sign(sign::SignArgs),
    Verify(verify::VerifyArgs),
    Carry(carry::CarryArgs),
    Execute(execute::ExecuteArgs),
    Join(join::JoinArgs),
    Leave(leave::LeaveArgs),
    Concern(concern::ConcernArgs),
    Comment(comment::CommentArgs),
    Meeting(meeting::MeetingArgs),
    Token(token::TokenArgs),
    Charter(charter::CharterArgs),
    Document(document::DocumentArgs),
    Seat(seat::SeatArgs),
    Invitation(invitation::InvitationArgs),
    Recovery(recovery::RecoveryArgs),
    Cancel(cancel::CancelArgs),
    Role(role::RoleArgs),
    Delegate(delegate::DelegateArgs),
    Treasury(treasury::TreasuryArgs),
    Register(register::RegisterArgs),
    Books(books::BooksArgs),
    Simulate(Box<simulate::SimulateArgs>),
    Count(count::CountArgs),
    #[command(flatten)]
    Commons(Box<commons::Commons>),
    Relay(relay::RelayArgs),
    Journal(journal::JournalArgs),
    Backup(backup::BackupArgs),
    Restore(restore::RestoreArgs),
    Keys(keys::KeysArgs),
    Names(names::NamesArgs),
    Doctor(doctor::DoctorArgs),
    Example(example::ExampleArgs),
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
