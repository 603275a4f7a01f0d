//! The relayer that a file's `[relayer]` table asks for: its key, its groups' accounts and its settings.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

use cosmwasm_std::Coin;
use folkmoot_chain::Node;
use folkmoot_chain::keystore::KeyName;
use folkmoot_daemon::config::{Config, GroupAccount, Home, MAX_GROUPS};
use folkmoot_private_files as private_files;

use super::accounts::{Mnemonic, OwnAccount};
use super::chain_state::ChainState;
use super::federation::Addresses;
use super::fee_grants::Unpaid;
use super::file::RelayerEntry;
use super::group::Group;
use super::limits::at_most;
use super::manifest::RelayerRecord;
use super::relay_config::{self, GroupSettings, Settings};
use super::relayer_key::{Keys, PASSPHRASE_FILE};
use super::{earlier_chain, fee_grants};
use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::commands::relay::init;
use crate::keystore::address_of;
use crate::output::print_stderr;
use crate::{CliError, display, parse};

/// Stands for the accounts of a key that a dry run doesn't create.
const NEW_ACCOUNT: &str = "of the new key";

#[derive(Debug)]
pub struct Relayer {
    /// The home folder, as the user would type it.
    pub folder: PathBuf,
    pub key: KeyName,
    /// The main account, which pays all fees. A dry run has none if it would create the key.
    pub account: Option<String>,
    /// The total that the deployer sends to that account.
    pub deposit: Vec<Coin>,
    /// Whether the chain knew that account before this run.
    pub is_on_chain: bool,
    /// Whether that account had coins before this run.
    pub is_funded: bool,
    /// The configuration that the folder already had.
    pub config: Option<Config>,
    pub own_accounts: Vec<OwnAccount>,
    /// Whether a new configuration turns on the web app.
    pub has_pages: bool,
    home: Home,
    /// The keys that `key` replaces. They don't have to exist any more.
    former_keys: Vec<KeyName>,
    /// `None` if the key is locked, or has no mnemonic.
    mnemonic: Option<Mnemonic>,
}

impl Relayer {
    /// Finds the relayer's key, or creates it. `base` is the folder of the deployment file.
    pub async fn open(
        entry: &RelayerEntry,
        base: &Path,
        session: &Session,
        sign: &SignArgs,
        record: Option<&RelayerRecord>,
    ) -> Result<Self, CliError> {
        let deposit = entry.deposit.as_deref().map(parse::coins).transpose()?;
        let deposit = deposit.unwrap_or_default();
        let folder = base.join(&entry.home);
        let home = Home::find(Some(&folder))?;
        let config = relay_config::existing(&home, session.client.chain_id())?;
        let configured_denom = config.as_ref().map(|config| config.fees.gas_price.denom());
        check_denom(&deposit, configured_denom.unwrap_or(&sign.signer.denom))?;
        let keys = Keys {
            home: &home,
            config: config.as_ref(),
        };
        let key = keys.choose(entry.key.as_deref())?;
        let mut info = keys.list()?.into_iter().find(|info| info.name == key);
        if info.is_none() {
            keys.check_is_new(&key, record)?;
            info = (!session.dry_run).then(|| keys.create(&key)).transpose()?;
        }
        let account = info
            .map(|info| address_of(&info, &sign.chain.prefix))
            .transpose()?;
        let (mut is_on_chain, mut is_funded) = (false, false);
        if let Some(account) = &account {
            is_on_chain = session.client.account(account).await?.is_some();
            is_funded = !session.client.balances(account).await?.is_empty();
        }
        let carrier = config.as_ref().and_then(|config| config.carrier.clone());
        let recorded = record.and_then(|record| record.key.parse().ok());
        let former_keys = carrier
            .into_iter()
            .chain(recorded)
            .filter(|former| *former != key)
            .collect();
        Ok(Self {
            folder,
            key,
            account,
            deposit,
            is_on_chain,
            is_funded,
            config,
            own_accounts: Vec::new(),
            has_pages: false,
            home,
            former_keys,
            mnemonic: None,
        })
    }

