//! `folkmoot leave`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, SeatView};
use folkmoot_api::reserved::{FEDERATION_LINK, is_federation};
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::output::{Report, print_stderr};
use crate::{CliError, Output, display, input, parse};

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
    /// End your own membership without being asked to confirm it
    #[arg(long)]
    yes: bool,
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
    let seat = own_seat(&reader, &session.address).await?;
    if !args.yes && !session.dry_run {
        confirm(&reader, &group.name, &seat).await?;
    }
    let sent = session.act(&args.group, ExecuteMsg::Leave {}).await?;
    output.print(&Left {
        group: args.group,
        group_name: group.name,
        seat,
        transaction: Transaction::from(&sent),
    })
}

/// Like [`Reader::require_seat`], with advice for a member of a member group.
async fn own_seat(group: &Reader<'_>, wallet: &str) -> Result<SeatView, CliError> {
    let error = match group.require_seat(wallet).await {
        Err(error) if error.is_not_a_member() => error,
        seat => return seat,
    };
    if group.group().await?.max_lead_time.is_none() {
        return Err(error);
    }
    Err(CliError::refused(format!(
        "{error}. To propose that your group leaves it, run `folkmoot leave YOUR_GROUP --group {}`",
        group.address()
    )))
}

async fn confirm(group: &Reader<'_>, name: &str, seat: &SeatView) -> Result<(), CliError> {
    let mut warning = format!(
        "This ends your own membership of {}, as {} (member {}). You can't undo it yourself.",
        display::line(name),
        display::line(&seat.name),
        seat.seat
    );
    let documents = group.documents().await?;
    let counts_coops = documents
        .iter()
        .any(|document| is_federation(&document.kind) && document.uri == FEDERATION_LINK);
    if counts_coops && seat.standing.is_core() {
        warning = format!(
            "This takes the whole co-op {} out of {}. To step down as its delegate instead, choose \"Hand over to a new delegate\" in the web app.",
            display::line(&seat.name),
            display::line(name)
        );
    }
    for link in group.uplinks().await? {
        warning += &format!(
            "\nTo propose instead that the group leaves a joint group, add --group {}.",
            link.group
        );
    }
    print_stderr(&warning);
    if input::confirm("Leave the group?")? {
        return Ok(());
    }
    Err(CliError::refused(
        "you are still a member: to leave, confirm with --yes",
    ))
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
