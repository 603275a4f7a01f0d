//! Signature checks in pure Rust, so that they also run in a browser.

use folkmoot_rules::Curves;
use k256::ecdsa::signature::hazmat::PrehashVerifier;
use k256::ecdsa::{RecoveryId, Signature, VerifyingKey};

pub(crate) struct PortableCurves;

impl Curves for PortableCurves {
    fn recover_secp256k1(&self, hash: &[u8; 32], rs: &[u8], recovery: u8) -> Option<Vec<u8>> {
        let (signature, recovery) = (
            Signature::from_slice(rs).ok()?,
            RecoveryId::from_byte(recovery)?,
        );
        let key = VerifyingKey::recover_from_prehash(hash, &signature, recovery).ok()?;
        Some(key.to_encoded_point(false).as_bytes().to_vec())
    }

    fn verify_secp256k1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        VerifyingKey::from_sec1_bytes(key)
            .and_then(|key| key.verify_prehash(hash, &Signature::from_slice(rs)?))
            .is_ok()
    }

    fn verify_secp256r1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        p256::ecdsa::VerifyingKey::from_sec1_bytes(key)
            .and_then(|key| key.verify_prehash(hash, &p256::ecdsa::Signature::from_slice(rs)?))
            .is_ok()
    }
}
