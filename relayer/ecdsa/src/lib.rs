//! Checks secp256k1 signatures with libsecp256k1, which is several times faster than `k256`.
//!
//! Signature checks limit how many votes a site can count. A signature is 64 bytes, `r` and then `s`, over a 32-byte hash.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use secp256k1::ecdsa::{RecoverableSignature, RecoveryId, Signature};
use secp256k1::{Message, PublicKey, SECP256K1};

/// Enough for the ballots that wait for the next few blocks. A full cache is emptied.
const CACHED_KEYS: usize = 4_096;

type Signed = (Message, [u8; 64], u8);

/// A site recovers each ballot's key three times: on arrival, in a simulation and in a block.
static RECOVERED: Mutex<BTreeMap<Signed, PublicKey>> = Mutex::new(BTreeMap::new());

/// Returns the signer's uncompressed key, like a contract's `secp256k1_recover_pubkey`. The parity is 0 or 1.
pub fn recover(hash: &[u8], signature: &[u8], parity: u8) -> Option<Vec<u8>> {
    let cache = || RECOVERED.lock().unwrap_or_else(PoisonError::into_inner);
    let signed = (message(hash)?, signature.try_into().ok()?, parity);
    if let Some(key) = cache().get(&signed) {
        return Some(key.serialize_uncompressed().to_vec());
    }
    let id = *[RecoveryId::Zero, RecoveryId::One].get(usize::from(parity))?;
    let signature = RecoverableSignature::from_compact(signature, id).ok()?;
    let key = SECP256K1.recover_ecdsa(signed.0, &signature).ok()?;
    let mut cache = cache();
    if cache.len() >= CACHED_KEYS {
        cache.clear();
    }
    cache.insert(signed, key);
    Some(key.serialize_uncompressed().to_vec())
}

/// Checks a signature like a contract's `secp256k1_verify`, which accepts both `s` and `-s`.
pub fn verify(hash: &[u8], signature: &[u8], key: &[u8]) -> bool {
    Signature::from_compact(signature).is_ok_and(|mut signature| {
        signature.normalize_s();
        verify_low_s(hash, &signature.serialize_compact(), key)
    })
}

/// Checks a transaction's signature. The Cosmos SDK accepts only the lower `s`, so that nobody can change a transaction's hash.
pub fn verify_low_s(hash: &[u8], signature: &[u8], key: &[u8]) -> bool {
    let signature = Signature::from_compact(signature);
    match (message(hash), signature, public_key(key)) {
        (Some(message), Ok(signature), Some(key)) => {
            SECP256K1.verify_ecdsa(message, &signature, &key).is_ok()
        }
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
