//! `folkmoot deploy`: creates a federation of groups from one file, and keeps it in line with later edits of that file.
//!
//! Everything is checked before anything is sent, and every address is known before its group is created. Progress is
//! read from the chain, so the same command resumes an interrupted deployment, and does nothing once it is complete.

mod accounts;
mod chain_state;
mod charter;
mod checks;
mod compare;
mod deciding;
pub(crate) mod decisions;
mod deployment;
mod deposits;
mod describe;
mod differences;
mod earlier_chain;
mod edit;
mod edit_checks;
mod federation;
mod fee_grants;
mod file;
mod group;
pub(crate) mod instructions;
mod limits;
mod localnet;
mod manifest;
mod members;
mod observed;
mod ordering;
mod oversight;
mod plan;
mod progress;
mod questions;
mod relay_config;
mod relayer;
mod relayer_key;
mod reports;
mod rules;
mod seat;
mod serving;
mod simulation;
mod snapshot;
mod wait;

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_chain::CodeInfo;

use self::chain_state::ChainState;
use self::deployment::Deployment;
use self::federation::{Addresses, Federation, in_group};
use self::instructions::MemberOptions;
use self::manifest::Manifest;
use self::questions::{Answers, Questions};
use self::relay_config::GroupSettings;
use self::relayer::Relayer;
use self::reports::{DifferenceState, Remaining, Step};
use self::seat::SeatHolder;
use crate::args::{ChainArgs, SignArgs};
use crate::chain::code::{Code, CodeArgs, find_preferring};
use crate::chain::example_wallets::TestAccounts;
use crate::chain::session::Session;
use crate::commands::propose::denominations::check_charter;
use crate::{CliError, Output, site_discovery};

/// Create several groups from a file, and propose its later edits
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
    answers: Answers,
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    sign: SignArgs,
}

impl DeployArgs {
    /// Returns the folder from which the file's paths start.
    fn base(&self) -> &Path {
        self.file.parent().unwrap_or(Path::new("."))
    }
}

pub async fn run(args: DeployArgs, output: &mut Output) -> Result<(), CliError> {
    let mut federation = Federation::of(file::read(&args.file)?, args.base()).map_err(|error| {
        CliError::refused(format!("{}: {}", args.file.display(), error.chain()))
    })?;
    let session = open_session(&args).await?;
    let chain_id = session.client.chain_id();
    adapt_to_site(&mut federation, &args.sign, chain_id);
    let path = args.manifest.clone();
    let path = path.unwrap_or_else(|| args.file.with_extension("manifest.json"));
    let saved = Manifest::read(&path)?;
    let code = find_code(&session, &args.code, saved.as_ref()).await?;
    let has_manifest = saved.is_some();
    let mut manifest =
        saved.unwrap_or_else(|| Manifest::new(chain_id, &session.address, code.checksum()));
    manifest.check_same(&path, chain_id, &session.address, code.checksum())?;
    let addresses = federation.addresses(&session.address, &code.info())?;
    let mut questions = Questions::new(&args.answers);
    drop_missing_groups(&mut manifest, &federation, &addresses, &session, &questions).await?;

    let mut chain = ChainState::new(&session.client, &addresses);
    let relayer = open_relayer(
        &mut federation,
        &addresses,
        &manifest,
        &session,
        &mut chain,
        &args,
    )
    .await;
    let relayer = relayer.map_err(|error| in_relayer(&error))?;
    for group in &federation.groups {
        let checked = check_charter(&session.client, &group.charter).await;
        checked.map_err(|error| in_group(&group.name, &error))?;
    }
    refuse_test_accounts(&federation, &args.sign.chain).await?;
    simulation::simulate(&federation, &args.sign.chain.prefix, chain_id)?;

    let mut deployment = Deployment::new(&session, &federation, addresses, manifest, chain, path);
    let run = Run {
        args: &args,
        relayer: relayer.as_ref(),
        has_manifest,
    };
    let plan = Box::pin(run.plan(&mut deployment, &code, &mut questions, output)).await?;
    Box::pin(run.carry_out(&mut deployment, code, plan, &mut questions, output)).await
}

/// The two halves of a run: finding out what to do, and doing it.
struct Run<'a> {
    args: &'a DeployArgs,
    relayer: Option<&'a Relayer>,
    has_manifest: bool,
}

struct Plan {
    /// Each group's settings in the relayer's configuration.
    groups: Vec<GroupSettings>,
    is_empty: bool,
}

