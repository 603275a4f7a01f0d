//! The host functions that contracts call, with the cached signature checks of `folkmoot-ecdsa`.
//!
//! A client simulates a transaction and then sends it, so each signature in it is checked twice. For a batch of signed
//! ballots, those checks are most of the work.

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{
    Addr, Api, CanonicalAddr, HashFunction, RecoverPubkeyError, StdResult, VerificationError,
};

pub(crate) struct CachingApi {
    inner: MockApi,
}

impl CachingApi {
    pub fn new(prefix: &'static str) -> Self {
        Self {
            inner: MockApi::default().with_prefix(prefix),
        }
    }
}

macro_rules! forward {
    ($($name:ident($($argument:ident: $type:ty),*) -> $output:ty;)*) => {
        $(fn $name(&self, $($argument: $type),*) -> $output {
            self.inner.$name($($argument),*)
        })*
    };
}

type Verified<T = bool> = Result<T, VerificationError>;
type Recovered = Result<Vec<u8>, RecoverPubkeyError>;

impl Api for CachingApi {
    fn secp256k1_verify(&self, hash: &[u8], signature: &[u8], key: &[u8]) -> Verified {
        // After a failure, the slower check supplies the error that a chain gives.
        if folkmoot_ecdsa::verify(hash, signature, key) {
            Ok(true)
        } else {
            self.inner.secp256k1_verify(hash, signature, key)
        }
    }

    fn secp256r1_verify(&self, hash: &[u8], signature: &[u8], key: &[u8]) -> Verified {
        match folkmoot_ecdsa::verify_p256(hash, signature, key) {
            Some(is_valid) => Ok(is_valid),
            None => self.inner.secp256r1_verify(hash, signature, key),
        }
    }

    fn secp256k1_recover_pubkey(&self, hash: &[u8], signature: &[u8], parity: u8) -> Recovered {
        match folkmoot_ecdsa::recover(hash, signature, parity) {
            Some(key) => Ok(key),
            None => self.inner.secp256k1_recover_pubkey(hash, signature, parity),
        }
    }

    forward! {
        addr_validate(human: &str) -> StdResult<Addr>;
        addr_canonicalize(human: &str) -> StdResult<CanonicalAddr>;
        addr_humanize(canonical: &CanonicalAddr) -> StdResult<Addr>;
        secp256r1_recover_pubkey(hash: &[u8], signature: &[u8], parity: u8) -> Recovered;
        ed25519_verify(message: &[u8], signature: &[u8], key: &[u8]) -> Verified;
        ed25519_batch_verify(messages: &[&[u8]], signatures: &[&[u8]], keys: &[&[u8]]) -> Verified;
        bls12_381_aggregate_g1(points: &[u8]) -> Verified<[u8; 48]>;
        bls12_381_aggregate_g2(points: &[u8]) -> Verified<[u8; 96]>;
        bls12_381_pairing_equality(ps: &[u8], qs: &[u8], r: &[u8], s: &[u8]) -> Verified;
        bls12_381_hash_to_g1(function: HashFunction, message: &[u8], tag: &[u8]) -> Verified<[u8; 48]>;
        bls12_381_hash_to_g2(function: HashFunction, message: &[u8], tag: &[u8]) -> Verified<[u8; 96]>;
        debug(message: &str) -> ();
    }
}

#[cfg(test)]
mod tests {
    use k256::ecdsa::SigningKey;

    use super::*;

    #[test]
    fn a_cached_signature_is_good_only_for_its_own_message_key_and_curve() {
        let signer = SigningKey::from_slice(&[7; 32]).unwrap();
        let key = signer.verifying_key().to_encoded_point(false).to_bytes();
        let other = SigningKey::from_slice(&[8; 32]).unwrap();
        let other = other.verifying_key().to_encoded_point(false).to_bytes();
        let (signature, parity) = signer.sign_prehash_recoverable(&[1; 32]).unwrap();
        let (signature, parity) = (signature.to_vec(), parity.to_byte());
        let api = CachingApi::new("wasm");
        for _ in 0..2 {
            assert!(api.secp256k1_verify(&[1; 32], &signature, &key).unwrap());
            assert!(!api.secp256k1_verify(&[2; 32], &signature, &key).unwrap());
            assert!(!api.secp256k1_verify(&[1; 32], &signature, &other).unwrap());
            assert!(api.secp256r1_verify(&[1; 32], &signature, &key).is_err());
            let recover = |parity| api.secp256k1_recover_pubkey(&[1; 32], &signature, parity);
            assert_eq!(recover(parity).unwrap(), *key);
            assert_ne!(recover(1 - parity).unwrap(), *key);
        }
    }
}
