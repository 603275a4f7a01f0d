//! Carries out a deployment. Each step checks the chain, does what is missing, and updates the manifest.

use std::path::PathBuf;

use folkmoot_chain::CodeInfo;
use folkmoot_founding::Founding;
use folkmoot_rules::ProposalId;
use indicatif::ProgressBar;

use super::decisions::{Decision, pending_decisions};
use super::federation::{Addresses, Federation, in_group};
use super::group::Group;
use super::instructions::MemberOptions;
use super::manifest::{CodeRecord, DecisionRecord, GroupRecord, Manifest};
use super::relayer::Relayer;
use super::reports::{DecisionState, FoundingState, Step};
use super::wait::{self, Wait};
use crate::args::SignArgs;
use crate::chain::code::{Code, ensure_stored, is_native, simulate_upload};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::first_bylaws::first_bylaws;
use crate::commands::group::register;
use crate::{CliError, Output};

/// A deployment in progress.
pub struct Deployment<'a> {
    pub(super) session: &'a Session,
    pub(super) federation: &'a Federation,
    pub(super) addresses: Addresses,
    path: PathBuf,
    manifest: Manifest,
    bar: ProgressBar,
}

impl<'a> Deployment<'a> {
    /// `before` is the manifest at `path`, if there is one.
    pub fn of(
        session: &'a Session,
        federation: &'a Federation,
        code: &Code,
        path: PathBuf,
        before: Option<Manifest>,
    ) -> Result<Self, CliError> {
        let (id, founded, decisions) = before.map_or_else(Default::default, Manifest::into_parts);
        let mut deployment = Self {
            manifest: Manifest {
                chain_id: session.client.chain_id().to_owned(),
                deployer: session.address.clone(),
                code: CodeRecord {
                    id,
                    checksum: code.checksum().to_string(),
                },
                groups: vec![],
                decisions,
            },
            session,
            federation,
            path,
            addresses: federation.addresses(&session.address, &code.info())?,
            bar: progress(federation.groups.len(), session.dry_run),
        };
        for group in &federation.groups {
            let address = deployment.address(group)?.clone();
            deployment.manifest.groups.push(GroupRecord {
                name: group.name.clone(),
                founded: founded.contains(&address),
                address,
            });
        }
        Ok(deployment)
    }

    pub(super) fn founding(&self, group: &Group, code: &CodeInfo) -> Result<Founding, CliError> {
        let founder = &self.session.address;
        self.federation
            .founding(group, founder, code, &self.addresses)
    }

    pub(super) fn address(&self, group: &Group) -> Result<&String, CliError> {
        let address = self.addresses.get(&group.name);
        address.ok_or_else(|| CliError::refused("it has no address"))
    }

    /// Uploads the contract's code if it is missing.
    pub async fn store(&mut self, code: Code, output: &mut Output) -> Result<CodeInfo, CliError> {
        let checksum = code.checksum();
        let missing = matches!(code, Code::Missing { .. });
        if let Code::Missing { wasm, .. } = &code
            && self.session.dry_run
        {
            simulate_upload(self.session, wasm).await?;
            output.print(&Step::Code {
                id: None,
                checksum: checksum.to_string(),
                stored: false,
            })?;
            return Ok(code.info());
        }
        let code = ensure_stored(self.session, code).await?;
        self.manifest.code.id = Some(code.id);
        self.save_manifest()?;
        output.print(&Step::Code {
            id: Some(code.id),
            checksum: checksum.to_string(),
            stored: missing,
        })?;
        Ok(code)
    }

    /// Creates a group, or resumes its founding. Sends nothing if it is already founded.
    pub async fn found(
        &mut self,
        group: &Group,
        code: &CodeInfo,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let address = self.address(group)?.clone();
        let mut founding = self.founding(group, code)?;
        register::prepare(self.session, &mut founding, group.is_public, None).await?;
        let (mut state, done) = self.founding_state(&founding, &address).await?;
        let mut transactions = vec![];
        if state != FoundingState::Before && self.session.dry_run {
            state = FoundingState::DryRun;
        } else if state != FoundingState::Before {
            transactions = self.send(group, &founding, done).await?;
            register::wait_until_served(self.session, &address).await;
        }
        for line in &mut self.manifest.groups {
            line.founded |= line.name == group.name && state != FoundingState::DryRun;
        }
        self.save_manifest()?;
        self.bar.inc(1);
        let step = Step::Group {
            name: group.name.clone(),
            address,
            seats: group.seats.len(),
            heir: founding.heir().map(str::to_owned),
            state,
            transactions,
        };
        self.bar.suspend(|| output.print(&step))
    }

