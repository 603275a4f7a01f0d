//! `folkmoot election call`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_rules::SeatId;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::propose::open_with_action;
use crate::{CliError, Output, parse};

/// Call an election to a role. The group needs bylaws
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot election call wasm1… board --places 3 --method up-to-2\n  folkmoot election call wasm1… treasurer --outgoing Ann"
)]
pub struct CallArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The role's name
    role: String,
    /// How many members to elect [default: the vacant places and those of the outgoing holders]
    #[arg(long, value_name = "NUMBER")]
    places: Option<u32>,
    /// approval (mark any number), up-to-N (mark at most N), or scottish-stv (rank them, never in secret)
    #[arg(long, default_value = "approval", value_parser = method)]
    method: Method,
    /// A member whose place is up for election; repeat for each
    #[arg(long, value_name = "SEAT")]
    outgoing: Vec<SeatId>,
    /// The proposal's title [default: "Election: " and the role]
    #[arg(long, value_parser = parse::title)]
    title: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

fn method(text: &str) -> Result<Method, &'static str> {
    match text.to_lowercase().replace('_', "-").as_str() {
        "approval" => Ok(Method::Approval),
        "scottish-stv" => Ok(Method::ScottishStv),
        other => {
            let marks = other
                .strip_prefix("up-to-")
                .and_then(|marks| marks.parse().ok());
            marks
                .map(Method::UpTo)
                .ok_or("choose approval, scottish-stv, or a limit such as up-to-3")
        }
    }
}

pub async fn run(args: CallArgs, output: &mut Output) -> Result<(), CliError> {
    let CallArgs {
        group,
        role,
        method,
        outgoing,
        ..
    } = args;
    let session = Session::acting(&args.sign).await?;
    let reader = Reader::new(&session.client, &group);
    reader.require_bylaws().await?;
    let found = reader
        .roles()
        .await?
        .into_iter()
        .find(|view| view.role.name == role);
    let found = found.ok_or_else(|| {
        CliError::refused(format!(
            "the group has no role {role:?}: see `folkmoot role list`"
        ))
    })?;
    let free = folkmoot_services::terms::places_to_fill(&found, outgoing.len()) as u32;
    if free == 0 {
        return Err(CliError::refused(format!(
            "role {role:?} has no vacant place: name the members to replace with --outgoing"
        )));
    }
    let title = args.title.unwrap_or_else(|| format!("Election: {role}"));
    let action = Action::Elect(Box::new(Election {
        role,
        places: args.places.unwrap_or(free),
        method,
        outgoing,
    }));
    output.print(&open_with_action(&session, &group, title, action).await?)
}
