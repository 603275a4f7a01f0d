//! Elliptic curve operations with the same results as a chain's.

use folkmoot_rules::Curves;

/// The off-chain implementation of [`Curves`].
#[derive(Debug, Clone, Copy)]
pub(super) struct NativeCurves;

impl Curves for NativeCurves {
    fn recover_secp256k1(&self, hash: &[u8; 32], rs: &[u8], recovery: u8) -> Option<Vec<u8>> {
        folkmoot_ecdsa::recover(hash, rs, recovery)
    }

    fn verify_secp256k1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        folkmoot_ecdsa::verify(hash, rs, key)
    }

    fn verify_secp256r1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        folkmoot_ecdsa::verify_p256(hash, rs, key).unwrap_or(false)
    }
}
