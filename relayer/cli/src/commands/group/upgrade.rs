//! `folkmoot group upgrade`.

use clap::Args;
use folkmoot_api::action::Action;

use crate::args::ActingArgs;
use crate::chain::session::Session;
use crate::commands::propose;
use crate::{CliError, Output, parse};

/// Propose upgrading a group to another version of the contract. Only the group itself can decide to upgrade
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group upgrade wasm1… 17")]
pub struct UpgradeArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The code ID of the new version, which must already be on the chain
    code: u64,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: UpgradeArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let title = format!("Upgrade to code {}", args.code);
    let upgrade = Action::Upgrade { code_id: args.code };
    let opened = propose::open_with_action(&session, &args.group, title, upgrade).await?;
    output.print(&opened)
}
