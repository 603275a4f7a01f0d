//! `folkmoot deploy`: creates a federation of groups from one file.
//!
//! Everything is checked before anything is sent, and every address is known before its group is created. Progress is
//! read from the chain, so the same command resumes an interrupted deployment, and does nothing once it is complete.

mod accounts;
mod charter;
mod checks;
mod deciding;
pub(crate) mod decisions;
mod deployment;
mod earlier_chain;
mod federation;
mod fee_grants;
mod file;
mod group;
pub(crate) mod instructions;
mod localnet;
mod manifest;
mod ordering;
mod oversight;
mod plan;
mod relay_config;
mod relayer;
mod reports;
mod seat;
mod simulation;
mod wait;

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_chain::CodeInfo;

use self::deployment::Deployment;
use self::federation::{Federation, in_group};
use self::instructions::MemberOptions;
use self::manifest::Manifest;
use self::relayer::Relayer;
use self::reports::Step;
use self::seat::SeatHolder;
use crate::args::{ChainArgs, SignArgs};
use crate::chain::code::{Code, CodeArgs, find_preferring};
use crate::chain::example_wallets::TestAccounts;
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
    /// Deploy to a running `folkmoot localnet`, and sign with its first test account unless you name a key
    #[arg(long)]
    localnet: bool,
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
    let session = open_session(&args).await?;
    let chain_id = session.client.chain_id();
    for group in &mut federation.groups {
        site_discovery::adapt_charter(&mut group.charter, &args.sign, chain_id);
    }
    let path = args.manifest.clone();
    let path = path.unwrap_or_else(|| args.file.with_extension("manifest.json"));
    let manifest = Manifest::read(&path)?;
    let code = find_code(&session, &args.code, manifest.as_ref()).await?;
    if let Some(manifest) = &manifest {
        manifest.check_same(&path, chain_id, &session.address, code.checksum())?;
    }
    let relayer = open_relayer(&mut federation, base, &session, &code, &args).await;
    let relayer = relayer.map_err(|error| in_relayer(&error))?;
    for group in &federation.groups {
        let checked = check_charter(&session.client, &group.charter).await;
        checked.map_err(|error| in_group(&group.name, &error))?;
    }
    refuse_test_accounts(&federation, &args.sign.chain).await?;
    simulation::simulate(&federation, &args.sign.chain.prefix, chain_id)?;
    let mut deployment = Deployment::of(&session, &federation, &code, path, manifest)?;
    let unfounded = deployment.check(&code, relayer.as_ref()).await?;
    if output.is_json() {
        wait::warn_of_time_limits(&unfounded);
    } else {
        output.line(&format!(
            "The plan (steps that are already done will be skipped):\n{}\n",
            deployment
                .plan(&unfounded, &code, relayer.as_ref())?
                .join("\n")
        ))?;
    }
    if let Some(relayer) = relayer.as_ref().filter(|_| args.localnet) {
        let forgotten = relayer.forget_earlier_chain(&session).await;
        forgotten.map_err(|error| in_relayer(&error))?;
    }
    let code = deployment.store(code, output).await?;
    for group in &federation.groups {
        let founded = deployment.found(group, &code, output).await;
        founded.map_err(|error| in_group(&group.name, &error))?;
    }
    if let Some(relayer) = &relayer {
        let served = deployment.serve(relayer, &args.sign, output).await;
        served.map_err(|error| in_relayer(&error))?;
    }
    let relayer_url = relayer.as_ref().and_then(Relayer::url);
    let options = MemberOptions::new(&args.sign, relayer_url.as_deref());
    let complete = deployment.decide(&options, output).await?;
    output.print(&Step::Done {
        manifest: deployment.end(),
        complete,
        dry_run: session.dry_run,
    })
}

async fn open_session(args: &DeployArgs) -> Result<Session, CliError> {
    if args.localnet {
        return localnet::session(&args.sign).await;
    }
    let signer = &args.sign.signer;
    if !signer.is_mnemonic() && signer.key.is_none() && signer.keys.list()?.is_empty() {
        return Err(CliError::refused(format!(
            "there is no key in {}: make one with `folkmoot keys new NAME`, or name another folder with --keystore. \
             On `folkmoot localnet`, add --localnet to sign with a test account",
            signer.keys.folder()?.display()
        )));
    }
    let mut session = Session::open(&args.sign).await?;
    session.find_site(None, &args.sign);
    Ok(session)
}

/// Opens the relayer that the file asks for, if any, and names one of its accounts in every group's rules.
async fn open_relayer(
    federation: &mut Federation,
    base: &Path,
    session: &Session,
    code: &Code,
    args: &DeployArgs,
) -> Result<Option<Relayer>, CliError> {
    let Some(entry) = &federation.relayer else {
        return Ok(None);
    };
    let prefix = &args.sign.chain.prefix;
    let has_pages = args.localnet;
    let mut relayer = Relayer::open(entry, base, session, prefix, has_pages).await?;
    let addresses = federation.addresses(&session.address, &code.info())?;
    let groups = &mut federation.groups;
    relayer
        .assign_accounts(session, groups, &addresses, prefix)
        .await?;
    Ok(Some(relayer))
}

fn in_relayer(error: &CliError) -> CliError {
    CliError::refused(format!("relayer: {}", error.chain()))
}

/// A deployment that has begun continues with the code that its manifest names.
async fn find_code(
    session: &Session,
    args: &CodeArgs,
    manifest: Option<&Manifest>,
) -> Result<Code, CliError> {
    let recorded = |codes: &[CodeInfo]| manifest?.code.find_in(codes).cloned();
    find_preferring(session, args, recorded).await
}

async fn refuse_test_accounts(federation: &Federation, chain: &ChainArgs) -> Result<(), CliError> {
    let mut test_accounts = TestAccounts::of(chain)?;
    for group in &federation.groups {
        let members = group.seats.iter().filter_map(|seat| {
            let SeatHolder::Known(holder) = &seat.holder else {
                return None;
            };
            Some((seat.name.as_str(), holder))
        });
        test_accounts.search(&group.name, members, &group.charter.group_accounts);
    }
    test_accounts.refuse().await
}
