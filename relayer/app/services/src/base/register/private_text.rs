//! Private texts, which the chain knows only by reference.

use folkmoot_protocol::reference::Reference;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::base::secret::random_token;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextKind {
    /// A member's name, which they can erase.
    Name,
    /// The reason for a vote, which the voter can erase.
    Reason,
    /// A title or a description, which is part of the group's record.
    Text,
    /// JSON, such as a list of invitees or a request for payment.
    Record,
    /// A receipt, in base64. The file store keeps its bytes.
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

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Reason => "reason",
            Self::Text => "text",
            Self::Record => "record",
            Self::File => "file",
        }
    }

    /// An unknown kind counts as a record, which is never shown as text.
    pub fn parse(name: &str) -> Self {
        let mut all = Self::ALL.into_iter();
        all.find(|kind| kind.as_str() == name)
            .unwrap_or(Self::Record)
    }
}

/// A text that is about to be stored.
pub struct PrivateText {
    pub(super) kind: TextKind,
    /// Without the salt, a short text such as a name could be found from its hash by guessing.
    pub(super) salt: String,
    pub(super) body: String,
    /// The member who may erase it, or 0.
    pub(super) seat: u32,
    /// Whether it may be deleted if the model never shows a reference to it.
    pub(super) expires: bool,
}

impl PrivateText {
    pub fn new(kind: TextKind, body: String) -> Self {
        Self {
            kind,
            salt: random_token(),
            body,
            seat: 0,
            expires: true,
        }
    }

    /// For a text from another site, which chose its salt.
    pub(crate) const fn received(kind: TextKind, salt: String, body: String) -> Self {
        Self {
            kind,
            salt,
            body,
            seat: 0,
            expires: false,
        }
    }

    pub fn record(value: &impl Serialize) -> Self {
        Self::new(TextKind::Record, serde_json::json!(value).to_string())
    }

    /// Derives the salt from a secret, so that a form that is sent twice gives the same reference.
    pub(crate) fn salted_by(self, secret: &str) -> Self {
        let hash = Sha256::new().chain_update(secret).chain_update(&self.body);
        let salt = hex::encode(&hash.finalize()[..16]);
        Self { salt, ..self }
    }

    /// Replaces the first digits of the salt. The reference covers them, so the mark can't be lost or forged.
    pub(crate) fn marked(mut self, prefix: &str) -> Self {
        self.salt.replace_range(..prefix.len(), prefix);
        self
    }

    pub fn of_seat(self, seat: u32) -> Self {
        Self { seat, ..self }
    }

    /// For a text whose reference the model can miss, such as the reason of a ballot that is then replaced. It expires
    /// only if a signing request on this site sets a time.
    pub(crate) fn without_expiry(self) -> Self {
        Self {
            expires: false,
            ..self
        }
    }

    /// Whether one stored text can stand for both. Namesakes can't share a name, because each may erase their own.
    pub(crate) fn is_interchangeable_with(&self, other: &Self) -> bool {
        self.kind != TextKind::Name && self.kind == other.kind && self.body == other.body
    }

    pub fn reference(&self) -> Reference {
        Reference::of(&self.salt, &self.body)
    }
}
