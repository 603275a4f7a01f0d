//! Chain accounts, with keys derived from their owners' names.

use folkmoot_chain::{LocalSigner, Signer};
use k256::ecdsa::SigningKey;
use secrecy::SecretString;
use sha2::{Digest, Sha256};

use super::setting::Setting;
use crate::error::{HostError, broken};

/// A chain account and its key.
#[derive(Debug, Clone)]
pub struct Account {
    /// The owner's name.
    pub name: String,
    /// The bech32 address.
    pub address: String,
    signer: LocalSigner,
}

impl Account {
    /// Derives an account from a name, so that a story has the same addresses on every run.
    pub fn named(name: &str, setting: &Setting) -> Result<Self, HostError> {
        let key = derive_key(name, &setting.edition)?;
        Self::of(name, LocalSigner::from_key(key), &setting.prefix)
    }

    /// Creates an account from an existing key.
    pub fn of(name: &str, signer: LocalSigner, prefix: &str) -> Result<Self, HostError> {
        let address = signer.address(prefix).map_err(broken)?;
        Ok(Self {
            name: name.to_owned(),
            address,
            signer,
        })
    }

    /// Returns the key that signs this account's transactions.
    pub fn signer(&self) -> &LocalSigner {
        &self.signer
    }

    /// Returns the key derived from a name, in the hex form that a keystore imports.
    pub fn secret(name: &str, edition: &str) -> Result<SecretString, HostError> {
        let key = derive_key(name, edition)?;
        Ok(SecretString::from(hex::encode(key.to_bytes())))
    }
}

/// Derives a key from a name. This is only safe for stories: anyone who knows the name and edition has the key.
pub(crate) fn derive_key(name: &str, edition: &str) -> Result<SigningKey, HostError> {
    let seed = Sha256::digest(format!("folkmoot story {edition}, key of {name}"));
    SigningKey::from_slice(&seed)
        .map_err(|error| HostError::Broken(format!("could not create a key for {name}: {error}")))
}
