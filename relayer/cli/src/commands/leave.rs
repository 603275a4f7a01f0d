//! `folkmoot leave`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, SeatView};
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// Leave a group, or propose that it leaves a joint group
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot leave wasm1… --dry-run\n  folkmoot leave wasm1swimbuddies… --group wasm1committee…"
)]
pub struct LeaveArgs {
    /// The group to leave. With --group, the member group that would leave
    #[arg(value_parser = parse::address)]
    group: String,
    /// Instead of leaving yourself, propose that the group leaves this joint group
    #[arg(long = "group", value_name = "PARENT", value_parser = parse::address)]
    parent: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Debug, Serialize)]
struct Left {
    group: String,
    group_name: String,
    seat: SeatView,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: LeaveArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    if let Some(parent) = args.parent {
        let name = Reader::new(&session.client, &parent).name().await?;
        let (title, leave) = (format!("Leave {name}"), Action::Leave { group: parent });
        let opened = propose::open_with_action(&session, &args.group, title, leave).await?;
        return output.print(&opened);
    }
    let reader = Reader::new(&session.client, &args.group);
    let group = reader.group().await?;
    let seat = reader.require_seat(&session.address).await?;
    let sent = session.act(&args.group, ExecuteMsg::Leave {}).await?;
    output.print(&Left {
        group: args.group,
        group_name: group.name,
        seat,
        transaction: Transaction::from(&sent),
    })
}

impl Report for Left {
    fn words(&self) -> String {
        let did = self.transaction.tense("would leave", "has left");
        format!(
            "{} (member {}) {did} {}. Ballots already cast still count; missing ones count as not cast.\n{}",
            display::line(&self.seat.name),
            self.seat.seat,
            display::line(&self.group_name),
            self.transaction.words()
        )
    }
}
