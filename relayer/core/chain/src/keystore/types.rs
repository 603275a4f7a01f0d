//! The kinds, metadata and sources of keys.

use std::fmt;

use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::KeyName;

/// The kind of account that a key controls.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyKind {
    /// A Cosmos account, which signs transactions.
    Cosmos,
    /// An Ethereum wallet, which signs ballots.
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

/// A key's public metadata, stored unencrypted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyInfo {
    /// The name, which is also the stem of the key's files.
    pub name: KeyName,
    /// The kind of account that the key controls.
    pub kind: KeyKind,
    /// The compressed public key, in hexadecimal.
    pub public_key: String,
}

/// The secret material from which a key is imported.
#[derive(Debug, Clone)]
pub enum KeySource {
    /// A mnemonic, with the standard derivation path for the key's kind.
    Mnemonic(SecretString),
    /// A mnemonic and a custom derivation path.
    MnemonicAt(SecretString, String),
    /// A private key as 64 hexadecimal digits.
    Hex(SecretString),
}