impl Run<'_> {
    /// Compares and checks everything, and prints the result. It sends nothing.
    async fn plan(
        &self,
        deployment: &mut Deployment<'_>,
        code: &Code,
        questions: &mut Questions<'_>,
        output: &mut Output,
    ) -> Result<Plan, CliError> {
        let mut differences = deployment.find_differences(questions).await?;
        let mut groups = Vec::new();
        if let Some(relayer) = self.relayer {
            deployment.record_relayer(relayer).await?;
            groups = deployment.group_settings(relayer).await?;
            let found = deployment
                .relayer_differences(relayer, &groups, &self.args.sign)
                .await;
            differences.extend(found.map_err(|error| in_relayer(&error))?);
        }
        let unfounded = deployment.check(code, self.relayer).await?;
        if !self.has_manifest {
            deployment
                .check_names_are_new(&unfounded, questions)
                .await?;
        }
        if let Some(relayer) = self.relayer.filter(|_| self.args.localnet) {
            let forgotten = relayer.forget_earlier_chain(deployment.session).await;
            forgotten.map_err(|error| in_relayer(&error))?;
        }
        let plan = deployment.plan(&unfounded, code, self.relayer)?;
        let is_pending = differences
            .iter()
            .any(|difference| difference.state == DifferenceState::Pending);
        if !plan.is_empty() && !output.is_json() {
            output.line(&format!("The plan:\n{}\n", plan.join("\n")))?;
        }
        for difference in differences {
            output.print(&Step::Difference(difference))?;
        }
        if let Some(note) = deployment.note_on_voting().filter(|_| !output.is_json()) {
            output.line(&note)?;
        }
        deployment.warn_of_uninformed_overseers(self.relayer);
        Ok(Plan {
            groups,
            is_empty: plan.is_empty() && !is_pending,
        })
    }

    async fn carry_out(
        &self,
        deployment: &mut Deployment<'_>,
        code: Code,
        plan: Plan,
        questions: &mut Questions<'_>,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let session = deployment.session;
        let federation = deployment.federation;
        let code = deployment.store(code, output).await?;
        for group in &federation.groups {
            let founded = deployment.found(group, &code, output).await;
            founded.map_err(|error| in_group(&group.name, &error))?;
        }
        let mut remaining = Vec::new();
        if let Some(relayer) = self.relayer {
            if !deployment.can_pay_fees(relayer) {
                remaining.push(Remaining::RelayersCoins);
            }
            let served = deployment
                .serve(relayer, &plan.groups, &self.args.sign, output)
                .await;
            served.map_err(|error| in_relayer(&error))?;
        }
        let mut is_pending = !plan.is_empty;
        if !session.dry_run {
            let options = self.member_options(session);
            Box::pin(deployment.decide(&options, questions, output)).await?;
            deployment.top_up(output).await?;
            is_pending = deployment.has_pending_edits();
        }
        remaining.extend(is_pending.then_some(Remaining::Steps));
        output.print(&Step::Done {
            manifest: deployment.end(),
            complete: remaining.is_empty(),
            dry_run: session.dry_run,
            remaining,
        })
    }

    fn member_options(&self, session: &Session) -> MemberOptions {
        let sign = &self.args.sign;
        let folder = self.args.file.with_extension("proposals");
        if let Some((url, has_pages)) = self.relayer.and_then(Relayer::url) {
            return MemberOptions::new(sign, Some(&url), has_pages.then(|| url.clone()), folder);
        }
        // On a site's own machine, commands use another address than its members do.
        let site = session.sources().site.map(|site| {
            let running = sign.signer.keys.home.site().and_then(|home| home.running());
            let own = running.filter(|running| running.api == site.address());
            own.map_or_else(|| site.address().to_owned(), |running| running.url)
        });
        MemberOptions::new(sign, None, site, folder)
    }
}

/// Adds what a site needs to each group's rules.
fn adapt_to_site(federation: &mut Federation, sign: &SignArgs, chain_id: &str) {
    for group in &mut federation.groups {
        let own_accounts = group.charter.group_accounts.len();
        site_discovery::adapt_charter(&mut group.charter, sign, chain_id);
        group.site_account = group.charter.group_accounts.get(own_accounts).cloned();
    }
}

/// Lists the file's groups in the manifest. Fails if it had others, unless the operator drops them.
async fn drop_missing_groups(
    manifest: &mut Manifest,
    federation: &Federation,
    addresses: &Addresses,
    session: &Session,
    questions: &Questions<'_>,
) -> Result<(), CliError> {
    let names = federation.groups.iter().map(|group| &group.name);
    let listed = names.filter_map(|name| Some((name.clone(), addresses.get(name)?.clone())));
    for missing in manifest.list_groups(listed) {
        if session
            .client
            .contract_info(&missing.address)
            .await?
            .is_some()
        {
            let has_new_salt = addresses.contains_key(&missing.name);
            questions.confirm_drop(&missing.name, &missing.address, has_new_salt)?;
            manifest.dropped.push(missing);
        }
    }
    Ok(())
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
    addresses: &Addresses,
    manifest: &Manifest,
    session: &Session,
    chain: &mut ChainState<'_>,
    args: &DeployArgs,
) -> Result<Option<Relayer>, CliError> {
    let Some(entry) = &federation.relayer else {
        return Ok(None);
    };
    let record = manifest.relayer.as_ref();
    let mut relayer = Relayer::open(entry, args.base(), session, &args.sign, record).await?;
    relayer.has_pages = args.localnet;
    let groups = &mut federation.groups;
    let prefix = &args.sign.chain.prefix;
    relayer
        .assign_accounts(session, chain, groups, addresses, prefix)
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
