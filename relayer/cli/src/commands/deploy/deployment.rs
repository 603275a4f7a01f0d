//! Carries out a deployment. Each step checks the chain, does what is missing, and updates the manifest.

use std::collections::BTreeMap;
use std::path::PathBuf;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_chain::CodeInfo;
use folkmoot_founding::Founding;
use folkmoot_presets::default_bylaws;
use folkmoot_rules::ProposalId;
use indicatif::ProgressBar;

use super::decisions::{Decision, pending_decisions};
use super::federation::{Federation, in_group};
use super::group::Group;
use super::manifest::{CodeRecord, DecisionRecord, GroupRecord, Manifest};
use super::relayer::Relayer;
use super::reports::{DecisionState, FoundingState, Step};
use crate::args::SignArgs;
use crate::chain::code::{Code, ensure_stored, is_native};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::first_bylaws::first_bylaws;
use crate::{CliError, Output, display};

const BYLAWS_HINT: &str = "The bylaws of its preset are not included, and elections need them. Set `bylaws = true` before \
    the group is created, or adopt them later with `folkmoot bylaws propose`.";

/// A deployment in progress.
pub struct Deployment<'a> {
    session: &'a Session,
    federation: &'a Federation,
    path: PathBuf,
    manifest: Manifest,
    addresses: BTreeMap<String, String>,
    bar: ProgressBar,
}

impl<'a> Deployment<'a> {
    /// Computes every group's address. Fails if an existing manifest belongs to a different deployment.
    pub fn of(
        session: &'a Session,
        federation: &'a Federation,
        path: PathBuf,
        code: &Code,
    ) -> Result<Self, CliError> {
        let (chain_id, deployer) = (session.client.chain_id(), &session.address);
        let checksum = code.checksum();
        let before = Manifest::read(&path)?;
        if let Some(before) = &before {
            before.check_same(&path, chain_id, deployer, checksum)?;
        }
        let (id, founded, decisions) = before.map_or_else(Default::default, Manifest::into_parts);
        let mut deployment = Self {
            manifest: Manifest {
                chain_id: chain_id.to_owned(),
                deployer: deployer.clone(),
                code: CodeRecord {
                    id,
                    checksum: checksum.to_string(),
                },
                groups: vec![],
                decisions,
            },
            session,
            federation,
            path,
            addresses: BTreeMap::new(),
            bar: progress(federation.groups.len(), session.dry_run),
        };
        let unstored = code.info();
        for group in &federation.groups {
            let address = deployment.founding(group, &unstored)?.address()?;
            deployment.manifest.groups.push(GroupRecord {
                name: group.name.clone(),
                founded: founded.contains(&address),
                address: address.clone(),
            });
            deployment.addresses.insert(group.name.clone(), address);
        }
        Ok(deployment)
    }

    fn founding(&self, group: &Group, code: &CodeInfo) -> Result<Founding, CliError> {
        // An address doesn't depend on the seats. Member groups come first, so their addresses are already known.
        let seats = group.seats_at(&self.addresses)?;
        Ok(Founding {
            group: InstantiateMsg {
                name: group.name.clone(),
                charter: group.charter.clone(),
                seats,
                founded: false,
            },
            founder: self.session.address.clone(),
            code: code.clone(),
            salt: self.federation.salt.clone(),
            deposit: group.deposit.clone(),
        })
    }

    /// Describes a full deployment, for the user to read before anything is signed.
    pub fn plan(&self, code: &Code, relayer: Option<&Relayer>) -> Result<Vec<String>, CliError> {
        let (words, deployer) = (display::locale(), &self.session.address);
        let mut lines = Vec::new();
        for group in &self.federation.groups {
            let founding = self.founding(group, &code.info())?;
            let mut own = founding.in_words(words);
            if group.has_bylaws {
                own.extend(words.bylaws(&default_bylaws(&group.charter, "")));
            } else if group.needs_bylaws_hint {
                own.push(BYLAWS_HINT.to_owned());
            }
            let decisions = self.planned_decisions(group);
            if !decisions.is_empty() {
                own.push(format!(
                    "It will decide whether to {}.",
                    words.list(decisions)
                ));
                if founding
                    .group
                    .seats
                    .iter()
                    .any(|seat| seat.standing.is_core() && seat.brings(deployer))
                {
                    own.push(format!("{deployer} proposes that, and votes yes."));
                }
            }
            lines.push(own.join("\n  "));
        }
        if let Some(relayer) = relayer {
            let folder = relayer.folder.display();
            lines.push(format!("Set up a relayer for these groups in {folder}."));
            if !relayer.deposit.is_empty() {
                let coins = display::coins(&relayer.deposit);
                lines.push(format!("  {deployer} gives it {coins} for its fees."));
            }
        }
        Ok(lines)
    }

    /// Completes the sentence "It will decide whether to …".
    fn planned_decisions(&self, group: &Group) -> Vec<String> {
        let words = display::locale();
        let mut decisions = Vec::new();
        for other in &self.federation.groups {
            if other.member_groups().any(|(name, _)| name == group.name) {
                decisions.push(format!("join {}", words.quoted(&other.name)));
            }
            let oversight = other.oversight.as_ref();
            if oversight.is_some_and(|oversight| oversight.overseer == group.name) {
                decisions.push(format!("oversee {}", words.quoted(&other.name)));
            }
        }
        for name in &group.representatives {
            decisions.push(format!("make {} a representative", words.quoted(name)));
        }
        if let Some(oversight) = &group.oversight {
            let overseer = words.quoted(&oversight.overseer);
            decisions.push(format!("let {overseer} review its decisions"));
        }
        decisions
    }

