//! A folder of keys, each encrypted with the keystore's passphrase.
//!
//! A key named `cell` has two files. `cell.age` holds the secret in the age format with a scrypt recipient, so `age
//! --decrypt cell.age` can read it without Folkmoot. `cell.json` holds the name, kind and public key in plain text. If
//! `cell.json` is lost, loading the key recreates it.
//!
//! Files are written atomically, and only their owner can read them. A key is never overwritten.

mod accounts;
mod error;
mod ethereum;
mod files;
mod name;
mod passphrase;
mod secret;
mod types;

use std::path::{Path, PathBuf};

use secrecy::SecretString;

use crate::{LocalSigner, folded};
pub use error::KeystoreError;
pub(crate) use ethereum::ETHEREUM_PATH;
pub use ethereum::EthereumSigner;
pub use name::KeyName;
pub use passphrase::{PASSPHRASE_VARIABLE, passphrase_of_environment, passphrase_of_file};
use secret::{MAX_WORK_FACTOR, Secret};
pub use types::{KeyInfo, KeyKind, KeySource};

/// The default scrypt cost, as a base-2 logarithm. It takes 64 MiB and a fraction of a second, because every start
/// decrypts one key per group.
pub const WORK_FACTOR: u8 = 16;
/// A folder of encrypted keys.
#[derive(Debug, Clone)]
pub struct Keystore {
    folder: PathBuf,
    passphrase: SecretString,
    work_factor: u8,
}

impl Keystore {
    /// Opens the keystore in `folder`, which is created when the first key is added. Fails if the passphrase is empty.
    pub fn open(folder: &Path, passphrase: SecretString) -> Result<Self, KeystoreError> {
        passphrase::check(&passphrase)?;
        Ok(Self {
            folder: folder.to_owned(),
            passphrase,
            work_factor: WORK_FACTOR,
        })
    }

    /// Sets the scrypt cost for new keys, clamped to between 1 and 22. Low values are for tests.
    #[must_use]
    pub fn with_work_factor(mut self, work_factor: u8) -> Self {
        self.work_factor = work_factor.clamp(1, MAX_WORK_FACTOR);
        self
    }

    /// Generates a key and returns its mnemonic. Show the mnemonic once, so that the user can write it down.
    pub fn create(
        &self,
        name: &KeyName,
        kind: KeyKind,
    ) -> Result<(KeyInfo, SecretString), KeystoreError> {
        let mnemonic = secret::new_mnemonic()?;
        let info = self.import(name, kind, KeySource::Mnemonic(mnemonic.clone()))?;
        Ok((info, mnemonic))
    }

    /// Encrypts and stores an existing key. Fails if the name is taken.
    pub fn import(
        &self,
        name: &KeyName,
        kind: KeyKind,
        source: KeySource,
    ) -> Result<KeyInfo, KeystoreError> {
        self.check_case_conflict(name, name)?;
        let secret = Secret::new(kind, source);
        let info = secret.info(name)?;
        let sealed = secret.seal(&passphrase::normalised(&self.passphrase), self.work_factor)?;
        files::create_folder(&self.folder)?;
        files::create(&self.secret_path(name), &sealed)?;
        files::replace(&self.info_path(name), &info_json(&info)?)?;
        Ok(info)
    }

    /// Renames a key. Fails if the new name is taken. If it is interrupted, the key may exist under both names.
    pub fn rename(&self, name: &KeyName, to: &KeyName) -> Result<KeyInfo, KeystoreError> {
        self.check_case_conflict(to, name)?;
        let info = self.unseal(name)?.info(to)?;
        let sealed = files::read(&self.secret_path(name))?.ok_or_else(|| self.unknown(name))?;
        files::create(&self.secret_path(to), &sealed)?;
        files::replace(&self.info_path(to), &info_json(&info)?)?;
        self.remove(name)?;
        Ok(info)
    }

    /// Permanently deletes a key and returns its metadata. Fails unless the passphrase decrypts the key.
    pub fn remove(&self, name: &KeyName) -> Result<KeyInfo, KeystoreError> {
        let info = self.unseal(name)?.info(name)?;
        files::remove(&self.secret_path(name))?;
        files::remove(&self.info_path(name))?;
        Ok(info)
    }

    /// Lists all keys, sorted by name. The passphrase doesn't have to be correct.
    pub fn list(&self) -> Result<Vec<KeyInfo>, KeystoreError> {
        let names = files::names(&self.folder)?;
        names.iter().map(|name| self.info(name)).collect()
    }

