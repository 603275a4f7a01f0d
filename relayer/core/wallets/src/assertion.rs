//! Lets a plain P-256 key, such as a printed recovery code, sign as a passkey would.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use p256::ecdsa::Signature;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// The flags "user present" and "user verified", and a counter of zero.
const FLAGS_AND_COUNTER: [u8; 5] = [0x05, 0, 0, 0, 0];

/// An unsigned `WebAuthn` assertion.
#[derive(Debug)]
pub struct Assertion {
    authenticator_data: Vec<u8>,
    client_data: String,
}

impl Assertion {
    /// Creates the assertion with which a passkey at `origin` would sign a text.
    pub fn new(origin: &str, text: &str) -> Self {
        let challenge = BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(text));
        Self {
            authenticator_data: [&Sha256::digest(origin)[..], &FLAGS_AND_COUNTER].concat(),
            client_data: format!(
                r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":{}}}"#,
                json!(origin)
            ),
        }
    }

    /// Returns the bytes for the key to sign.
    pub fn message(&self) -> Vec<u8> {
        [
            &self.authenticator_data[..],
            &Sha256::digest(&self.client_data),
        ]
        .concat()
    }

    /// Returns the signed assertion, in the form of a passkey's response.
    pub fn answer(&self, signature: &Signature) -> Value {
        json!({
            "authenticatorData": hex::encode(&self.authenticator_data),
            "clientDataJSON": hex::encode(&self.client_data),
            "signature": hex::encode(signature.to_der()),
        })
    }
}
