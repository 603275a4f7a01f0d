//! Votes with a printed voting card, whose key is derived as docs/integrating/formats.md describes.

use p256::Scalar;
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use p256::elliptic_curve::PrimeField;
use reqwest::Method;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::site::hosted::{Hosted, fetch};

const SECRET_LENGTH: usize = 26;
/// The flags "user present" and "user verified", and a counter of zero.
const FLAGS_AND_COUNTER: [u8; 5] = [5, 0, 0, 0, 0];

fn key_of(code: &str) -> SigningKey {
    let secret = &code.replace(' ', "")[..SECRET_LENGTH];
    let seed = Sha256::digest(format!("Folkmoot voting card key\n{secret}"));
    // The seed of a recorded card is below the curve's order, so it needs no reduction.
    let scalar = Scalar::from_repr(seed).unwrap() + Scalar::ONE;
    SigningKey::from_bytes(&scalar.to_repr()).unwrap()
}

fn sign(key: &SigningKey, challenge: &Value, origin: &str) -> Value {
    let authenticator = [&Sha256::digest("localhost")[..], &FLAGS_AND_COUNTER].concat();
    let client =
        format!(r#"{{"type":"webauthn.get","challenge":{challenge},"origin":"{origin}"}}"#);
    let signature: Signature =
        key.sign(&[&authenticator[..], &Sha256::digest(&client)[..]].concat());
    json!({
        "authenticatorData": hex::encode(authenticator),
        "clientDataJSON": hex::encode(client),
        "signature": hex::encode(signature.to_der()),
    })
}

pub fn vote_yes(site: &Hosted, code: &str, group: &str, proposal: u64) {
    let post = |route: &str, body: &Value| -> Value {
        let path = format!(
            "/api/v1/groups/{}/proposals/{proposal}/{route}",
            site.group(group)
        );
        let answer = fetch(site.request(Method::POST, &path).json(body));
        serde_json::from_str(&answer.unwrap()).unwrap()
    };
    let key = key_of(code);
    let wallet = hex::encode(key.verifying_key().to_encoded_point(true));
    let mut ballot = json!({ "wallet": wallet, "choice": "yes" });
    let form = post("ballot-form", &ballot);
    ballot["revision"] = form["revision"].clone();
    ballot["expires"] = form["expires"].clone();
    ballot["signature"] = sign(&key, &form["challenge"], &site.addresses().url);
    post("ballots", &ballot);
}
