//! Signs texts with the relayer's keys, and checks a partner's signatures.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_protocol::links::{LinkError, Signature, wallet_signature};
use folkmoot_wallets::{check_text_signature, sign_adr036};

use super::error::local;
use crate::accounts::Accounts;

/// Signs with each of these accounts whose key the relayer has, but with at most `limit` of them.
pub(super) async fn sign(
    accounts: &Accounts,
    signers: &[String],
    limit: usize,
    text: &str,
) -> Result<Vec<Signature>, LinkError> {
    let with_key = |signer: &String| Some((signer.clone(), accounts.key_of(signer)?));
    let keys: Vec<(String, Arc<dyn Signer>)> =
        signers.iter().filter_map(with_key).take(limit).collect();
    let mut signatures = Vec::new();
    for (signer, key) in keys {
        let signed = sign_adr036(key.as_ref(), accounts.prefix(), text).await;
        let proof = signed.map_err(local)?.signature;
        signatures.push(Signature { signer, proof });
    }
    Ok(signatures)
}

/// Counts the accounts that have signed, and ignores other signers. Fails if an account's signature is invalid.
pub(super) fn count_signers(
    accounts: &[String],
    text: &str,
    signatures: &[Signature],
) -> Result<usize, String> {
    let mut signers = BTreeSet::new();
    for signature in signatures {
        let signer = &signature.signer;
        if accounts.contains(signer) && signers.insert(signer) {
            check_text_signature(&wallet_signature(signature), text)
                .map_err(|error| format!("the signature of {signer} is invalid: {error}"))?;
        }
    }
    Ok(signers.len())
}
