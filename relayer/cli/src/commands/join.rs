//! `folkmoot join`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::Seconds;

use crate::args::ActingArgs;
use crate::chain::reader::{Reader, is_hidden};
use crate::chain::session::Session;
use crate::commands::propose;
use crate::commands::propose::upstream::if_readable;
use crate::{CliError, Output, display, parse};

/// Propose that your group takes the seat that a joint group has offered it with `propose --admit`
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot join wasm1swimbuddies… wasm1committee… --lead-time 3d"
)]
pub struct JoinArgs {
    /// The group that wants to join
    #[arg(value_parser = parse::address)]
    group: String,
    /// The joint group to join
    #[arg(value_parser = parse::address)]
    parent: String,
    /// The longest that the group may take to decide its vote on a joint proposal [default: the offered time]
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    lead_time: Option<Seconds>,
    /// The proposal's title [default: a title that names the joint group]
    #[arg(long, value_parser = parse::title)]
    title: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: JoinArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let name = match Reader::new(&session.client, &args.parent).group().await {
        Ok(parent) => parent.name,
        // A members-only group shows its name only to the groups that it has invited.
        Err(_) if is_hidden(&session.client, &args.parent).await => args.parent.clone(),
        Err(error) => return Err(error),
    };
    let title = args
        .title
        .unwrap_or_else(|| format!("Join {}", display::line(&name)));
    let lead_time = match args.lead_time {
        Some(time) => time,
        None => offered_time(&Reader::new(&session.client, &args.parent), &args.group).await?,
    };
    let join = Action::Join {
        group: args.parent,
        lead_time,
    };
    let opened = propose::open_with_action(&session, &args.group, title, join).await?;
    output.print(&opened)
}

async fn offered_time(joint: &Reader<'_>, group: &str) -> Result<Seconds, CliError> {
    let seat = if_readable(joint.seat_of(group).await)?.flatten();
    let offered = match seat.map(|seat| seat.holder) {
        Some(Holder::Group { lead_time, .. }) => Some(lead_time),
        _ => None,
    };
    offered.ok_or_else(|| {
        CliError::refused(
            "no offer of a seat for this group was found, so add --lead-time with the time that both groups have agreed",
        )
    })
}
