//! Support for `assets/private-key.js`, which signs with the key of an invitation or a recovery code.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use p256::ecdsa::VerifyingKey;
use serde_json::{Value, json};

/// Returns the coordinates of a P-256 public key as a JSON Web Key has them. Browsers need them to import its private key.
pub(crate) fn public_point(compressed: &[u8]) -> Option<Value> {
    let point = VerifyingKey::from_sec1_bytes(compressed)
        .ok()?
        .to_encoded_point(false);
    let [x, y] = [point.x()?, point.y()?].map(|number| BASE64_URL_SAFE_NO_PAD.encode(number));
    Some(json!({ "x": x, "y": y }))
}
