//! Sets up the relayer that a file's `[relayer]` table asks for: its key, its accounts and its coins.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::Coin;
use folkmoot_chain::keystore::{
    KeyInfo, KeyKind, KeyName, Keystore, passphrase_of_environment, passphrase_of_file,
};
use folkmoot_chain::send;
use folkmoot_daemon::config::{Config, GroupAccount, Home, UncheckedGroup};
use folkmoot_private_files as private_files;
use folkmoot_site::RELAYER_KEY;
use secrecy::SecretString;

use super::accounts::{Mnemonic, OwnAccount};
use super::federation::Addresses;
use super::file::RelayerEntry;
use super::group::Group;
use super::relay_config::{self, NewConfig};
use super::{earlier_chain, fee_grants};
use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::commands::relay::init;
use crate::keystore::address_of;
use crate::output::print_stderr;
use crate::{CliError, parse};

const PASSPHRASE_FILE: &str = "passphrase";
/// The cost of scrypt for the generated passphrase, whose 256 random bits need no stretching.
const WORK_FACTOR: u8 = 10;

#[derive(Debug)]
pub struct Relayer {
    /// The home folder, as the user would type it.
    pub folder: PathBuf,
    /// The main account, which pays all fees. A dry run has none if it would create the key.
    pub account: Option<String>,
    /// The coins that the deployer has yet to send to that account.
    pub deposit: Vec<Coin>,
    /// Whether that account had coins before this run.
    pub is_funded: bool,
    home: Home,
    key: KeyName,
    /// The configuration that the folder already had.
    config: Option<Config>,
    /// Whether a new configuration turns on the web app.
    has_pages: bool,
    /// `None` if the key is locked, or has no mnemonic.
    mnemonic: Option<Mnemonic>,
    own_accounts: Vec<OwnAccount>,
    /// What the configuration needs for the file's groups.
    entries: Vec<UncheckedGroup>,
}

impl Relayer {
    /// Finds the relayer's key, or creates it. `base` is the folder of the deployment file.
    pub async fn open(
        entry: &RelayerEntry,
        base: &Path,
        session: &Session,
        prefix: &str,
        has_pages: bool,
    ) -> Result<Self, CliError> {
        let deposit = entry.deposit.as_deref().map(parse::coins).transpose()?;
        let folder = base.join(&entry.home);
        let home = Home::find(Some(&folder))?;
        let config = relay_config::existing(&home, session.client.chain_id())?;
        let (keys, key) = key_location(&home, config.as_ref())?;
        // Reading a key's address decrypts nothing, so any passphrase will do.
        let keystore = Keystore::open(&keys, SecretString::from("-"))?;
        let is_new = config.is_none() && keystore.list()?.is_empty();
        let info = match (is_new, session.dry_run) {
            (false, _) => Some(keystore.info(&key)?),
            (true, false) => Some(create_key(&home, &key)?),
            (true, true) => None,
        };
        let account = info.map(|info| address_of(&info, prefix)).transpose()?;
        let is_funded = match &account {
            Some(account) => has_coins(session, account).await?,
            None => false,
        };
        Ok(Self {
            folder,
            account,
            deposit: deposit.filter(|_| !is_funded).unwrap_or_default(),
            is_funded,
            home,
            key,
            config,
            has_pages,
            mnemonic: None,
            own_accounts: Vec::new(),
            entries: Vec::new(),
        })
    }

