//! Checks the ADR-036 signatures of the partner's accounts.

use cosmwasm_std::Api;
use folkmoot_rules::{Curves, Proof, Signer, check_proof};

use crate::error::ProxyError;
use crate::limits::MAX_FIELD;
use crate::statement::Signature;
use crate::terms::account_bytes;

/// Checks that enough different accounts signed the text. One bad signature fails the check, which bounds its cost and
/// keeps stored evidence clean.
pub(crate) fn check(
    api: &dyn Api,
    accounts: &[String],
    threshold: u8,
    text: &str,
    signatures: &[Signature],
) -> Result<(), ProxyError> {
    let found = signatures.len();
    if found < usize::from(threshold) {
        return Err(ProxyError::TooFewSignatures { threshold, found });
    }
    let mut unused: Vec<&String> = accounts.iter().collect();
    for signature in signatures {
        let Some(index) = unused
            .iter()
            .position(|account| **account == signature.signer)
        else {
            let signer = signature.signer.chars().take(MAX_FIELD).collect();
            return Err(ProxyError::Signer { signer });
        };
        let address = unused.swap_remove(index);
        let account = account_bytes(address)?;
        let signer = Signer::Cosmos {
            address,
            account: &account,
        };
        Proof::parse(&signer, &signature.proof)
            .and_then(|proof| check_proof(&Secp256k1(api), &signer, &proof, &[0; 32], text))
            .map_err(|error| ProxyError::Signature {
                signer: address.clone(),
                reason: error.to_string(),
            })?;
    }
    Ok(())
}

/// A group's accounts are Cosmos accounts, so the other kinds of signature never verify.
struct Secp256k1<'a>(&'a dyn Api);

impl Curves for Secp256k1<'_> {
    fn recover_secp256k1(&self, _: &[u8; 32], _: &[u8], _: u8) -> Option<Vec<u8>> {
        None
    }

    fn verify_secp256k1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        self.0.secp256k1_verify(hash, rs, key).unwrap_or(false)
    }

    fn verify_secp256r1(&self, _: &[u8; 32], _: &[u8], _: &[u8]) -> bool {
        false
    }
}
