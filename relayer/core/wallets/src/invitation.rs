//! The key of an invitation, and the link that contains it.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_rules::Seconds;
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use sha2::{Digest, Sha256};

/// The secret with which one person can join a group. Store only its public key.
#[derive(Debug)]
pub struct InvitationKey(SigningKey);

impl InvitationKey {
    /// How long a link works, unless its batch ends sooner.
    pub const LIFETIME: Seconds = Seconds::days(14);

    /// Derives the key for a place in a batch. Use a new random seed each time that links are issued.
    pub fn derive(seed: &[u8; 32], place: u32) -> Self {
        let mut secret = Sha256::new()
            .chain_update(seed)
            .chain_update(place.to_be_bytes())
            .finalize();
        // One hash in four billion is out of the curve's range.
        loop {
            match SigningKey::from_bytes(&secret) {
                Ok(key) => return Self(key),
                Err(_) => secret = Sha256::digest(secret),
            }
        }
    }

    /// Splits a link into the address of its page and its key. Returns `None` if the secret is missing or cut short.
    pub fn from_link(link: &str) -> Option<(&str, Self)> {
        let (page, secret) = link.trim().split_once('#')?;
        let secret: [u8; 32] = BASE64_URL_SAFE_NO_PAD
            .decode(secret)
            .ok()?
            .try_into()
            .ok()?;
        Some((page, Self(SigningKey::from_slice(&secret).ok()?)))
    }

    /// Puts the secret in the link's fragment, which browsers don't send to the server.
    pub fn link(&self, origin: &str, token: &str) -> String {
        let secret = BASE64_URL_SAFE_NO_PAD.encode(self.0.to_bytes());
        format!("{origin}/join/{token}#{secret}")
    }

    /// Returns the compressed secp256r1 point.
    pub fn public_key(&self) -> Vec<u8> {
        let point = self.0.verifying_key().to_encoded_point(true);
        point.as_bytes().into()
    }

    /// Signs a [claim's text](folkmoot_api::invitation::claim_text), and returns r and s.
    pub fn sign(&self, text: &str) -> Vec<u8> {
        let signature: Signature = self.0.sign(text.as_bytes());
        signature.to_vec()
    }
}
