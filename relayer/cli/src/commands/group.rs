//! `folkmoot group`: creates, inspects, upgrades and closes groups.

mod admission;
mod call_off;
mod context;
mod create;
mod create_private;
mod first_wait;
mod joint_result;
mod let_go;
mod list;
mod member_list;
mod payments;
mod preset;
mod proposal;
pub(crate) mod register;
mod show;
mod upgrade;
mod viewer;
mod warnings;
mod wind_up;

use clap::{Args, Subcommand};

use crate::{CliError, Output};

pub use first_wait::describe_wait;
pub use member_list::{members_csv, read_members};
pub use preset::{DelegationArg, NoQuorumArg, PresetArgs, ThresholdMissedArg, WeightingArg};
pub use proposal::describe_status;
pub use viewer::ViewerArgs;
pub use warnings::warn_voter;

/// Create, list, show, upgrade and close groups
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group show wasm1… --proposals")]
pub struct GroupArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Create a group
    Create(Box<create::CreateArgs>),
    /// Show a group's members, treasury and rules, its proposals, or one proposal in full
    Show(show::ShowArgs),
    /// List the groups on a chain
    List(list::ListArgs),
    /// Check whether a group meets another group's conditions for joining
    Admission(admission::AdmissionArgs),
    /// Propose upgrading a group to another version of the contract
    Upgrade(Box<upgrade::UpgradeArgs>),
    /// End a link with a group that has closed, or resend the notice that a link has ended
    LetGo(Box<let_go::LetGoArgs>),
    /// Wind up a group that has ended, so that its remaining money can be paid to its heir
    CallOff(Box<call_off::CallOffArgs>),
    WindUp(Box<wind_up::WindUpArgs>),
}

pub async fn run(args: GroupArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Create(args) => create::run(*args, output).await,
        Command::Show(args) => show::run(args, output).await,
        Command::List(args) => list::run(args, output).await,
        Command::Admission(args) => admission::run(args, output).await,
        Command::Upgrade(args) => upgrade::run(*args, output).await,
        Command::LetGo(args) => let_go::run(*args, output).await,
        Command::CallOff(args) => call_off::run(*args, output).await,
        Command::WindUp(args) => wind_up::run(*args, output).await,
    }
}
