//! Makes the relayer serve the file's groups: its deposit, its fee grants and its configuration.

use cosmwasm_std::Coin;

use super::deployment::Deployment;
use super::deposits::{Deposits, Recipient};
use super::edit::Key;
use super::manifest::RelayerRecord;
use super::relay_config::{GroupSettings, Signing};
use super::relayer::Relayer;
use super::reports::{Difference, DifferenceState, Step};
use super::rules::RuleKey;
use crate::args::SignArgs;
use crate::output::print_stderr;
use crate::{CliError, Output, display};

impl Deployment<'_> {
    /// Updates the manifest's record of the relayer. A new account has been sent nothing.
    pub async fn record_relayer(&mut self, relayer: &Relayer) -> Result<(), CliError> {
        let account = relayer.account.clone().unwrap_or_default();
        let deposits = match self.manifest.relayer.take() {
            Some(mut record) if record.account == account && relayer.is_on_chain => {
                record
                    .deposits
                    .resume(self.session, Recipient::Relayer(&account))
                    .await?;
                record.deposits
            }
            // An earlier release, or another file, has set the relayer up.
            None if relayer.is_funded => Deposits::of(relayer.deposit.clone()),
            _ => Deposits::default(),
        };
        self.manifest.relayer = Some(RelayerRecord {
            key: relayer.key.to_string(),
            account,
            deposits,
        });
        Ok(())
    }

    pub(super) fn due_to(&self, relayer: &Relayer) -> Vec<Coin> {
        let record = self.manifest.relayer.as_ref();
        record
            .map(|record| record.deposits.due(&relayer.deposit))
            .unwrap_or_default()
    }

    /// Returns what the configuration should have for each group. Call it after [`Self::find_differences`].
    pub async fn group_settings(
        &mut self,
        relayer: &Relayer,
    ) -> Result<Vec<GroupSettings>, CliError> {
        let mut settings = Vec::new();
        for (group, record) in self.federation.groups.iter().zip(&self.manifest.groups) {
            let state = self.chain.founded(&record.address).await?;
            let signing = match &group.relayer_account {
                None => Signing::Never,
                Some(account)
                    if state
                        .as_ref()
                        .is_none_or(|state| state.names_account(account)) =>
                {
                    Signing::Now
                }
                Some(account) => {
                    let key = Key::Rules(RuleKey::Account(account.clone()));
                    let is_pending = record.pending().any(|edit| edit.key == key);
                    if is_pending {
                        Signing::AfterVote
                    } else {
                        Signing::Never
                    }
                }
            };
            let own = relayer
                .own_accounts
                .iter()
                .find(|own| own.group == group.name);
            let members = group.seats.iter().filter(|seat| seat.is_person()).count();
            settings.push(GroupSettings {
                name: group.name.clone(),
                address: record.address.clone(),
                account: own.map(|own| (own.number, own.account.clone())),
                members,
                partners: group.seats.len() - members,
                notify: group.notify.clone(),
                had_webhook: record.has_webhook,
                signing,
            });
        }
        Ok(settings)
    }

    fn dropped_addresses(&self) -> Vec<String> {
        let records = self.manifest.dropped.iter();
        records.map(|record| record.address.clone()).collect()
    }

    pub async fn relayer_differences(
        &self,
        relayer: &Relayer,
        groups: &[GroupSettings],
        sign: &SignArgs,
    ) -> Result<Vec<Difference>, CliError> {
        let mut changes = relayer
            .pending_changes(self.session, sign, groups, &self.dropped_addresses())
            .await?;
        let due = self.due_to(relayer);
        if !due.is_empty() {
            changes.push(format!("it gets {} for its fees", display::coins(&due)));
        }
        let changes = changes.into_iter();
        Ok(changes
            .map(|text| Difference::new(None, text, DifferenceState::Pending))
            .collect())
    }

    /// Funds the relayer, and then writes its configuration, which a running relayer acts on at once.
    pub async fn serve(
        &mut self,
        relayer: &Relayer,
        groups: &[GroupSettings],
        sign: &SignArgs,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let session = self.session;
        let (Some(account), false) = (&relayer.account, session.dry_run) else {
            return Ok(());
        };
        if let Some(record) = &mut self.manifest.relayer {
            record
                .deposits
                .resume(session, Recipient::Relayer(account))
                .await?;
        }
        let due = self.due_to(relayer);
        let funded = self.can_pay_fees(relayer);
        if let Some(record) = self.manifest.relayer.as_mut().filter(|_| !due.is_empty()) {
            let payment = record
                .deposits
                .begin(session, Recipient::Relayer(account), due)
                .await?;
            self.save_manifest()?;
            session.send(vec![payment]).await?;
            if let Some(record) = &mut self.manifest.relayer {
                record.deposits.finish();
            }
            self.save_manifest()?;
        }
        relayer.grant_fees(session, sign, groups).await?;
        relayer
            .configure(session, sign, groups, &self.dropped_addresses())
            .await?;
        for (record, group) in self.manifest.groups.iter_mut().zip(groups) {
            record.has_webhook = group.notify.is_some();
        }
        self.save_manifest()?;
        let mut group_accounts = relayer.own_accounts.clone();
        group_accounts.retain(|own| {
            let mut groups = groups.iter();
            groups.any(|group| group.name == own.group && group.signing == Signing::Now)
        });
        let step = Step::Relayer {
            home: relayer.folder.display().to_string(),
            account: account.clone(),
            funded,
            needs_restart: relayer.needs_restart(),
            restore_code: relayer.new_restore_code()?,
            group_accounts,
        };
        self.print(output, &step)
    }

    /// Whether the relayer's account has coins, or gets some from this deployment.
    pub fn can_pay_fees(&self, relayer: &Relayer) -> bool {
        // A dry run creates no key, so a new relayer has no account yet.
        if relayer.account.is_none() {
            return !relayer.deposit.is_empty();
        }
        relayer.is_funded || !self.due_to(relayer).is_empty()
    }

    /// A payment goes ahead if its oversight group stays silent, so that group has to hear of it.
    pub fn warn_of_uninformed_overseers(&self, relayer: Option<&Relayer>) {
        let config = relayer.and_then(|relayer| relayer.config.as_ref());
        let pages = config.and_then(|config| config.pages.as_ref());
        if self.session.sources().site.is_some() || pages.is_some_and(|pages| pages.mail.is_some())
        {
            return;
        }
        let groups = &self.federation.groups;
        for (overseer, record) in groups.iter().zip(&self.manifest.groups) {
            let mut houses = groups.iter().filter_map(|group| group.house.as_ref());
            let mut tables = config.iter().flat_map(|config| &config.groups);
            let has_own_webhook =
                tables.any(|table| table.address == record.address && table.notify.is_some());
            let is_informed = overseer.notify.is_some() || (has_own_webhook && !record.has_webhook);
            if !is_informed && houses.any(|house| house.address == overseer.name) {
                print_stderr(&format!(
                    "warning: {} gets neither webhooks nor mail, so a payment can go ahead before it hears of it. Add \
                     `notify = \"URL\"` to its table, which needs [relayer], or set up the relayer's mail",
                    display::line(&overseer.name)
                ));
            }
        }
    }
}
