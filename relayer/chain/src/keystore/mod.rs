//! Keys in a folder, each encrypted with the keystore's passphrase.
//!
//! A key `cell` is two files: `cell.age` holds the secret, in the age format with a scrypt recipient, so that
//! `age --decrypt cell.age` reads it without this program; `cell.json` says in clear what anybody may know: name, kind,
//! public key. The secret file is the key: if `cell.json` is lost, loading the key writes it again.
//!
//! Files are written beside their place and put there in one step, readable by their owner alone. A key is never
//! overwritten.

mod accounts;
mod error;
mod ethereum;
mod files;
mod name;
mod passphrase;
mod secret;
#[cfg(test)]
mod tests;

use std::fmt;
use std::path::{Path, PathBuf};

use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use crate::{LocalSigner, folded};
pub use error::KeystoreError;
pub use ethereum::{ETHEREUM_PATH, EthereumSigner};
pub use name::KeyName;
pub use passphrase::{PASSPHRASE_VARIABLE, passphrase_of_environment, passphrase_of_file};
use secret::Secret;

/// What scrypt costs by default, as the binary logarithm: 64 MiB and a fraction of a second. A keystore is opened at
/// every start, with one key a group.
pub const WORK_FACTOR: u8 = 16;
/// What a file may ask of whoever opens it: 4 GiB; more is an attack.
const MAX_WORK_FACTOR: u8 = 22;

/// What a key signs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyKind {
    /// Transactions of a Cosmos account.
    Cosmos,
    /// Ballots of an Ethereum wallet.
    Ethereum,
}

impl fmt::Display for KeyKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Cosmos => "cosmos",
            Self::Ethereum => "ethereum",
        })
    }
}

/// What anybody may know of a key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyInfo {
    /// Its name.
    pub name: KeyName,
    /// What it signs.
    pub kind: KeyKind,
    /// The public key, compressed, in hexadecimal.
    pub public_key: String,
}

/// What a key is imported from.
#[derive(Debug, Clone)]
pub enum KeySource {
    /// A mnemonic, at the usual path of the key's kind.
    Mnemonic(SecretString),
    /// A mnemonic at another path.
    MnemonicAt(SecretString, String),
    /// 64 hexadecimal digits.
    Hex(SecretString),
}

/// A folder of encrypted keys.
#[derive(Debug, Clone)]
pub struct Keystore {
    folder: PathBuf,
    passphrase: SecretString,
    work_factor: u8,
}

impl Keystore {
    /// The keystore in a folder, which is made when the first key is put there. An empty passphrase is refused.
    pub fn open(folder: &Path, passphrase: SecretString) -> Result<Self, KeystoreError> {
        passphrase::check(&passphrase)?;
        Ok(Self {
            folder: folder.to_owned(),
            passphrase,
            work_factor: WORK_FACTOR,
        })
    }

    /// The same with another scrypt cost for new keys, from 1 to 22: a low one is for tests.
    #[must_use]
    pub fn with_work_factor(mut self, work_factor: u8) -> Self {
        self.work_factor = work_factor.clamp(1, MAX_WORK_FACTOR);
        self
    }

    /// Makes a key and gives its mnemonic, which is to be shown once and written on paper.
    pub fn create(
        &self,
        name: &KeyName,
        kind: KeyKind,
    ) -> Result<(KeyInfo, SecretString), KeystoreError> {
        let mnemonic = secret::new_mnemonic()?;
        let info = self.import(name, kind, KeySource::Mnemonic(mnemonic.clone()))?;
        Ok((info, mnemonic))
    }

    /// Puts a key in that was made elsewhere.
    pub fn import(
        &self,
        name: &KeyName,
        kind: KeyKind,
        source: KeySource,
    ) -> Result<KeyInfo, KeystoreError> {
        self.check_unlike(name, name)?;
        let secret = Secret::new(kind, source);
        let info = secret.info(name)?;
        let sealed = secret.seal(&passphrase::normalised(&self.passphrase), self.work_factor)?;
        files::create_folder(&self.folder)?;
        files::create(&self.secret_path(name), &sealed)?;
        files::replace(&self.info_path(name), &info_json(&info)?)?;
        Ok(info)
    }

    /// Gives a key another name, which must be free. Broken off half-way, it has both.
    pub fn rename(&self, name: &KeyName, to: &KeyName) -> Result<KeyInfo, KeystoreError> {
        self.check_unlike(to, name)?;
        let info = self.unseal(name)?.info(to)?;
        let sealed = files::read(&self.secret_path(name))?.ok_or_else(|| self.unknown(name))?;
        files::create(&self.secret_path(to), &sealed)?;
        files::replace(&self.info_path(to), &info_json(&info)?)?;
        self.remove(name)?;
        Ok(info)
    }

    /// Removes a key for good, if the passphrase opens it. Gives what it was.
    pub fn remove(&self, name: &KeyName) -> Result<KeyInfo, KeystoreError> {
        let info = self.unseal(name)?.info(name)?;
        files::remove(&self.secret_path(name))?;
        files::remove(&self.info_path(name))?;
        Ok(info)
    }

    /// All keys, by name. Needs no passphrase to be right.
    pub fn list(&self) -> Result<Vec<KeyInfo>, KeystoreError> {
        let names = files::names(&self.folder)?;
        names.iter().map(|name| self.info(name)).collect()
    }

    /// What anybody may know of a key.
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

    /// The secret, for paper or another program: the mnemonic, or the hexadecimal digits of a key imported so.
    pub fn export(&self, name: &KeyName) -> Result<SecretString, KeystoreError> {
        Ok(self.unseal(name)?.text())
    }

    /// A Cosmos key, ready to sign.
    pub fn load(&self, name: &KeyName) -> Result<LocalSigner, KeystoreError> {
        let secret = self.unseal(name)?;
        secret.expect(name, KeyKind::Cosmos)?;
        Ok(LocalSigner::from_key(secret.key()?))
    }

    /// An Ethereum key, ready to sign.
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

    /// A keystore may be copied to a disk that knows no case. The key `own` is not in the way, and one of the very same name
    /// is found as its file is written.
    fn check_unlike(&self, name: &KeyName, own: &KeyName) -> Result<(), KeystoreError> {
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

    /// A folder that was copied from another disk may have its names decomposed.
    fn path(&self, name: &KeyName, ending: &str) -> PathBuf {
        let [composed, decomposed] = [name.to_string(), name.decomposed()]
            .map(|stem| self.folder.join(format!("{stem}.{ending}")));
        match !composed.exists() && decomposed.exists() {
            true => decomposed,
            false => composed,
        }
    }
}

fn info_json(info: &KeyInfo) -> Result<Vec<u8>, KeystoreError> {
    let mut json =
        serde_json::to_vec_pretty(info).map_err(|error| KeystoreError::Seal(error.to_string()))?;
    json.push(b'\n');
    Ok(json)
}
