//! Builds the definition of one command. Defining them all takes longer than most commands take to run.

use clap::{Args, Command, Subcommand};

use super::commons::Commons;
use crate::GlobalArgs;

/// Returns the program for a command line that starts with `name`, or `None` if that isn't a command.
pub fn program_for(name: &str) -> Option<Command> {
    let program = GlobalArgs::augment_args(Command::new("folkmoot"));
    if Commons::has_subcommand(name) {
        return Some(Commons::augment_subcommands(program));
    }
    let add_arguments = arguments_of(name)?;
    // clap needs a `'static` name.
    let name: &'static str = name.to_owned().leak();
    Some(program.subcommand(add_arguments(Command::new(name))))
}

fn arguments_of(name: &str) -> Option<fn(Command) -> Command> {
    Some(match name {
        "amend" => super::amend::AmendArgs::augment_args,
        "backup" => super::backup::BackupArgs::augment_args,
        "books" => super::books::BooksArgs::augment_args,
        "booth" => super::booth::BoothArgs::augment_args,
        "bylaws" => super::bylaws::BylawsArgs::augment_args,
        "cancel" => super::cancel::CancelArgs::augment_args,
        "carry" => super::carry::CarryArgs::augment_args,
        "charter" => super::charter::CharterArgs::augment_args,
        "comment" => super::comment::CommentArgs::augment_args,
        "completions" => super::completions::CompletionsArgs::augment_args,
        "concern" => super::concern::ConcernArgs::augment_args,
        "count" => super::count::CountArgs::augment_args,
        "delegate" => super::delegate::DelegateArgs::augment_args,
        "demand-secrecy" => super::demand_secrecy::DemandArgs::augment_args,
        "demo" => super::demo::Args::augment_args,
        "deploy" => super::deploy::DeployArgs::augment_args,
        "doctor" => super::doctor::DoctorArgs::augment_args,
        "document" => super::document::DocumentArgs::augment_args,
        "election" => super::election::ElectionArgs::augment_args,
        "example" => super::example::ExampleArgs::augment_args,
        "execute" => super::execute::ExecuteArgs::augment_args,
        "group" => super::group::GroupArgs::augment_args,
        "inbox" => super::inbox::InboxArgs::augment_args,
        "invitation" => super::invitation::InvitationArgs::augment_args,
        "join" => super::join::JoinArgs::augment_args,
        "journal" => super::journal::JournalArgs::augment_args,
        "keys" => super::keys::KeysArgs::augment_args,
        "leave" => super::leave::LeaveArgs::augment_args,
        "localnet" => super::localnet::LocalnetArgs::augment_args,
        "meeting" => super::meeting::MeetingArgs::augment_args,
        "names" => super::names::NamesArgs::augment_args,
        "objection" => super::objection::ObjectionArgs::augment_args,
        "propose" => super::propose::ProposeArgs::augment_args,
        "recovery" => super::recovery::RecoveryArgs::augment_args,
        "register" => super::register::RegisterArgs::augment_args,
        "relay" => super::relay::RelayArgs::augment_args,
        "restore" => super::restore::RestoreArgs::augment_args,
        "role" => super::role::RoleArgs::augment_args,
        "seat" => super::seat::SeatArgs::augment_args,
        "serve" => super::serve::ServeArgs::augment_args,
        "sign" => super::sign::SignArgs::augment_args,
        "simulate" => super::simulate::SimulateArgs::augment_args,
        "site" => super::site::SiteArgs::augment_args,
        "teller" => super::teller::TellerArgs::augment_args,
        "token" => super::token::TokenArgs::augment_args,
        "treasury" => super::treasury::TreasuryArgs::augment_args,
        "venture" => super::venture::VentureArgs::augment_args,
        "verify" => super::verify::VerifyArgs::augment_args,
        "vote" => super::vote::VoteArgs::augment_args,
        "withdraw" => super::withdraw::WithdrawArgs::augment_args,
        _ => return None,
    })
}
