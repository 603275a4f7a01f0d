//! Finds the relayer's key in its home folder, or creates it.

use std::path::PathBuf;

use folkmoot_chain::keystore::{
    KeyInfo, KeyKind, KeyName, Keystore, passphrase_of_environment, passphrase_of_file,
};
use folkmoot_daemon::config::{Config, Home};
use folkmoot_private_files as private_files;
use folkmoot_site::RELAYER_KEY;
use secrecy::{ExposeSecret, SecretString};

use super::manifest::RelayerRecord;
use crate::CliError;

pub const PASSPHRASE_FILE: &str = "passphrase";
/// The cost of scrypt for the generated passphrase, whose 256 random bits need no stretching.
const WORK_FACTOR: u8 = 10;

/// The keystore of a relayer's home folder.
#[derive(Clone, Copy)]
pub struct Keys<'a> {
    pub home: &'a Home,
    pub config: Option<&'a Config>,
}

impl Keys<'_> {
    /// Returns the key that the file names, or else the configuration's `carrier`.
    pub fn choose(self, named: Option<&str>) -> Result<KeyName, CliError> {
        match (named, self.config) {
            (Some(name), _) => Ok(name.parse()?),
            (None, None) => Ok(RELAYER_KEY.parse()?),
            (None, Some(config)) => config.carrier.clone().ok_or_else(|| {
                CliError::refused(format!(
                    "{} names no key to sign with: set `key` in [relayer]",
                    self.home.config().display()
                ))
            }),
        }
    }

    fn folder(self) -> Result<PathBuf, CliError> {
        match self.config {
            Some(config) => Ok(config.keystore.clone()),
            None => Ok(self.home.keystore()?),
        }
    }

    pub fn list(self) -> Result<Vec<KeyInfo>, CliError> {
        // Reading a key's address decrypts nothing, so any passphrase will do.
        Ok(Keystore::open(&self.folder()?, SecretString::from("-"))?.list()?)
    }

    /// Refuses to create a key in place of one that is in use, because that would replace it by accident.
    pub fn check_is_new(
        self,
        key: &KeyName,
        record: Option<&RelayerRecord>,
    ) -> Result<(), CliError> {
        let is_carrier = self
            .config
            .is_some_and(|config| config.carrier.as_ref() == Some(key));
        if is_carrier || record.is_some_and(|record| key.is(&record.key)) {
            return Err(CliError::refused(format!(
                "its key {key} is missing from {}: restore the relayer's folder, or replace the key by giving `key` in \
                 [relayer] a new name",
                self.folder()?.display()
            )));
        }
        Ok(())
    }

    pub fn passphrase_file(self) -> Option<PathBuf> {
        match self.config {
            Some(config) => config.passphrase_file.clone(),
            None => Some(self.home.folder().join(PASSPHRASE_FILE)).filter(|file| file.exists()),
        }
    }

    fn passphrase(self) -> Result<SecretString, CliError> {
        match self.passphrase_file() {
            Some(file) => Ok(passphrase_of_file(&file)?),
            None => passphrase_of_environment()?.ok_or_else(|| {
                CliError::refused(format!(
                    "set FOLKMOOT_PASSPHRASE, or `passphrase_file` in {}",
                    self.home.config().display()
                ))
            }),
        }
    }

    pub fn unlock(self) -> Result<Keystore, CliError> {
        Ok(Keystore::open(&self.folder()?, self.passphrase()?)?)
    }

    /// Creates a key. The first key of a new folder gets a random passphrase, which is stored beside it.
    pub fn create(self, key: &KeyName) -> Result<KeyInfo, CliError> {
        let existing = self.list()?;
        if self.config.is_none() && existing.is_empty() && self.passphrase_file().is_none() {
            let folder = self.home.folder();
            let file = folder.join(PASSPHRASE_FILE);
            let mut random = [0; 32];
            rand::RngCore::fill_bytes(&mut rand::rngs::OsRng, &mut random);
            let line = format!("{}\n", hex::encode(random));
            private_files::create_folder(folder).map_err(CliError::file(folder))?;
            private_files::create(&file, line.as_bytes()).map_err(CliError::file(&file))?;
        }
        let mut keystore = self.unlock()?;
        // The relayer opens all its keys with one passphrase.
        if let Some(other) = existing.first() {
            keystore.export(&other.name)?;
        }
        if is_generated(self.passphrase()?.expose_secret()) {
            keystore = keystore.with_work_factor(WORK_FACTOR);
        }
        let (info, _) = keystore.create(key, KeyKind::Cosmos)?;
        Ok(info)
    }
}

fn is_generated(passphrase: &str) -> bool {
    passphrase.len() == 64 && passphrase.bytes().all(|digit| digit.is_ascii_hexdigit())
}
