//! Carries out a deployment. Each step checks the chain, does what is missing, and updates the manifest.

use std::path::PathBuf;

use folkmoot_chain::CodeInfo;
use folkmoot_founding::Founding;
use indicatif::ProgressBar;

use super::chain_state::ChainState;
use super::compare::compare;
use super::decisions::{Decision, pending_decisions};
use super::deposits::Recipient;
use super::federation::{Addresses, Federation, in_group};
use super::group::Group;
use super::instructions::MemberOptions;
use super::manifest::{DecisionRecord, Manifest};
use super::questions::Questions;
use super::reports::{DecisionState, FoundingState, Step};
use super::wait;
use crate::chain::code::{Code, ensure_stored, is_native, simulate_upload};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::first_bylaws::first_bylaws;
use crate::commands::group::register;
use crate::{CliError, Output};

/// The longest chain of decisions that wait for each other: longer periods, an admission, and an appointment.
const MAX_ROUNDS: usize = 3;

/// A deployment in progress.
pub struct Deployment<'a> {
    pub(super) session: &'a Session,
    pub(super) federation: &'a Federation,
    pub(super) addresses: Addresses,
    /// Its groups are in the federation's order.
    pub(super) manifest: Manifest,
    pub(super) chain: ChainState<'a>,
    path: PathBuf,
    bar: ProgressBar,
}

impl<'a> Deployment<'a> {
    /// `path` is where the manifest is saved.
    pub fn new(
        session: &'a Session,
        federation: &'a Federation,
        addresses: Addresses,
        manifest: Manifest,
        chain: ChainState<'a>,
        path: PathBuf,
    ) -> Self {
        Self {
            session,
            federation,
            addresses,
            manifest,
            chain,
            path,
            bar: ProgressBar::hidden(),
        }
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
        // The bar appears on stderr if that is a terminal. It starts here, after all questions.
        if !self.session.dry_run {
            let groups = self.federation.groups.len();
            self.bar = ProgressBar::new(u64::try_from(groups).unwrap_or(u64::MAX));
        }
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
        let step = Step::Code {
            id: Some(code.id),
            checksum: checksum.to_string(),
            stored: missing,
        };
        if self.lists_unchanged(output) {
            self.print(output, &step)?;
        }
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
        let existing = self.chain.group(&address).await?;
        let mut seats = group.seats.len();
        let mut transactions = vec![];
        let mut state = FoundingState::Before;
        if let Some(founded) = existing.as_ref().filter(|existing| existing.is_founded()) {
            seats = founded.seats.len();
        } else {
            register::prepare(
                self.session,
                &mut founding,
                group.is_public == Some(true),
                None,
            )
            .await?;
            let begun = existing.map(|begun| {
                let seats: Vec<_> = begun.seats.values().cloned().collect();
                founding.check_begun(&begun.view, &seats)
            });
            let done = begun.transpose()?;
            state = FoundingState::DryRun;
            if !self.session.dry_run {
                transactions = self.send(group, &founding, done).await?;
                register::wait_until_served(self.session, &address).await;
                state = done.map_or(FoundingState::Now, |_| FoundingState::Resumed);
                for record in &mut self.manifest.groups {
                    record.founded |= record.address == address;
                }
                self.save_manifest()?;
            }
        }
        self.bar.inc(1);
        if state == FoundingState::Before && !self.lists_unchanged(output) {
            return Ok(());
        }
        let step = Step::Group {
            name: group.name.clone(),
            address,
            seats,
            heir: founding.heir().map(str::to_owned),
            state,
            transactions,
        };
        self.print(output, &step)
    }

    /// A dry run in words lists only the differences.
    fn lists_unchanged(&self, output: &Output) -> bool {
        output.is_json() || !self.session.dry_run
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
        if group.skips_wait {
            // Only the contract itself can say whether it would wait.
            if done.is_none() {
                let sent = self.session.send(founding.begin()?).await?;
                transactions.push(Transaction::from(&sent));
                done = Some(0);
            }
            let reader = Reader::new(&self.session.client, self.address(group)?);
            set_up = wait::turn_off(&reader).await?;
        }
        let complete = Founding {
            bylaws,
            set_up,
            ..founding.clone()
        };
        for batch in complete.batches(done)? {
            let sent = self.session.send(batch.messages).await?;
            transactions.push(Transaction::from(&sent));
        }
        if !is_native(&founding.code) {
            self.session.next_block().await?;
        }
        Ok(transactions)
    }

