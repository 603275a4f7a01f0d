//! The key with which each person uses the web app.
//!
//! The members of the shared set-ups have passkeys, as on a default site. Everybody else has an Ethereum wallet, which
//! [`signer`](crate::builders::signer) seats and `World::cast` signs with.

use std::collections::BTreeMap;
use std::sync::Mutex;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::wallet_formats::eip191_digest;
use p256::ecdsa::signature::hazmat::PrehashSigner;
use p256::ecdsa::{Signature, SigningKey};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::builders::ethereum;

const PASSKEY_USERS: [&str; 12] = [
    "Ada", "Bo", "Cy", "Hana", "Hugo", "Hedy", "Sam", "Sue", "Sol", "Ria", "Rob", "Roy",
];

/// Returns the public key of a person's passkey, or the address of their wallet.
pub fn key_of(name: &str) -> String {
    wallet_of(name).key().to_owned()
}

pub fn wallet_of(name: &str) -> Wallet {
    if PASSKEY_USERS.contains(&name) {
        Passkey::of(name).wallet()
    } else {
        Wallet::Ethereum(ethereum(name).address())
    }
}

/// Signs a text with [`key_of`], on a page of the site at `origin`. The result has the form that the REST API takes.
pub fn sign_text(name: &str, text: &str, origin: &str) -> Value {
    if PASSKEY_USERS.contains(&name) {
        return Passkey::of(name).assertion(text, origin);
    }
    let signature = ethereum(name).sign_digest(&eip191_digest(text));
    json!(hex::encode(signature.unwrap()))
}

/// An authenticator whose key is derived from a name.
pub struct Passkey(SigningKey);

impl Passkey {
    pub fn of(name: &str) -> Self {
        // Deriving the public key costs as much as a signature, and tests ask for the same few keys many times.
        static KEYS: Mutex<BTreeMap<String, SigningKey>> = Mutex::new(BTreeMap::new());
        let mut keys = KEYS.lock().unwrap();
        let key = keys
            .entry(name.to_owned())
            .or_insert_with(|| SigningKey::from_slice(&Sha256::digest(name)).unwrap());
        Self(key.clone())
    }

    pub fn key(&self) -> String {
        hex::encode(self.0.verifying_key().to_encoded_point(true))
    }

    pub fn wallet(&self) -> Wallet {
        Wallet::Passkey(self.key())
    }

    /// Returns [`Self::assertion`] as the value of a form's field.
    pub fn sign(&self, text: &str, origin: &str) -> String {
        self.assertion(text, origin).to_string()
    }

    /// Returns the `WebAuthn` response for a text.
    pub fn assertion(&self, text: &str, origin: &str) -> Value {
        let challenge = BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(text));
        let client_data =
            format!(r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"{origin}"}}"#);
        let authenticator = [&Sha256::digest("localhost")[..], &[5, 0, 0, 0, 1]].concat();
        let signed = [&authenticator[..], &Sha256::digest(&client_data)].concat();
        let signature: Signature = self.0.sign_prehash(&Sha256::digest(signed)).unwrap();
        json!({
            "authenticatorData": hex::encode(authenticator),
            "clientDataJSON": hex::encode(client_data),
            "signature": hex::encode(signature.to_der()),
        })
    }
}
