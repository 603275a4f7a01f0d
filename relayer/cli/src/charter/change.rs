//! `folkmoot charter change`.

use clap::Args;
use folkmoot_group::action::Action;
use folkmoot_group::charter::UPSTREAM;
use folkmoot_presets::{Adjustment, deciding};
use folkmoot_rules::{Ratio, Rule, Seconds};

use crate::args::ActingArgs;
use crate::reader::Reader;
use crate::session::Session;
use crate::{CliError, Output, parse, propose};

/// Propose another quorum, rule or period, and leave the rest of the charter as it is
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot charter change wasm1… --procedure budget --quorum 3/5"
)]
pub struct ChangeArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Which procedure, or `upstream` for what a group above asks [default: all of the group's own]
    #[arg(long, value_name = "NAME")]
    procedure: Option<String>,
    /// How many must take part, such as 3/5 or 60%
    #[arg(long, value_name = "SHARE", value_parser = share, required_unless_present_any = ["rule", "period"])]
    quorum: Option<Ratio>,
    /// What it takes to pass
    #[arg(long, value_parser = parse::rule)]
    rule: Option<Rule>,
    /// How long ballots are taken, such as 10d
    #[arg(long, value_parser = parse::period)]
    period: Option<Seconds>,
    /// What the proposal is called
    #[arg(long, default_value = "Change the charter")]
    title: String,
    #[command(flatten)]
    sign: ActingArgs,
}

fn share(text: &str) -> Result<Ratio, String> {
    let (part, whole) = text
        .strip_suffix('%')
        .map(|percent| (percent, "100"))
        .or_else(|| text.split_once('/'))
        .unwrap_or_default();
    let (part, whole) = part
        .trim()
        .parse()
        .ok()
        .zip(whole.trim().parse().ok())
        .ok_or("write a share such as 3/5 or 60%")?;
    Ratio::new(part, whole).map_err(|error| error.to_string())
}

/// Runs the command.
pub async fn run(args: ChangeArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let mut view = Reader::new(&session.client, &args.group)
        .charter(None)
        .await?;
    let (charter, wanted) = (&mut view.charter, args.procedure.as_deref());
    let names: Vec<&str> = charter
        .procedures
        .iter()
        .map(|one| one.name.as_str())
        .chain([UPSTREAM])
        .collect();
    if let Some(unknown) = wanted.filter(|name| !names.contains(name)) {
        return Err(CliError::refused(format!(
            "there is no procedure {unknown:?}: there are {}",
            names.join(", ")
        )));
    }
    let own = charter
        .procedures
        .iter_mut()
        .filter(|one| wanted.is_none_or(|name| name == one.name))
        .filter_map(deciding);
    for round in own.chain((wanted == Some(UPSTREAM)).then_some(&mut charter.upstream.round)) {
        Adjustment {
            rule: args.rule,
            quorum: args.quorum,
            period: args.period,
        }
        .apply(round);
    }
    let action = Action::AmendCharter {
        version: view.version,
        charter: Box::new(view.charter),
    };
    output.tell(&propose::open_one(&session, &args.group, args.title, action).await?)
}
