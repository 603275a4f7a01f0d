//! The commands for shared resources: `coop`, `resource`, `booking`, `exchange`, `aid`, `labour` and `event`.

mod aid;
mod booking;
mod coop;
pub(crate) mod details;
mod event;
mod exchange;
mod labour;
pub(crate) mod reports;
mod resource;
mod session;
mod time_zone;

use clap::{Args, Subcommand};

use self::session::ServerArgs;
use crate::{CliError, Output};

/// The commands of the commons.
#[derive(Debug, Subcommand)]
pub enum Commons {
    /// Register a cooperative for shared resources. To manage a group, use `group`
    #[command(after_help = "Example:\n  folkmoot coop list")]
    Coop(Topic<coop::Command>),
    /// Offer and find shared resources, such as vans, rooms and tools
    #[command(after_help = "Example:\n  folkmoot resource search van")]
    Resource(Topic<resource::Command>),
    /// Book a resource, and confirm its handover and return
    #[command(after_help = "Example:\n  folkmoot booking list")]
    Booking(Topic<booking::Command>),
    /// Use another cooperative's resource in return for money, goods or work
    #[command(after_help = "Example:\n  folkmoot exchange list")]
    Exchange(Topic<exchange::Command>),
    /// Ask other cooperatives for help, or offer it
    #[command(after_help = "Example:\n  folkmoot aid list")]
    Aid(Topic<aid::Command>),
    /// Record your work, or confirm someone else's
    #[command(after_help = "Example:\n  folkmoot labour list")]
    Labour(Topic<labour::Command>),
    /// Read, add to or summarise the event log of shared resources. For the chain's events, use `journal`
    #[command(after_help = "Example:\n  folkmoot event report")]
    Event(Topic<event::Command>),
}

/// Commands that go to a server.
#[derive(Debug, Args)]
#[command(mut_args = |arg: clap::Arg| arg.global(true))]
pub struct Topic<C: Subcommand> {
    #[command(subcommand)]
    command: C,
    #[command(flatten)]
    server: ServerArgs,
}

/// Signs in to the server and runs the command.
pub async fn run(command: Commons, output: &mut Output) -> Result<(), CliError> {
    match command {
        Commons::Coop(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Resource(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Booking(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Exchange(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Aid(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Labour(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
        Commons::Event(topic) => topic.command.run(topic.server.sign_in(output).await?).await,
    }
}
