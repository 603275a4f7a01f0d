//! Checks secp256k1 signatures with libsecp256k1, which is several times faster than `k256`, and caches the checks of
//! secp256k1 and P-256 signatures.
//!
//! Signature checks limit how many votes a site can count. A signature is 64 bytes, `r` and then `s`, over a 32-byte hash.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use secp256k1::ecdsa::{RecoverableSignature, RecoveryId, Signature};
use secp256k1::{Message, PublicKey};

/// Enough for the ballots that wait for the next few blocks. A full cache is emptied.
const CACHED_KEYS: usize = 4_096;

type Signed = (Message, [u8; 64], u8);

/// A site recovers each ballot's key three times: on arrival, in a simulation and in a block.
static RECOVERED: Mutex<BTreeMap<Signed, PublicKey>> = Mutex::new(BTreeMap::new());

/// The recent verdicts on one curve, by hash, signature and key.
struct Verdicts(Mutex<BTreeMap<[Vec<u8>; 3], bool>>);

static SECP256K1_VERDICTS: Verdicts = Verdicts(Mutex::new(BTreeMap::new()));
static P256_VERDICTS: Verdicts = Verdicts(Mutex::new(BTreeMap::new()));

impl Verdicts {
    /// `verify` must return `None` for malformed input, which can have any length and so is never stored.
    fn check(&self, signed: [&[u8]; 3], verify: impl FnOnce() -> Option<bool>) -> Option<bool> {
        let cache = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let signed = signed.map(<[u8]>::to_vec);
        if let Some(is_valid) = cache().get(&signed) {
            return Some(*is_valid);
        }
        let is_valid = verify()?;
        let mut cache = cache();
        if cache.len() >= CACHED_KEYS {
            cache.clear();
        }
        cache.insert(signed, is_valid);
        Some(is_valid)
    }
}

/// Returns the signer's uncompressed key, like a contract's `secp256k1_recover_pubkey`. The parity is 0 or 1.
pub fn recover(hash: &[u8], signature: &[u8], parity: u8) -> Option<Vec<u8>> {
    let cache = || RECOVERED.lock().unwrap_or_else(PoisonError::into_inner);
    let signed = (message(hash)?, signature.try_into().ok()?, parity);
    if let Some(key) = cache().get(&signed) {
        return Some(key.serialize_uncompressed().to_vec());
    }
    let id = *[RecoveryId::Zero, RecoveryId::One].get(usize::from(parity))?;
    let signature = RecoverableSignature::from_compact(signature, id).ok()?;
    let key = signature.recover(signed.0).ok()?;
    let mut cache = cache();
    if cache.len() >= CACHED_KEYS {
        cache.clear();
    }
    cache.insert(signed, key);
    Some(key.serialize_uncompressed().to_vec())
}

/// Checks a signature like a contract's `secp256k1_verify`, which accepts both `s` and `-s`.
pub fn verify(hash: &[u8], signature: &[u8], key: &[u8]) -> bool {
    let verdict = SECP256K1_VERDICTS.check([hash, signature, key], || {
        let mut signature = Signature::from_compact(signature).ok()?;
        signature.normalize_s();
        verify_low_s(hash, &signature.serialize_compact(), key).then_some(true)
    });
    verdict == Some(true)
}

/// Checks a passkey's signature like a contract's `secp256r1_verify`. Returns `None` for malformed input.
pub fn verify_p256(hash: &[u8], signature: &[u8], key: &[u8]) -> Option<bool> {
    P256_VERDICTS.check([hash, signature, key], || {
        cosmwasm_crypto::secp256r1_verify(hash, signature, key).ok()
    })
}

/// Checks a transaction's signature. The Cosmos SDK accepts only the lower `s`, so that nobody can change a transaction's hash.
pub fn verify_low_s(hash: &[u8], signature: &[u8], key: &[u8]) -> bool {
    let signature = Signature::from_compact(signature);
    match (message(hash), signature, public_key(key)) {
        (Some(message), Ok(signature), Some(key)) => signature.verify(message, &key).is_ok(),
        _ => false,
    }
}

fn message(hash: &[u8]) -> Option<Message> {
    hash.try_into().ok().map(Message::from_digest)
}

fn public_key(key: &[u8]) -> Option<PublicKey> {
    // The library also reads hybrid keys, which start with 6 or 7. Chains don't.
    let is_standard = matches!(key.first(), Some(2..=4));
    PublicKey::from_slice(key).ok().filter(|_| is_standard)
}

#[cfg(test)]
mod tests {
    use cosmwasm_crypto::{secp256k1_recover_pubkey, secp256k1_verify};
    use k256::ecdsa::{Signature, SigningKey};
    use sha2::{Digest, Sha256};

    use super::*;

    #[test]
    fn a_cached_passkey_signature_is_good_only_for_its_own_message_key_and_curve() {
        use p256::ecdsa::signature::hazmat::PrehashSigner;

        let signer = |seed: u8| p256::ecdsa::SigningKey::from_slice(&[seed; 32]).unwrap();
        let key = |seed: u8| {
            signer(seed)
                .verifying_key()
                .to_encoded_point(true)
                .to_bytes()
        };
        let signature: p256::ecdsa::Signature = signer(7).sign_prehash(&[1; 32]).unwrap();
        let signature = signature.to_vec();
        for _ in 0..2 {
            assert_eq!(verify_p256(&[1; 32], &signature, &key(7)), Some(true));
            assert_eq!(verify_p256(&[2; 32], &signature, &key(7)), Some(false));
            assert_eq!(verify_p256(&[1; 32], &[1; 64], &key(7)), Some(false));
            assert_eq!(verify_p256(&[1; 32], &signature, &key(8)), Some(false));
            assert_eq!(verify_p256(&[1; 31], &signature, &key(7)), None);
            assert!(!verify(&[1; 32], &signature, &key(7)));
        }
    }

    #[test]
    fn good_and_damaged_signatures_get_the_verdicts_of_a_chain() {
        for seed in 1..=8_u8 {
            let signer = SigningKey::from_slice(&Sha256::digest([seed])).unwrap();
            let hash = Sha256::digest([seed; 2]);
            let (low, _) = signer.sign_prehash_recoverable(&hash).unwrap();
            let high = Signature::from_scalars(low.r(), -*low.s()).unwrap();
            let (low, high) = (low.to_vec(), high.to_vec());
            let [short, long] = [true, false].map(|compress| {
                let key = signer.verifying_key().to_encoded_point(compress);
                key.as_bytes().to_vec()
            });
            assert!(verify_low_s(&hash, &low, &short) && !verify_low_s(&hash, &high, &short));
            let hybrid = [&[short[0] + 4], &long[1..]].concat();
            let keys = [short, long, hybrid, vec![2; 33], vec![]];
            let signatures = [
                [&low[..32], &[0; 32]].concat(),
                [&[0; 32], &low[32..]].concat(),
                [&[seed; 32], &low[32..]].concat(),
                [&low[..32], &[0xff; 32]].concat(),
                low[..63].to_vec(),
                vec![],
                low,
                high,
            ];
            for signature in &signatures {
                for hash in [&hash[..], &hash[1..], &[0; 32], &[0xff; 32]] {
                    for parity in 0..4 {
                        let expected = secp256k1_recover_pubkey(hash, signature, parity).ok();
                        assert_eq!(recover(hash, signature, parity), expected, "seed {seed}");
                    }
                    for key in &keys {
                        let expected = secp256k1_verify(hash, signature, key).unwrap_or(false);
                        assert_eq!(verify(hash, signature, key), expected, "seed {seed}");
                    }
                }
            }
        }
    }
}
