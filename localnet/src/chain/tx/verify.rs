//! Signature verification. It needs only each signer's account number and public key, so it can run in parallel with
//! the chain's thread.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::crypto::secp256k1::PubKey;
use cosmos_sdk_proto::cosmos::tx::signing::v1beta1::SignMode;
use cosmos_sdk_proto::cosmos::tx::v1beta1::mode_info::Sum;
use cosmos_sdk_proto::cosmos::tx::v1beta1::{SignDoc, SignerInfo};
use prost::Message;
use sha2::{Digest, Sha256};

use super::amino;
use super::decode::DecodedTx;
use crate::chain::error::{AbciError, Kind};

/// The only supported key type.
pub(crate) const PUBKEY_TYPE: &str = "/cosmos.crypto.secp256k1.PubKey";

/// The parts of a signer's account that verification needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignerAccount {
    pub account_number: u64,
    /// The stored public key, if the account has sent a transaction before.
    pub pub_key: Option<Vec<u8>>,
}

/// The result of verifying a signature. It applies only while the signer's account still matches the copy held here.
#[derive(Debug, Clone)]
pub struct SignatureCheck {
    pub signer_account: SignerAccount,
    pub result: Result<(), AbciError>,
}

/// Extracts the 33-byte compressed key.
pub fn key_bytes(any: &Any) -> Result<Vec<u8>, AbciError> {
    if any.type_url != PUBKEY_TYPE {
        let detail = format!("only {PUBKEY_TYPE} may sign here, got {}", any.type_url);
        return Err(AbciError::new(Kind::InvalidPubKey, detail));
    }
    let key = PubKey::decode(any.value.as_slice())
        .map_err(|error| AbciError::new(Kind::InvalidPubKey, error))?;
    match key.key.len() {
        33 => Ok(key.key),
        length => {
            let detail = format!("length of pubkey is incorrect, expected 33, got {length}");
            Err(AbciError::new(Kind::InvalidPubKey, detail))
        }
    }
}

/// The sign mode that a signer declares.
pub fn mode(info: &SignerInfo) -> Option<SignMode> {
    match info.mode_info.as_ref()?.sum.as_ref()? {
        Sum::Single(single) => SignMode::try_from(single.mode).ok(),
        Sum::Multi(_) => None,
    }
}

/// Verifies the signature at `index`.
pub fn verify(
    tx: &DecodedTx,
    index: usize,
    chain_id: &str,
    signer_account: SignerAccount,
) -> SignatureCheck {
    let result = check(tx, index, chain_id, &signer_account);
    SignatureCheck {
        signer_account,
        result,
    }
}

/// Whether a transaction was signed as browser wallets and Ledgers sign.
pub(crate) fn is_amino(tx: &DecodedTx) -> bool {
    let mut modes = tx.signer_infos.iter().map(mode);
    modes.any(|mode| mode == Some(SignMode::LegacyAminoJson))
}

fn check(
    tx: &DecodedTx,
    index: usize,
    chain_id: &str,
    signer_account: &SignerAccount,
) -> Result<(), AbciError> {
    let (Some(info), Some(signature)) = (tx.signer_infos.get(index), tx.raw.signatures.get(index))
    else {
        return Err(AbciError::bare(Kind::NoSignatures));
    };
    let key = match (&info.public_key, &signer_account.pub_key) {
        (Some(any), _) => key_bytes(any)?,
        (None, Some(stored)) => stored.clone(),
        (None, None) => {
            let detail = "unrecognized public key type: <nil>";
            return Err(AbciError::new(Kind::InvalidPubKey, detail));
        }
    };
    let number = signer_account.account_number;
    let (signed, sequence) = match mode(info) {
        Some(SignMode::Direct) => (direct_bytes(tx, chain_id, number), None),
        Some(SignMode::LegacyAminoJson) => {
            let bytes = amino::sign_bytes(tx, chain_id, number, info.sequence)?;
            (bytes, Some(info.sequence))
        }
        other => {
            let name = other.map_or("SIGN_MODE_UNSPECIFIED", |mode| mode.as_str_name());
            // The misspelling is the SDK's.
            let reason = format!("unsuppored sign mode {name}");
            return Err(unverified(number, chain_id, &reason));
        }
    };
    if is_valid(&key, &signed, signature) {
        return Ok(());
    }
    Err(match sequence {
        Some(sequence) => AbciError::new(
            Kind::Unauthorized,
            format!(
                "signature verification failed; please verify account number ({number}), \
                 sequence ({sequence}) and chain-id ({chain_id})"
            ),
        ),
        None => unverified(number, chain_id, "unable to verify single signer signature"),
    })
}

fn unverified(number: u64, chain_id: &str, reason: &str) -> AbciError {
    let detail = format!(
        "signature verification failed; please verify account number ({number}) and chain-id \
         ({chain_id}): ({reason})"
    );
    AbciError::new(Kind::Unauthorized, detail)
}

fn direct_bytes(tx: &DecodedTx, chain_id: &str, account_number: u64) -> Vec<u8> {
    SignDoc {
        body_bytes: tx.raw.body_bytes.clone(),
        auth_info_bytes: tx.raw.auth_info_bytes.clone(),
        chain_id: chain_id.to_owned(),
        account_number,
    }
    .encode_to_vec()
}

fn is_valid(key: &[u8], signed: &[u8], signature: &[u8]) -> bool {
    folkmoot_ecdsa::verify_low_s(&Sha256::digest(signed), signature, key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use k256::ecdsa::signature::hazmat::PrehashSigner;
    use k256::ecdsa::{Signature, SigningKey};

    #[test]
    fn high_s_and_malformed_signatures_are_invalid() {
        let secret = SigningKey::from_slice(&[7; 32]).unwrap();
        let key = secret.verifying_key().to_sec1_bytes();
        let digest = Sha256::digest(b"x");
        let signature: Signature = secret.sign_prehash(&digest).unwrap();
        let low = signature.normalize_s().unwrap_or(signature);
        assert!(is_valid(&key, b"x", &low.to_bytes()));
        assert!(!is_valid(&key, b"y", &low.to_bytes()));
        let high = Signature::from_scalars(low.r(), -*low.s()).unwrap();
        assert!(!is_valid(&key, b"x", &high.to_bytes()));
        assert!(!is_valid(&key, b"x", &[]));
        assert!(!is_valid(&key, b"x", &[0; 64]));
        assert!(!is_valid(&[2; 33], b"x", &low.to_bytes()));
    }
}