    fn address(&self, group: &Group) -> Result<&String, CliError> {
        let address = self.addresses.get(&group.name);
        address.ok_or_else(|| CliError::refused("it has no address"))
    }

    /// Checks that existing groups match the file, and that the deployer can pay the remaining deposits.
    pub async fn check(&self, relayer: Option<&Relayer>) -> Result<(), CliError> {
        let client = &self.session.client;
        let mut unpaid: Vec<&Coin> = Vec::new();
        if let Some(relayer) = relayer {
            unpaid.extend(&relayer.deposit);
        }
        for group in &self.federation.groups {
            let checked = self.check_existing_overseer(group).await;
            checked.map_err(|error| in_group(&group.name, &error))?;
            let address = self.address(group)?;
            let exists = client.contract_info(address).await?.is_some();
            let is_founded = exists && self.check_founded(group, address).await?;
            if !is_founded {
                unpaid.extend(&group.deposit);
            }
        }
        let mut deposits: BTreeMap<&str, Uint256> = BTreeMap::new();
        for coin in unpaid {
            let sum = deposits.entry(&coin.denom).or_default();
            *sum = sum.saturating_add(coin.amount);
        }
        for (denom, sum) in deposits {
            let deployer = &self.session.address;
            let held = client.balance(deployer, denom).await?;
            if Uint256::from(held) < sum {
                return Err(CliError::refused(format!(
                    "the deposits total {sum}{denom}, but {deployer} has only {held}{denom}"
                )));
            }
        }
        Ok(())
    }

    /// Checks an oversight group that the file names by its address.
    async fn check_existing_overseer(&self, group: &Group) -> Result<(), CliError> {
        match &group.oversight {
            Some(oversight) if !self.addresses.contains_key(&oversight.overseer) => {
                let reader = Reader::new(&self.session.client, &oversight.overseer);
                oversight.check_overseer(&reader.charter().await?.charter)
            }
            _ => Ok(()),
        }
    }

    /// Returns whether the group's founding is complete. Fails if it was founded with other rules than the file has.
    async fn check_founded(&self, group: &Group, address: &str) -> Result<bool, CliError> {
        let reader = Reader::new(&self.session.client, address);
        let first = reader.charter_version(Some(1)).await?.charter;
        if self.federation.relayer.is_some() && differ_only_in_accounts(&first, &group.charter) {
            return Err(CliError::refused(format!(
                "group {}: it was created at {address} with other relayers' accounts in its rules. Restore the \
                 relayer's folder from that time. To start again, use a new chain or a different salt",
                group.name
            )));
        }
        if first != group.charter {
            return Err(CliError::refused(format!(
                "group {}: it was created at {address} with different rules from those in the file. To change \
                 the rules, propose that in the group. To deploy a separate federation, use a different salt",
                group.name
            )));
        }
        let is_founded = reader.group().await?.founded_at.is_some();
        if is_founded && group.has_bylaws && reader.bylaws().await?.bylaws.is_none() {
            return Err(CliError::refused(format!(
                "group {}: it was created without bylaws. Remove `bylaws = true`, or adopt them first with \
                 `folkmoot bylaws propose {address}`",
                group.name
            )));
        }
        Ok(is_founded)
    }

    /// Uploads the contract's code if it is missing.
    pub async fn store(&mut self, code: Code, output: &mut Output) -> Result<CodeInfo, CliError> {
        let checksum = code.checksum();
        let missing = matches!(code, Code::Missing { .. });
        if missing && self.session.dry_run {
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
        let founding = self.founding(group, code)?;
        let (mut state, done) = self.founding_state(&founding, &address).await?;
        let mut transactions = vec![];
        if state != FoundingState::Before && self.session.dry_run {
            state = FoundingState::DryRun;
        } else if state != FoundingState::Before {
            transactions = self.send(&founding, done, group.has_bylaws).await?;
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
        founding: &Founding,
        done: Option<usize>,
        has_bylaws: bool,
    ) -> Result<Vec<Transaction>, CliError> {
        let bylaws = if has_bylaws {
            Some(first_bylaws(self.session, &founding.group.charter).await?)
        } else {
            None
        };
        let mut transactions = vec![];
        for batch in founding.batches_with_bylaws(done, bylaws.as_ref())? {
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
        let groups = self.addresses.values().cloned().collect();
        let step = Step::Relayer {
            home: relayer.folder.display().to_string(),
            account: account.clone(),
            funded: relayer.fund(self.session).await?,
            needs_restart: relayer.configure(self.session, sign, groups).await?,
        };
        self.bar.suspend(|| output.print(&step))
    }

    /// Advances every pending decision, and returns whether all of them are done.
    pub async fn decide(&mut self, output: &mut Output) -> Result<bool, CliError> {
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
            let advanced = decision.advance(self.session).await;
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

fn differ_only_in_accounts(one: &CharterSpec, other: &CharterSpec) -> bool {
    let mut aligned = one.clone();
    aligned.group_accounts.clone_from(&other.group_accounts);
    one != other && aligned == *other
}

/// Creates a progress bar, which appears on stderr if that is a terminal.
fn progress(groups: usize, dry_run: bool) -> ProgressBar {
    if dry_run {
        return ProgressBar::hidden();
    }
    ProgressBar::new(u64::try_from(groups).unwrap_or(u64::MAX))
}