    /// Advances every pending decision, and those that become possible once another has been executed.
    pub async fn decide(
        &mut self,
        options: &MemberOptions,
        questions: &mut Questions<'_>,
        output: &mut Output,
    ) -> Result<(), CliError> {
        self.manifest.decisions.retain(|decision| decision.done);
        self.refresh(questions).await?;
        let mut waiting = Vec::new();
        for _ in 0..MAX_ROUNDS {
            waiting.clear();
            let mut has_executed = false;
            for mut decision in
                pending_decisions(self.session, &self.manifest.groups, &mut self.chain).await?
            {
                let advanced = self.advance(&mut decision, options).await;
                let state = advanced.map_err(|error| in_group(&decision.group, &error))?;
                if state == DecisionState::Done {
                    has_executed = true;
                    self.report(decision, state, output)?;
                } else {
                    waiting.push((decision, state));
                }
            }
            if !has_executed {
                break;
            }
            self.refresh(questions).await?;
        }
        for (decision, state) in waiting {
            self.report(decision, state, output)?;
        }
        self.save_manifest()
    }

    async fn advance(
        &mut self,
        decision: &mut Decision,
        options: &MemberOptions,
    ) -> Result<DecisionState, CliError> {
        if self.chain.founded(&decision.address).await?.is_none() {
            return decision.ask_a_member(options).map(DecisionState::Waits);
        }
        let (proposal, state) = decision.advance(self.session, options).await?;
        decision.proposal = proposal;
        Ok(state)
    }

    /// Reads the chain again for the groups that have pending edits.
    async fn refresh(&mut self, questions: &mut Questions<'_>) -> Result<(), CliError> {
        self.chain.forget();
        for record in &mut self.manifest.groups {
            if record.pending().next().is_some() {
                let compared = compare(record, None, &mut self.chain, questions).await;
                compared.map_err(|error| in_group(&record.name, &error))?;
            }
        }
        questions.check_answered()
    }

    fn report(
        &mut self,
        decision: Decision,
        state: DecisionState,
        output: &mut Output,
    ) -> Result<(), CliError> {
        self.manifest.decisions.push(DecisionRecord {
            group: decision.group.clone(),
            title: decision.title.clone(),
            proposal: decision.proposal,
            done: state == DecisionState::Done,
            actions: match decision.proposal {
                Some(_) => Vec::new(),
                None => decision.actions,
            },
        });
        let step = Step::Decision {
            group: decision.group,
            address: decision.address,
            title: decision.title,
            proposal: decision.proposal,
            state,
        };
        self.print(output, &step)
    }

    /// Sends the parts of the deposits that the groups haven't had.
    pub async fn top_up(&mut self, output: &mut Output) -> Result<(), CliError> {
        let session = self.session;
        let federation = self.federation;
        for (place, group) in federation.groups.iter().enumerate() {
            let record = &mut self.manifest.groups[place];
            let recipient = Recipient::Group(&record.address);
            record.deposits.resume(session, recipient).await?;
            let coins = record.deposits.due(&group.deposit);
            if coins.is_empty() || record.awaits_oversight() {
                continue;
            }
            let payment = record
                .deposits
                .begin(session, recipient, coins.clone())
                .await?;
            self.save_manifest()?;
            let sent = session.send(vec![payment]).await;
            sent.map_err(|error| in_group(&group.name, &error))?;
            self.manifest.groups[place].deposits.finish();
            self.save_manifest()?;
            let group = group.name.clone();
            self.print(output, &Step::Deposit { group, coins })?;
        }
        self.save_manifest()
    }

    pub fn has_pending_edits(&self) -> bool {
        let mut records = self.manifest.groups.iter();
        records.any(|record| record.pending().next().is_some())
    }

    pub(super) fn print(&self, output: &mut Output, step: &Step) -> Result<(), CliError> {
        self.bar.suspend(|| output.print(step))
    }

    /// Clears the progress bar, and returns the manifest's path.
    pub fn end(&self) -> String {
        self.bar.finish_and_clear();
        self.path.display().to_string()
    }

    pub(super) fn save_manifest(&self) -> Result<(), CliError> {
        if self.session.dry_run {
            Ok(())
        } else {
            self.manifest.write(&self.path)
        }
    }
}
