//! `folkmoot election`.

mod call;
mod show;
mod vote;

use clap::{Args, Subcommand};
use folkmoot_api::ballot_box::Request;
use folkmoot_rules::SeatId;

use crate::args::{ActingArgs, ProposalArgs};
use crate::ballot_box::sender::send_request;
use crate::{CliError, Output};

/// Call an election, stand or vote in it, and see its result
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot election call wasm1… board --places 3\n  folkmoot election stand wasm1… 4\n  folkmoot election vote wasm1… 4 Ann Bob"
)]
pub struct ElectionArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    Call(call::CallArgs),
    /// Ask another member to stand, during the notice period
    #[command(after_help = "Example:\n  folkmoot election nominate wasm1… 4 Ann")]
    Nominate {
        #[command(flatten)]
        on: ProposalArgs,
        /// The member's name or number
        seat: SeatId,
        #[command(flatten)]
        sign: ActingArgs,
    },
    /// Stand for election or accept a nomination, during the notice period
    #[command(
        after_help = "Example:\n  folkmoot election stand wasm1… 4 --statement 'Longer opening hours'"
    )]
    Stand {
        #[command(flatten)]
        on: ProposalArgs,
        /// A short statement to the voters
        #[arg(long, value_name = "TEXT")]
        statement: Option<String>,
        #[command(flatten)]
        sign: ActingArgs,
    },
    /// Decline a nomination or stop standing, during the notice period
    #[command(after_help = "Example:\n  folkmoot election decline wasm1… 4")]
    Decline {
        #[command(flatten)]
        on: ProposalArgs,
        #[command(flatten)]
        sign: ActingArgs,
    },
    Vote(vote::VoteArgs),
    Show(show::ShowArgs),
}

pub async fn run(args: ElectionArgs, output: &mut Output) -> Result<(), CliError> {
    let (sign, on, request) = match args.command {
        Command::Call(args) => return call::run(args, output).await,
        Command::Vote(args) => return vote::run(args, output).await,
        Command::Show(args) => return show::run(args, output).await,
        Command::Nominate { on, seat, sign } => (sign, on, Request::Nominate(seat)),
        Command::Stand {
            on,
            statement,
            sign,
        } => (sign, on, Request::Stand(statement.unwrap_or_default())),
        Command::Decline { on, sign } => (sign, on, Request::Decline),
    };
    send_request(&sign, &on, request, output).await
}
