//! The message that a wallet signs for a ballot or an order.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use folkmoot_protocol::intake::Message;
use serde_json::Value;
use sha2::{Digest, Sha256};

/// A ballot or an order in one signed format.
pub(super) struct Signable {
    pub digest: [u8; 32],
    pub text: String,
    pub typed_data: Value,
}

impl From<Signable> for Message {
    fn from(signable: Signable) -> Self {
        Self {
            typed_data: signable.typed_data,
            challenge: URL_SAFE_NO_PAD.encode(Sha256::digest(&signable.text)),
            text: signable.text,
            digest: hex::encode(signable.digest),
        }
    }
}
