//! Sets up the relayer that a file's `[relayer]` table asks for: its key, its coins and its configuration.

use std::path::{Path, PathBuf};

use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::Coin;
use folkmoot_chain::keystore::{KeyInfo, KeyKind, KeyName, Keystore};
use folkmoot_chain::{Node, private_files, send};
use folkmoot_daemon::config::{Config, Home, UncheckedGroup, example};
use folkmoot_input::document::{self, Format};
use folkmoot_site::{RELAYER_KEY, SiteHome};
use folkmoot_store::{Lock, StoreError};
use secrecy::SecretString;

use super::file::RelayerEntry;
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
    /// The address of the account that signs for the groups. A dry run has none if it would create the key.
    pub account: Option<String>,
    /// The coins that the deployer has yet to send to that account.
    pub deposit: Vec<Coin>,
    home: Home,
    key: KeyName,
    /// The configuration that the folder already had.
    config: Option<Config>,
}

impl Relayer {
    /// Finds the relayer's key, or creates it. `base` is the folder of the deployment file.
    pub async fn open(
        entry: &RelayerEntry,
        base: &Path,
        session: &Session,
        prefix: &str,
    ) -> Result<Self, CliError> {
        let deposit = entry.deposit.as_deref().map(parse::coins).transpose()?;
        let folder = base.join(&entry.home);
        let home = Home::find(Some(&folder))?;
        let config = existing_config(&home, session.client.chain_id())?;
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
            Some(account) => session.client.account(account).await?.is_some(),
            None => false,
        };
        Ok(Self {
            folder,
            account,
            deposit: deposit.filter(|_| !is_funded).unwrap_or_default(),
            home,
            key,
            config,
        })
    }

    /// Renames the database if the chain has none of its groups. A new development chain gives the groups the same
    /// addresses again, so the relayer would mistake it for a rollback, and submit the earlier chain's votes.
    pub async fn forget_earlier_chain(&self, session: &Session) -> Result<(), CliError> {
        let Some(config) = &self.config else {
            return Ok(());
        };
        let database = &config.database;
        if session.dry_run || config.groups.is_empty() || !database.exists() {
            return Ok(());
        }
        for group in &config.groups {
            if session
                .client
                .contract_info(&group.address)
                .await?
                .is_some()
            {
                return Ok(());
            }
        }
        let _lock = Lock::take(database, "folkmoot deploy").map_err(|error| match error {
            StoreError::InUse { holder, .. } => CliError::refused(format!(
                "it is still running for an earlier chain: stop it ({holder}), and deploy again"
            )),
            error => CliError::other("its database can't be locked", error),
        })?;
        let old = database.with_added_extension("old");
        set_aside(database, &old)?;
        print_stderr(&format!(
            "note: the relayer's database is from an earlier chain, and has been renamed to {}",
            old.display()
        ));
        Ok(())
    }

    /// Sends the deposit, unless the account has received coins before. Returns whether it has any now.
    pub async fn fund(&self, session: &Session) -> Result<bool, CliError> {
        let Some(account) = &self.account else {
            return Ok(false);
        };
        if self.deposit.is_empty() {
            return Ok(session.client.account(account).await?.is_some());
        }
        let coins = self.deposit.iter().map(|coin| ProtoCoin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        });
        let transfer = send(&session.address, account, coins.collect());
        session.send(vec![transfer]).await?;
        Ok(true)
    }

    /// Writes the configuration, or adds the missing groups to it. Returns whether a running relayer needs a restart.
    pub async fn configure(
        &self,
        session: &Session,
        sign: &SignArgs,
        mut groups: Vec<String>,
    ) -> Result<bool, CliError> {
        let Some(config) = &self.config else {
            self.write_config(session, sign, groups).await?;
            return Ok(false);
        };
        groups.retain(|address| config.groups.iter().all(|known| known.address != *address));
        if !groups.is_empty() {
            self.append_groups(&groups)?;
        }
        Ok(!groups.is_empty())
    }

    async fn write_config(
        &self,
        session: &Session,
        sign: &SignArgs,
        groups: Vec<String>,
    ) -> Result<(), CliError> {
        let (mut known, _) = init::chain_settings(&session.client, &sign.chain).await?;
        if known.values.iter().all(|(key, _)| *key != "denom") {
            known.text("denom", &sign.signer.denom);
        }
        if self.home.folder().join(PASSPHRASE_FILE).exists() {
            known.text("passphrase_file", PASSPHRASE_FILE);
        }
        known.text("carrier", self.key.as_str());
        let entries = groups.into_iter().map(|address| UncheckedGroup {
            address,
            key: self.key.to_string(),
            account: None,
        });
        known.groups = entries.collect();
        init::write(&self.home.config(), &example(&known))
    }

    fn append_groups(&self, groups: &[String]) -> Result<(), CliError> {
        let path = self.home.config();
        let mut text = std::fs::read_to_string(&path).map_err(CliError::file(&path))?;
        for address in groups {
            let key = &self.key;
            text.push_str(&format!(
                "\n[[groups]]\naddress = \"{address}\"\nkey = \"{key}\"\n"
            ));
        }
        // TOML can't add tables to a list that is written as `groups = […]`.
        if document::parse::<serde_json::Value>(Format::Toml, &text).is_err() {
            return Err(CliError::refused(format!(
                "add these addresses to `groups` in {}, with the key {}: {}",
                path.display(),
                self.key,
                groups.join(", ")
            )));
        }
        private_files::replace(&path, text.as_bytes()).map_err(CliError::file(&path))
    }
}

/// Renames a SQLite database together with its log, replacing any at `to`.
fn set_aside(from: &Path, to: &Path) -> Result<(), CliError> {
    for suffix in ["-wal", "-shm", ""] {
        let [from, to] = [from, to].map(|path| {
            let mut name = path.as_os_str().to_owned();
            name.push(suffix);
            PathBuf::from(name)
        });
        if from.exists() {
            std::fs::rename(&from, &to).map_err(CliError::file(&from))?;
        } else if to.exists() {
            std::fs::remove_file(&to).map_err(CliError::file(&to))?;
        }
    }
    Ok(())
}

fn existing_config(home: &Home, chain_id: &str) -> Result<Option<Config>, CliError> {
    let folder = home.folder().display();
    if SiteHome::new(home.clone()).is_site() {
        return Err(CliError::refused(format!(
            "{folder} holds a site, which has its own relayer: remove the [relayer] table, or choose another home"
        )));
    }
    if !home.config().exists() {
        return Ok(None);
    }
    let config = Config::read(None, home)?;
    if let Some(other) = config.chain_id.as_deref().filter(|id| *id != chain_id) {
        return Err(CliError::refused(format!(
            "{folder} is set up for chain {other}, not {chain_id}: choose another home"
        )));
    }
    Ok(Some(config))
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
    let passphrase = folkmoot_chain::keystore::passphrase_of_file(&file)?;
    let mut keystore = Keystore::open(&home.keystore()?, passphrase)?;
    if is_generated {
        keystore = keystore.with_work_factor(WORK_FACTOR);
    }
    let (info, _) = keystore.create(key, KeyKind::Cosmos)?;
    Ok(info)
}
