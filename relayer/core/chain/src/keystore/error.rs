//! Keystore errors. None of them reveals any part of a secret.

use std::io;
use std::path::PathBuf;
use std::str::FromStr;

use thiserror::Error;

use super::name::MAX_LENGTH;
use super::{KeyKind, KeyName};
use crate::SignerError;

/// A failed keystore operation.
#[derive(Debug, Error)]
pub enum KeystoreError {
    /// The text isn't a valid key name.
    #[error(
        "key name {0} is not 1 to 64 bytes of letters, digits, - or _, starting with a letter or digit"
    )]
    Name(String),
    /// Another key's name differs only in case.
    #[error(
        "key name {name} differs from that of key {other} only in case, and on some disks both would be one file: choose another"
    )]
    Alike {
        /// The requested name.
        name: KeyName,
        /// The name of the existing key.
        other: KeyName,
    },
    /// A key file already exists at this path.
    #[error("there is a key at {0} already; a key is never overwritten")]
    Taken(PathBuf),
    /// No key has this name.
    #[error("there is no key {name} in {folder}")]
    Unknown {
        /// The requested name.
        name: KeyName,
        /// The keystore's folder.
        folder: PathBuf,
    },
    /// The key is of the wrong kind.
    #[error("key {name} is a key for {found}, not for {expected}")]
    Kind {
        /// The key's name.
        name: KeyName,
        /// The kind that the caller needs.
        expected: KeyKind,
        /// The key's actual kind.
        found: KeyKind,
    },
    /// The key has no mnemonic from which to derive further accounts.
    #[error(
        "key {name} has no mnemonic, and so no account {number}: it was imported as a private key"
    )]
    NoAccounts {
        /// The key's name.
        name: KeyName,
        /// The requested account number.
        number: u32,
    },
    /// The passphrase doesn't decrypt this file.
    #[error("the passphrase does not open {0}")]
    Passphrase(PathBuf),
    /// The passphrase is empty or unreadable.
    #[error("no passphrase: {0}")]
    NoPassphrase(String),
    /// A key file is missing, corrupt or inconsistent.
    #[error("{path} is damaged: {reason}")]
    Damaged {
        /// The affected file.
        path: PathBuf,
        /// A description of the damage.
        reason: String,
    },
    /// A secret can't be generated or encrypted.
    #[error("the key can't be encrypted: {0}")]
    Seal(String),
    /// The mnemonic, derivation path or hexadecimal key is invalid.
    #[error(transparent)]
    Secret(#[from] SignerError),
    /// A file operation failed.
    #[error("{path}: {source}")]
    Io {
        /// The affected file or folder.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
}

// These conversions live here because `KeystoreError` contains key names, so `name.rs` can't depend on it.
impl FromStr for KeyName {
    type Err = KeystoreError;

    fn from_str(text: &str) -> Result<Self, KeystoreError> {
        Self::new(text)
            .ok_or_else(|| KeystoreError::Name(text.chars().take(MAX_LENGTH + 16).collect()))
    }
}

impl TryFrom<String> for KeyName {
    type Error = KeystoreError;

    fn try_from(text: String) -> Result<Self, KeystoreError> {
        text.parse()
    }
}