    fn keys(&self) -> Keys<'_> {
        Keys {
            home: &self.home,
            config: self.config.as_ref(),
        }
    }

    fn tables(&self) -> &[GroupAccount] {
        self.config
            .as_ref()
            .map_or(&[], |config| config.groups.as_slice())
    }

    /// Gives each group its account, and names that account in the group's rules.
    pub async fn assign_accounts(
        &mut self,
        session: &Session,
        chain: &mut ChainState<'_>,
        groups: &mut [Group],
        addresses: &Addresses,
        prefix: &str,
    ) -> Result<(), CliError> {
        self.check_other_groups(addresses)?;
        let Some(shared) = self.account.clone() else {
            for group in groups {
                group.relayer_account = group.relayer_signs.then(|| NEW_ACCOUNT.to_owned());
            }
            return Ok(());
        };
        self.mnemonic = self.unlock(groups.len(), addresses, prefix)?;
        if let Some(mnemonic) = &self.mnemonic {
            let can_add =
                self.can_pay_for_all() && fee_grants::are_offered(&session.client, &shared).await?;
            let assigned = mnemonic.assign(chain, groups, addresses, &shared, can_add);
            self.own_accounts = assigned.await?;
        }
        for group in groups.iter_mut().filter(|group| group.relayer_signs) {
            let own = self.own_accounts.iter().find(|own| own.group == group.name);
            let account = own.map_or(&shared, |own| &own.account);
            if !group.charter.group_accounts.contains(account) {
                group.charter.group_accounts.push(account.clone());
            }
            group.relayer_account = Some(account.clone());
        }
        Ok(())
    }

    /// The configuration may also have the groups of another file.
    fn check_other_groups(&self, addresses: &Addresses) -> Result<(), CliError> {
        let tables = self.tables().iter();
        let others =
            tables.filter(|table| addresses.values().all(|address| *address != table.address));
        at_most(
            MAX_GROUPS,
            addresses.len() + others.clone().count(),
            "groups",
        )?;
        for table in others.filter(|table| self.former_keys.contains(&table.key)) {
            print_stderr(&format!(
                "warning: group {} isn't in this file, and keeps the key {} until you deploy its own file again",
                table.address, table.key
            ));
        }
        Ok(())
    }

    /// Returns `None` if all groups have to share the main account. It never asks for the passphrase, because a prompt
    /// would be mistaken for the deployer's own.
    fn unlock(
        &self,
        group_count: usize,
        addresses: &Addresses,
        prefix: &str,
    ) -> Result<Option<Mnemonic>, CliError> {
        let config = self.config.as_ref();
        let unlocked = self.keys().unlock().and_then(|keystore| {
            Mnemonic::unlock(&keystore, &self.key, config, group_count, prefix)
        });
        let is_needed = self.tables().iter().any(|table| {
            let is_in_file = addresses.values().any(|address| *address == table.address);
            is_in_file && table.account.is_some() && self.pays_for_others()
        });
        match unlocked {
            Err(error) if !is_needed => {
                print_stderr(&format!(
                    "note: new groups share the relayer's account, because its key can't be unlocked: {}",
                    error.chain()
                ));
                Ok(None)
            }
            unlocked => unlocked,
        }
    }

    /// Whether the main account pays all fees. A new key takes that over, because it has no grant from anybody else.
    fn pays_for_others(&self) -> bool {
        let granter = self
            .config
            .as_ref()
            .and_then(|config| config.fees.granter.as_ref());
        granter.is_some() && (granter == self.account.as_ref() || !self.former_keys.is_empty())
    }

    /// Whether the main account can become the fee granter without changing who pays for the configured groups.
    fn can_pay_for_all(&self) -> bool {
        let Some(config) = &self.config else {
            return true;
        };
        let is_shared = |table: &GroupAccount| {
            (table.key == self.key && table.account.is_none())
                || self.former_keys.contains(&table.key)
        };
        let pays_already = config.fees.granter.is_none() && config.groups.iter().all(is_shared);
        pays_already || self.pays_for_others()
    }

    /// A running relayer picks up every change, except that the commons re-encrypt their data only at a start.
    pub fn needs_restart(&self) -> bool {
        let has_commons = self
            .config
            .as_ref()
            .is_some_and(|config| config.commons.is_some());
        has_commons && !self.former_keys.is_empty()
    }

    fn grants_fees(&self) -> bool {
        !self.own_accounts.is_empty() && self.can_pay_for_all()
    }

    /// Whether any group has its own account, or will have once a dry run's key exists.
    pub fn has_own_accounts(&self) -> bool {
        self.account.is_none() || !self.own_accounts.is_empty()
    }

    /// Returns the address at which members reach the relayer, and whether it has the web app, once its configuration
    /// has been written.
    pub fn url(&self) -> Option<(String, bool)> {
        let config = Config::read(None, &self.home).ok()?;
        let has_pages = config.pages.is_some();
        if !config.peers.own.is_empty() {
            return Some((config.peers.own, has_pages));
        }
        let mut address = config.listen;
        if address.ip().is_unspecified() {
            address.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        let scheme = config.tls.identity.as_ref().map_or("http", |_| "https");
        // The web app needs a host name, because a passkey can't belong to an IP address.
        if has_pages && address.ip().is_loopback() {
            return Some((
                format!("{scheme}://localhost:{}", address.port()),
                has_pages,
            ));
        }
        Some((format!("{scheme}://{address}"), has_pages))
    }

    pub async fn forget_earlier_chain(&self, session: &Session) -> Result<(), CliError> {
        match &self.config {
            Some(config) => earlier_chain::set_aside_data(config, session).await,
            None => Ok(()),
        }
    }

    /// Finds the served groups' accounts that need a new grant.
    async fn unpaid(
        &self,
        session: &Session,
        sign: &SignArgs,
        groups: &[GroupSettings],
    ) -> Result<Vec<Unpaid>, CliError> {
        let Some(granter) = self.account.as_ref().filter(|_| self.grants_fees()) else {
            return Ok(Vec::new());
        };
        let price = match &self.config {
            Some(config) => config.fees.gas_price.clone(),
            None => sign.signer.gas_price(&session.client).await?,
        };
        let mut grantees = Vec::new();
        for group in groups {
            let has_table = self
                .tables()
                .iter()
                .any(|table| table.address == group.address);
            if let Some((_, account)) = group
                .account
                .as_ref()
                .filter(|_| has_table || group.needs_table())
            {
                grantees.push(account.as_str());
            }
        }
        fee_grants::find_unpaid(&session.client, granter, &grantees, &price).await
    }

    /// Has the main account pay the fees of the groups' own accounts.
    pub async fn grant_fees(
        &self,
        session: &Session,
        sign: &SignArgs,
        groups: &[GroupSettings],
    ) -> Result<(), CliError> {
        let Some(mnemonic) = self.mnemonic.as_ref().filter(|_| self.grants_fees()) else {
            return Ok(());
        };
        let unpaid = self.unpaid(session, sign, groups).await?;
        fee_grants::ensure(session, sign, &mnemonic.main, &unpaid).await
    }

    /// Returns `None` if the folder already had a configuration, and so has had its code.
    pub fn new_restore_code(&self) -> Result<Option<String>, CliError> {
        let make = || init::new_restore_code(&self.home.config());
        self.config.is_none().then(make).transpose()
    }

    /// Returns the text of a configuration with these groups, and a description of each change.
    fn updated(
        &self,
        text: &str,
        groups: &[GroupSettings],
        dropped: &[String],
    ) -> Result<(String, Vec<String>), CliError> {
        let stored = self.keys().list()?;
        let has_commons = self
            .config
            .as_ref()
            .is_some_and(|config| config.commons.is_some());
        let is_needed =
            |key: &&KeyName| has_commons && stored.iter().any(|info| info.name == **key);
        let settings = Settings {
            key: &self.key,
            former_keys: &self.former_keys,
            keys_for_commons: self.former_keys.iter().filter(is_needed).collect(),
            granter: self
                .account
                .as_deref()
                .filter(|_| self.grants_fees() || self.pays_for_others()),
            groups,
            dropped,
        };
        let mut document = relay_config::parse(&self.home.config(), text)?;
        let changes = settings.apply(&mut document);
        Ok((document.to_string(), changes))
    }

    fn read_config(&self) -> Result<String, CliError> {
        let path = self.home.config();
        folkmoot_input::read_file(&path).map_err(CliError::file(&path))
    }

    /// Describes what a real run would change in an existing relayer, apart from its deposit.
    pub async fn pending_changes(
        &self,
        session: &Session,
        sign: &SignArgs,
        groups: &[GroupSettings],
        dropped: &[String],
    ) -> Result<Vec<String>, CliError> {
        if self.config.is_none() {
            return Ok(Vec::new());
        }
        let (_, mut changes) = self.updated(&self.read_config()?, groups, dropped)?;
        let mut without_grant = Vec::new();
        for unpaid in self.unpaid(session, sign, groups).await? {
            let own = self
                .own_accounts
                .iter()
                .find(|own| own.account == unpaid.grantee);
            let name = own.map_or(&unpaid.grantee, |own| &own.group);
            if unpaid.has_grant {
                changes.push(format!(
                    "the fee grant for {name} is nearly spent or expired, and is replaced"
                ));
            } else {
                without_grant.push(name.clone());
            }
        }
        if !without_grant.is_empty() {
            changes.push(format!(
                "it grants the fees of {}",
                display::locale().list(without_grant)
            ));
        }
        Ok(changes)
    }

    /// Writes the configuration, or updates it.
    pub async fn configure(
        &self,
        session: &Session,
        sign: &SignArgs,
        groups: &[GroupSettings],
        dropped: &[String],
    ) -> Result<(), CliError> {
        let path = self.home.config();
        if self.config.is_none() {
            let passphrase_file = self.keys().passphrase_file().map(|_| PASSPHRASE_FILE);
            let first =
                relay_config::first_text(session, sign, &self.key, passphrase_file, self.has_pages)
                    .await?;
            let (text, _) = self.updated(&first, groups, dropped)?;
            return init::write(&path, &text);
        }
        let (text, changes) = self.updated(&self.read_config()?, groups, dropped)?;
        if !changes.is_empty() {
            private_files::replace(&path, text.as_bytes()).map_err(CliError::file(&path))?;
        }
        Ok(())
    }
}

fn check_denom(deposit: &[Coin], fee_denom: &str) -> Result<(), CliError> {
    match deposit.iter().find(|coin| coin.denom != fee_denom) {
        Some(coin) => Err(CliError::refused(format!(
            "its `deposit` has {}, but it pays fees in {fee_denom}: change the deposit, or choose the coin with --denom",
            coin.denom
        ))),
        None => Ok(()),
    }
}