    /// Gives each group its account, and names that account in the group's rules.
    pub async fn assign_accounts(
        &mut self,
        session: &Session,
        groups: &mut [Group],
        addresses: &Addresses,
        prefix: &str,
    ) -> Result<(), CliError> {
        let Some(shared) = self.account.clone() else {
            return Ok(());
        };
        self.mnemonic = self.unlock(groups.len(), addresses, prefix)?;
        if let Some(mnemonic) = &self.mnemonic {
            let can_add =
                self.can_pay_for_all() && fee_grants::are_offered(&session.client, &shared).await?;
            let assigned = mnemonic.assign(session, groups, addresses, &shared, can_add);
            self.own_accounts = assigned.await?;
        }
        for group in groups {
            let own = self.own_accounts.iter().find(|own| own.group == group.name);
            let account = own.map_or(&shared, |own| &own.account);
            if !group.charter.group_accounts.contains(account) {
                group.charter.group_accounts.push(account.clone());
            }
            self.entries
                .extend(addresses.get(&group.name).map(|address| UncheckedGroup {
                    address: address.clone(),
                    key: self.key.to_string(),
                    account: own.map(|own| own.number),
                    members: None,
                }));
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
        let unlocked = self.keystore().and_then(|keystore| {
            Mnemonic::unlock(&keystore, &self.key, config, group_count, prefix)
        });
        let is_needed = config
            .iter()
            .flat_map(|config| &config.groups)
            .any(|entry| {
                let is_in_file = addresses.values().any(|address| *address == entry.address);
                is_in_file && entry.account.is_some() && self.pays_for_others()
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

    fn keystore(&self) -> Result<Keystore, CliError> {
        let (folder, _) = key_location(&self.home, self.config.as_ref())?;
        let file = match &self.config {
            Some(config) => config.passphrase_file.clone(),
            None => self.passphrase_file(),
        };
        let passphrase = match file {
            Some(file) => passphrase_of_file(&file)?,
            None => passphrase_of_environment()?.ok_or_else(|| {
                CliError::refused(format!(
                    "set FOLKMOOT_PASSPHRASE, or `passphrase_file` in {}",
                    self.home.config().display()
                ))
            })?,
        };
        Ok(Keystore::open(&folder, passphrase)?)
    }

    fn passphrase_file(&self) -> Option<PathBuf> {
        Some(self.home.folder().join(PASSPHRASE_FILE)).filter(|file| file.exists())
    }

    /// Whether the configuration has the main account pay all fees.
    fn pays_for_others(&self) -> bool {
        let granter = self
            .config
            .as_ref()
            .and_then(|config| config.fees.granter.as_ref());
        granter.is_some() && granter == self.account.as_ref()
    }

    /// Whether the main account can become the fee granter without changing who pays for the configured groups.
    fn can_pay_for_all(&self) -> bool {
        let Some(config) = &self.config else {
            return true;
        };
        let is_shared = |entry: &GroupAccount| entry.key == self.key && entry.account.is_none();
        let pays_already = config.fees.granter.is_none() && config.groups.iter().all(is_shared);
        pays_already || self.pays_for_others()
    }

    /// Whether any group has its own account, or will have once a dry run's key exists.
    pub fn has_own_accounts(&self) -> bool {
        self.account.is_none() || !self.own_accounts.is_empty()
    }

    pub fn own_accounts(&self) -> Vec<OwnAccount> {
        self.own_accounts.clone()
    }

    /// Returns the address at which members reach the relayer, once its configuration has been written.
    pub fn url(&self) -> Option<String> {
        let config = Config::read(None, &self.home).ok()?;
        if !config.peers.own.is_empty() {
            return Some(config.peers.own);
        }
        let mut address = config.listen;
        if address.ip().is_unspecified() {
            address.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        let scheme = config.tls.identity.as_ref().map_or("http", |_| "https");
        Some(format!("{scheme}://{address}"))
    }

    pub async fn forget_earlier_chain(&self, session: &Session) -> Result<(), CliError> {
        match &self.config {
            Some(config) => earlier_chain::set_aside_data(config, session).await,
            None => Ok(()),
        }
    }

    /// Sends the deposit, unless the account has coins. Returns whether it has any now.
    pub async fn fund(&self, session: &Session) -> Result<bool, CliError> {
        let Some(account) = &self.account else {
            return Ok(false);
        };
        if self.deposit.is_empty() {
            return Ok(self.is_funded);
        }
        let coins = self.deposit.iter().map(|coin| ProtoCoin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        });
        let transfer = send(&session.address, account, coins.collect());
        session.send(vec![transfer]).await?;
        Ok(true)
    }

    /// Has the main account pay the fees of the groups' own accounts.
    pub async fn grant_fees(&self, session: &Session, sign: &SignArgs) -> Result<(), CliError> {
        let Some(mnemonic) = self.mnemonic.as_ref().filter(|_| self.grants_fees()) else {
            return Ok(());
        };
        let grantees: Vec<_> = self
            .own_accounts
            .iter()
            .map(|own| own.account.as_str())
            .collect();
        fee_grants::ensure(session, sign, &mnemonic.main, &grantees).await
    }

    fn grants_fees(&self) -> bool {
        !self.own_accounts.is_empty() && self.can_pay_for_all()
    }

    /// Returns `None` if the folder already had a configuration, and so has had its code.
    pub fn new_restore_code(&self) -> Result<Option<String>, CliError> {
        let make = || init::new_restore_code(&self.home.config());
        self.config.is_none().then(make).transpose()
    }

    /// Writes the configuration, or adds the missing groups to it. Returns whether a running relayer needs a restart.
    pub async fn configure(&self, session: &Session, sign: &SignArgs) -> Result<bool, CliError> {
        let granter = self.account.as_deref().filter(|_| self.grants_fees());
        let Some(config) = &self.config else {
            let new = NewConfig {
                passphrase_file: self.passphrase_file().map(|_| PASSPHRASE_FILE),
                granter,
                has_pages: self.has_pages,
                key: &self.key,
                groups: &self.entries,
            };
            new.write(&self.home, session, sign).await?;
            return Ok(false);
        };
        let mut missing = self.entries.clone();
        missing.retain(|entry| {
            config
                .groups
                .iter()
                .all(|known| known.address != entry.address)
        });
        if missing.is_empty() {
            return Ok(false);
        }
        let new_granter = granter.filter(|_| !self.pays_for_others());
        relay_config::add_groups(&self.home.config(), &missing, new_granter)?;
        Ok(true)
    }
}

async fn has_coins(session: &Session, account: &str) -> Result<bool, CliError> {
    Ok(!session.client.balances(account).await?.is_empty())
}

/// Returns the keystore's folder, and the name of the key that will sign for the groups.
fn key_location(home: &Home, config: Option<&Config>) -> Result<(PathBuf, KeyName), CliError> {
    let Some(config) = config else {
        return Ok((home.keystore()?, RELAYER_KEY.parse()?));
    };
    let carrier = config.carrier.clone().ok_or_else(|| {
        CliError::refused(format!(
            "{} names no key to sign with: set `carrier` there",
            home.config().display()
        ))
    })?;
    Ok((config.keystore.clone(), carrier))
}

/// Creates the first key of a home folder, and stores a random passphrase beside it unless there is one.
fn create_key(home: &Home, key: &KeyName) -> Result<KeyInfo, CliError> {
    let folder = home.folder();
    let file = folder.join(PASSPHRASE_FILE);
    let is_generated = !file.exists();
    if is_generated {
        let mut random = [0; 32];
        rand::RngCore::fill_bytes(&mut rand::rngs::OsRng, &mut random);
        let line = format!("{}\n", hex::encode(random));
        private_files::create_folder(folder).map_err(CliError::file(folder))?;
        private_files::create(&file, line.as_bytes()).map_err(CliError::file(&file))?;
    }
    let passphrase = passphrase_of_file(&file)?;
    let mut keystore = Keystore::open(&home.keystore()?, passphrase)?;
    if is_generated {
        keystore = keystore.with_work_factor(WORK_FACTOR);
    }
    let (info, _) = keystore.create(key, KeyKind::Cosmos)?;
    Ok(info)
}
