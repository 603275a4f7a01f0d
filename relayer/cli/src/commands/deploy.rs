//! `folkmoot deploy`: creates a federation of groups from one file.
//!
//! Everything is checked before anything is sent, and every address is known before its group is created. Progress is
//! read from the chain, so the same command resumes an interrupted deployment, and does nothing once it is complete.

mod charter;
pub(crate) mod decisions;
mod deployment;
mod federation;
mod file;
mod group;
mod manifest;
mod ordering;
mod reports;
mod seat;
mod simulation;
mod test_accounts;

use std::path::{Path, PathBuf};

use clap::Args;

use self::deployment::Deployment;
use self::federation::{Federation, in_group};
use self::reports::Step;
use crate::args::SignArgs;
use crate::chain::code::{CodeArgs, find};
use crate::chain::session::Session;
use crate::commands::propose::denominations::check_charter;
use crate::{CliError, Output, site_discovery};

/// Create several groups and their joint ventures from a file
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot example joint-venture.toml > federation.toml\n  folkmoot deploy federation.toml --dry-run"
)]
pub struct DeployArgs {
    /// A TOML file with the groups and their rules, members, links, representatives and opening deposits
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The file that records what has been deployed [default: FILE with the extension .manifest.json]
    #[arg(long, value_name = "FILE")]
    manifest: Option<PathBuf>,
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    sign: SignArgs,
}

pub async fn run(args: DeployArgs, output: &mut Output) -> Result<(), CliError> {
    let base = args.file.parent().unwrap_or(Path::new("."));
    let mut federation = Federation::of(file::read(&args.file)?, base).map_err(|error| {
        CliError::refused(format!("{}: {}", args.file.display(), error.chain()))
    })?;
    for group in &mut federation.groups {
        site_discovery::adapt_charter(&mut group.charter, &args.sign);
    }
    let session = Session::open(&args.sign).await?;
    for group in &federation.groups {
        let checked = check_charter(&session.client, &group.charter).await;
        checked.map_err(|error| in_group(&group.name, &error))?;
    }
    test_accounts::warn(&federation, &session.client, &args.sign.chain.prefix).await?;
    let chain_id = session.client.chain_id();
    simulation::simulate(&federation, &args.sign.chain.prefix, chain_id)?;
    let code = find(&session.client, &args.code).await?;
    let path = args.manifest.clone();
    let path = path.unwrap_or_else(|| args.file.with_extension("manifest.json"));
    let mut deployment = Deployment::of(&session, &federation, path, &code)?;
    deployment.check().await?;
    if !output.is_json() {
        output.line(&format!(
            "The plan (steps that are already done will be skipped):\n{}\n",
            deployment.plan(&code)?.join("\n")
        ))?;
    }
    let code = deployment.store(code, output).await?;
    for group in &federation.groups {
        let founded = deployment.found(group, &code, output).await;
        founded.map_err(|error| in_group(&group.name, &error))?;
    }
    let complete = deployment.decide(output).await?;
    output.print(&Step::Done {
        manifest: deployment.end(),
        complete,
        dry_run: session.dry_run,
    })
}