    /// Reads a key's public metadata without decrypting the key.
    pub fn info(&self, name: &KeyName) -> Result<KeyInfo, KeystoreError> {
        let path = self.info_path(name);
        let Some(bytes) = files::read(&path)? else {
            if files::read(&self.secret_path(name))?.is_none() {
                return Err(self.unknown(name));
            }
            let reason = "it is missing; load the key once to write it again".to_owned();
            return Err(KeystoreError::Damaged { path, reason });
        };
        serde_json::from_slice(&bytes).map_err(|error| KeystoreError::Damaged {
            path,
            reason: error.to_string(),
        })
    }

    /// Returns the mnemonic, or the hexadecimal private key if the key was imported that way.
    pub fn export(&self, name: &KeyName) -> Result<SecretString, KeystoreError> {
        Ok(self.unseal(name)?.text())
    }

    /// Decrypts a Cosmos key and returns its signer.
    pub fn load(&self, name: &KeyName) -> Result<LocalSigner, KeystoreError> {
        let secret = self.unseal(name)?;
        secret.expect(name, KeyKind::Cosmos)?;
        Ok(LocalSigner::from_key(secret.key()?))
    }

    /// Decrypts an Ethereum key and returns its signer.
    pub fn load_ethereum(&self, name: &KeyName) -> Result<EthereumSigner, KeystoreError> {
        let secret = self.unseal(name)?;
        secret.expect(name, KeyKind::Ethereum)?;
        Ok(EthereumSigner::from_key(secret.key()?))
    }

    fn unseal(&self, name: &KeyName) -> Result<Secret, KeystoreError> {
        let path = self.secret_path(name);
        let sealed = files::read(&path)?.ok_or_else(|| self.unknown(name))?;
        let unseal = |spelling: &SecretString| Secret::unseal(&path, &sealed, spelling);
        let secret = unseal(&passphrase::normalised(&self.passphrase)).or_else(|error| {
            passphrase::other_spellings(&self.passphrase)
                .iter()
                .find_map(|spelling| unseal(spelling).ok())
                .ok_or(error)
        })?;
        let info = secret.info(name)?;
        let info_path = self.info_path(name);
        match files::read(&info_path)? {
            None => files::replace(&info_path, &info_json(&info)?)?,
            Some(_) if self.info(name)? == info => {}
            Some(_) => {
                let reason = format!("it does not belong to the secret of key {name}");
                return Err(KeystoreError::Damaged {
                    path: info_path,
                    reason,
                });
            }
        }
        Ok(secret)
    }

    /// Rejects a name that differs from another key's only in case, because the keystore may be copied to a
    /// case-insensitive file system. The key `own` is ignored. An exact duplicate is detected later, when its file is
    /// created.
    fn check_case_conflict(&self, name: &KeyName, own: &KeyName) -> Result<(), KeystoreError> {
        let alike = files::names(&self.folder)?.into_iter().find(|other| {
            other != own && other != name && folded(other.as_str()) == folded(name.as_str())
        });
        alike.map_or(Ok(()), |other| {
            let name = name.clone();
            Err(KeystoreError::Alike { name, other })
        })
    }

    fn unknown(&self, name: &KeyName) -> KeystoreError {
        KeystoreError::Unknown {
            name: name.clone(),
            folder: self.folder.clone(),
        }
    }

    fn secret_path(&self, name: &KeyName) -> PathBuf {
        self.path(name, files::SECRET)
    }

    fn info_path(&self, name: &KeyName) -> PathBuf {
        self.path(name, "json")
    }

    /// Returns the path of a key's file. A folder copied from another file system may have its names in NFD.
    fn path(&self, name: &KeyName, ending: &str) -> PathBuf {
        let [composed, decomposed] = [name.to_string(), name.decomposed()]
            .map(|stem| self.folder.join(format!("{stem}.{ending}")));
        if !composed.exists() && decomposed.exists() {
            decomposed
        } else {
            composed
        }
    }
}

fn info_json(info: &KeyInfo) -> Result<Vec<u8>, KeystoreError> {
    let mut json =
        serde_json::to_vec_pretty(info).map_err(|error| KeystoreError::Seal(error.to_string()))?;
    json.push(b'\n');
    Ok(json)
}

#[cfg(test)]
mod tests;
