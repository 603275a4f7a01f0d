//! The references that a private group puts on the chain in place of names and texts.

use std::fmt;

use bech32::{Bech32, Hrp};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

const PREFIX: &str = "private:";

/// The SHA-256 hash of a salt followed by a text. It is written as `private:` and 64 hex digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Reference(pub [u8; 32]);

impl Reference {
    /// Hashes a text. The salt must be secret, or a short text can be guessed.
    pub fn of(salt: &str, text: &str) -> Self {
        let hash = Sha256::new().chain_update(salt).chain_update(text);
        Self(hash.finalize().into())
    }

    /// Returns `None` for an ordinary text.
    pub fn parse(text: &str) -> Option<Self> {
        Self::from_hex(text.strip_prefix(PREFIX)?)
    }

    /// Returns `None` unless there are exactly 64 hex digits.
    pub fn from_hex(digits: &str) -> Option<Self> {
        hex::FromHex::from_hex(digits).ok().map(Self)
    }

    /// Returns `None` unless there are exactly 32 bytes.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self)
    }

    /// Reads the form that [`Self::address`] writes.
    pub fn from_address(address: &str) -> Option<Self> {
        Self::from_bytes(&bech32::decode(address).ok()?.1)
    }

    /// Writes the hash without its prefix.
    pub fn hex(self) -> String {
        hex::encode(self.0)
    }

    /// Writes the hash as an address, for the payee of a payment from the books. Nobody has a key for it.
    pub fn address(self, prefix: &str) -> Option<String> {
        bech32::encode::<Bech32>(Hrp::parse(prefix).ok()?, &self.0).ok()
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{PREFIX}{}", self.hex())
    }
}

impl From<Reference> for String {
    fn from(reference: Reference) -> Self {
        reference.to_string()
    }
}

impl TryFrom<String> for Reference {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::parse(&text).ok_or("not a reference")
    }
}
