//! `folkmoot charter change`.

use std::path::PathBuf;

use clap::Args;
use folkmoot_api::charter::UPSTREAM;
use folkmoot_presets::{Adjustment, deciding};
use folkmoot_protocol::changes::charter_action;
use folkmoot_rules::{Ratio, Rule, Seconds};

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::propose;
use crate::{CliError, Output, parse};

/// Propose a new quorum, voting rule, voting period or relayer account, leaving the other rules unchanged
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot charter change wasm1… --procedure budget --quorum 3/5"
)]
pub struct ChangeArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The procedure to change, or `upstream` for votes on joint decisions [default: all except upstream]
    #[arg(long, value_name = "NAME")]
    procedure: Option<String>,
    /// The minimum turnout, such as 3/5 or 60%
    #[arg(long, value_name = "SHARE", value_parser = parse::quorum, required_unless_present_any = ["rule", "period", "group_account", "file"])]
    quorum: Option<Ratio>,
    /// The voting rule, such as majority, two-thirds, 60% or consensus
    #[arg(long, value_parser = parse::rule)]
    rule: Option<Rule>,
    /// The voting period, such as 10d
    #[arg(long, value_parser = parse::period)]
    period: Option<Seconds>,
    /// An account that a relayer operates for the group; repeat for each. They replace the present accounts
    #[arg(long, value_name = "WALLET", value_parser = parse::address)]
    group_account: Vec<String>,
    /// Change every rule that differs in this JSON charter
    #[arg(long)]
    file: Option<PathBuf>,
    /// The proposal's title
    #[arg(long, default_value = "Change the charter", value_parser = parse::title)]
    title: String,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: ChangeArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let reader = Reader::new(&session.client, &args.group);
    let current = reader.charter().await?;
    let mut charter = match &args.file {
        Some(path) => propose::next_charter(&current, path)?,
        None => current.charter.clone(),
    };
    if !args.group_account.is_empty() {
        charter.group_accounts = args.group_account;
    }
    let wanted = args.procedure.as_deref();
    let names: Vec<&str> = charter
        .procedures
        .iter()
        .map(|one| one.name.as_str())
        .chain([UPSTREAM])
        .collect();
    if let Some(unknown) = wanted.filter(|name| !names.contains(name)) {
        return Err(CliError::refused(format!(
            "there is no procedure {unknown:?}: choose from {}",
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
    let action = charter_action(&reader.group().await?, &current, charter);
    output.print(&propose::open_with_action(&session, &args.group, args.title, action).await?)
}
