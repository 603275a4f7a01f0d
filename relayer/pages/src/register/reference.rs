//! Private texts, and the references that stand for them on the chain.

use std::fmt;

use bech32::{Bech32, Hrp};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::token::random_token;

const PREFIX: &str = "private:";

/// The SHA-256 hash of a salt followed by a text. It is written as `private:` and 64 hex digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub(crate) struct Reference(pub(crate) [u8; 32]);

impl Reference {
    pub(crate) fn of(salt: &str, text: &str) -> Self {
        let hash = Sha256::new().chain_update(salt).chain_update(text);
        Self(hash.finalize().into())
    }

    /// Returns `None` for an ordinary text.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        Self::from_hex(text.strip_prefix(PREFIX)?)
    }

    pub(crate) fn from_hex(digits: &str) -> Option<Self> {
        hex::FromHex::from_hex(digits).ok().map(Self)
    }

    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self)
    }

    /// Reads the form that [`Self::address`] writes.
    pub(crate) fn from_address(address: &str) -> Option<Self> {
        Self::from_bytes(&bech32::decode(address).ok()?.1)
    }

    pub(crate) fn hex(self) -> String {
        hex::encode(self.0)
    }

    /// Writes the hash as an address, for the payee of a payment from the books. Nobody has a key for it.
    pub(crate) fn address(self, prefix: &str) -> Option<String> {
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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextKind {
    /// A member's name, which they can erase.
    Name,
    /// The reason for a vote, which the voter can erase.
    Reason,
    /// A title or a description, which is part of the group's record.
    Text,
    /// JSON, such as a list of invitees or a request for payment.
    Record,
    /// A receipt, in base64.
    File,
}

impl TextKind {
    const ALL: [Self; 5] = [
        Self::Name,
        Self::Reason,
        Self::Text,
        Self::Record,
        Self::File,
    ];

    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Reason => "reason",
            Self::Text => "text",
            Self::Record => "record",
            Self::File => "file",
        }
    }

    /// An unknown kind counts as a record, which is never shown as text.
    pub(crate) fn parse(name: &str) -> Self {
        let mut all = Self::ALL.into_iter();
        all.find(|kind| kind.as_str() == name)
            .unwrap_or(Self::Record)
    }
}

/// A text that is about to be stored.
pub(crate) struct PrivateText {
    pub(super) kind: TextKind,
    /// Without the salt, a short text such as a name could be found from its hash by guessing.
    pub(super) salt: String,
    pub(super) body: String,
    /// The member who may erase it, or 0.
    pub(super) seat: u32,
}

impl PrivateText {
    pub(crate) fn new(kind: TextKind, body: String) -> Self {
        Self {
            kind,
            salt: random_token(),
            body,
            seat: 0,
        }
    }

    pub(crate) fn record(value: &impl Serialize) -> Self {
        Self::new(TextKind::Record, serde_json::json!(value).to_string())
    }

    /// Derives the salt from a secret, so that a form that is sent twice gives the same reference.
    pub(crate) fn salted_by(self, secret: &str) -> Self {
        let hash = Sha256::new().chain_update(secret).chain_update(&self.body);
        let salt = hex::encode(&hash.finalize()[..16]);
        Self { salt, ..self }
    }

    pub(crate) fn of_seat(self, seat: u32) -> Self {
        Self { seat, ..self }
    }

    pub(crate) fn reference(&self) -> Reference {
        Reference::of(&self.salt, &self.body)
    }
}