    /// Returns what this run will do for a group and, if its founding was interrupted, how many seats it already has.
    async fn founding_state(
        &self,
        founding: &Founding,
        address: &str,
    ) -> Result<(FoundingState, Option<usize>), CliError> {
        let client = &self.session.client;
        if client.contract_info(address).await?.is_none() {
            return Ok((FoundingState::Now, None));
        }
        let reader = Reader::new(client, address);
        let there = reader.group().await?;
        if there.founded_at.is_some() {
            return Ok((FoundingState::Before, None));
        }
        let seats = reader.seats().await?;
        let done = founding.check_begun(&there, &seats)?;
        Ok((FoundingState::Resumed, Some(done)))
    }

    async fn send(
        &self,
        group: &Group,
        founding: &Founding,
        mut done: Option<usize>,
    ) -> Result<Vec<Transaction>, CliError> {
        let bylaws = if group.has_bylaws {
            Some(first_bylaws(self.session, &founding.group.charter).await?)
        } else {
            None
        };
        let mut transactions = vec![];
        let mut set_up = None;
        if group.wait == Wait::Off {
            // Only the contract itself can say whether it would wait.
            if done.is_none() {
                let sent = self.session.send(founding.begin()?).await?;
                transactions.push(Transaction::from(&sent));
                done = Some(0);
            }
            let reader = Reader::new(&self.session.client, self.address(group)?);
            set_up = wait::turn_off(&reader).await?;
        }
        for batch in founding.batches_with_set_up(done, bylaws.as_ref(), set_up)? {
            let sent = self.session.send(batch.messages).await?;
            transactions.push(Transaction::from(&sent));
        }
        if !is_native(&founding.code) {
            self.session.next_block().await?;
        }
        Ok(transactions)
    }

    /// Funds the relayer, and lists the groups in its configuration.
    pub async fn serve(
        &self,
        relayer: &Relayer,
        sign: &SignArgs,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let (Some(account), false) = (&relayer.account, self.session.dry_run) else {
            return Ok(());
        };
        let funded = relayer.fund(self.session).await?;
        relayer.grant_fees(self.session, sign).await?;
        let step = Step::Relayer {
            home: relayer.folder.display().to_string(),
            account: account.clone(),
            funded,
            needs_restart: relayer.configure(self.session, sign).await?,
            restore_code: relayer.new_restore_code()?,
            group_accounts: relayer.own_accounts(),
        };
        self.bar.suspend(|| output.print(&step))
    }

    /// Advances every pending decision, and returns whether all of them are done.
    pub async fn decide(
        &mut self,
        options: &MemberOptions,
        output: &mut Output,
    ) -> Result<bool, CliError> {
        if self.session.dry_run {
            return Ok(false);
        }
        let open = pending_decisions(self.session, self.federation, &self.addresses).await?;
        // Assume that earlier decisions are done. The loop below resets those that are still pending.
        for line in &mut self.manifest.decisions {
            line.done = true;
            line.actions.clear();
        }
        let mut complete = true;
        for decision in open {
            let advanced = decision.advance(self.session, options).await;
            let (proposal, state) = advanced.map_err(|error| in_group(&decision.group, &error))?;
            complete &= state == DecisionState::Done;
            self.manifest.note(line(&decision, proposal, &state));
            self.save_manifest()?;
            let step = Step::Decision {
                group: decision.group,
                address: decision.address,
                title: decision.title,
                proposal,
                state,
            };
            self.bar.suspend(|| output.print(&step))?;
        }
        self.save_manifest()?;
        Ok(complete)
    }

    /// Clears the progress bar, and returns the manifest's path.
    pub fn end(&self) -> String {
        self.bar.finish_and_clear();
        self.path.display().to_string()
    }

    fn save_manifest(&self) -> Result<(), CliError> {
        if self.session.dry_run {
            Ok(())
        } else {
            self.manifest.write(&self.path)
        }
    }
}

fn line(
    decision: &Decision,
    proposal: Option<ProposalId>,
    state: &DecisionState,
) -> DecisionRecord {
    DecisionRecord {
        group: decision.group.clone(),
        title: decision.title.clone(),
        proposal,
        done: *state == DecisionState::Done,
        actions: match proposal {
            Some(_) => Vec::new(),
            None => decision.actions.clone(),
        },
    }
}

/// Creates a progress bar, which appears on stderr if that is a terminal.
fn progress(groups: usize, dry_run: bool) -> ProgressBar {
    if dry_run {
        return ProgressBar::hidden();
    }
    ProgressBar::new(u64::try_from(groups).unwrap_or(u64::MAX))
}
