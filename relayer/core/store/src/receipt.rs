//! Receipt ids for submitted ballots and orders.

use std::fmt;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::StoreError;

/// Identifies a submission by its hash, so submitting the same ballot twice gives the same receipt.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ReceiptId(String);

impl ReceiptId {
    /// Computes the id from a ballot's digest and the wallet that signed it. The signature is left out because it has
    /// two valid encodings.
    pub fn of(ballot_digest: &[u8], wallet: &str) -> Self {
        let mut hash = Sha256::new();
        hash.update(b"folkmoot receipt");
        hash.update(Sha256::digest(ballot_digest));
        hash.update(wallet.as_bytes());
        Self(hex::encode(hash.finalize()))
    }

    /// Returns the id as 64 lower-case hexadecimal digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for ReceiptId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl TryFrom<String> for ReceiptId {
    type Error = StoreError;

    fn try_from(text: String) -> Result<Self, StoreError> {
        let digits = text
            .bytes()
            .all(|b| b.is_ascii_digit() || (b'a'..=b'f').contains(&b));
        if text.len() == 64 && digits {
            Ok(Self(text))
        } else {
            Err(StoreError::Value {
                what: "receipt",
                value: text.chars().take(80).collect(),
                expected: "64 lower-case hexadecimal digits",
            })
        }
    }
}

impl std::str::FromStr for ReceiptId {
    type Err = StoreError;

    fn from_str(text: &str) -> Result<Self, StoreError> {
        Self::try_from(text.to_owned())
    }
}

impl From<ReceiptId> for String {
    fn from(receipt: ReceiptId) -> Self {
        receipt.0
    }
}
