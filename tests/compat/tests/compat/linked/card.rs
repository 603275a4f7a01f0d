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
    let post = |path: &str, token: &str, body: &Value| -> Value {
        let request = site.request(Method::POST, path).bearer_auth(token);
        serde_json::from_str(&fetch(request.json(body)).unwrap()).unwrap()
    };
    let key = key_of(code);
    let wallet = hex::encode(key.verifying_key().to_encoded_point(true));
    let origin = &site.addresses().url;

    let form = post("/api/v1/sign-in-form", "", &json!({ "wallet": wallet }));
    let hash = cosmwasm_std::to_base64(Sha256::digest(form["text"].as_str().unwrap()));
    let challenge = hash.replace('+', "-").replace('/', "_").replace('=', "");
    let signature = sign(&key, &json!(challenge), origin);
    let signed = json!({ "challenge": form["challenge"], "signature": signature });
    let session = post("/api/v1/sign-in", "", &signed);
    let token = session["token"].as_str().unwrap();

    let path = format!("/api/v1/groups/{}/proposals/{proposal}", site.group(group));
    let mut ballot = json!({ "wallet": wallet, "choice": "yes" });
    let form = post(&format!("{path}/ballot-form"), token, &ballot);
    ballot["revision"] = form["revision"].clone();
    ballot["expires"] = form["expires"].clone();
    ballot["signature"] = sign(&key, &form["challenge"], origin);
    post(&format!("{path}/ballots"), token, &ballot);
}
