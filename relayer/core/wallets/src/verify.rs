//! Verifies wallet signatures off chain, with the same results as the contract.

use folkmoot_api::msg::WalletSignature;
use folkmoot_detail::{Detail, detail};
use folkmoot_rules::wallet_formats::{eip191_digest, text_proof};
use folkmoot_rules::{Proof, ProofError, check_proof};
use thiserror::Error;

use super::account::{Account, AccountError};
use super::curves::NativeCurves;

/// Why a signature is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum SignatureError {
    /// The wallet's address or key is malformed.
    Wallet {
        /// The wallet as given.
        wallet: String,
        /// Why the wallet is malformed.
        why: AccountError,
    },
    /// The signature is malformed, or was made by another wallet or over other data.
    Proof {
        /// The wallet that should have signed.
        wallet: String,
        /// Why verification failed.
        why: ProofError,
    },
}

impl SignatureError {
    /// Returns the explanation in a form that can be translated.
    pub fn detail(&self) -> Detail {
        let (wallet, reason) = match self {
            Self::Wallet { wallet, why } => (wallet, why.detail()),
            Self::Proof { wallet, why } => (wallet, Detail::of_contract(why)),
        };
        detail!("wallet-invalid", wallet, reason)
    }
}

impl std::fmt::Display for SignatureError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.detail())
    }
}

/// Verifies that the wallet signed either the typed data with digest `typed`, or `text`.
///
/// # Errors
/// Fails if it signed neither, or the signature isn't in the contract's canonical form.
pub fn check_signature(
    signed: &WalletSignature,
    typed: &[u8; 32],
    text: &str,
) -> Result<(), SignatureError> {
    let account = account(signed)?;
    let signer = account.signer();
    Proof::parse(&signer, &signed.signature)
        .and_then(|proof| check_proof(&NativeCurves, &signer, &proof, typed, text))
        .map_err(|why| refused(signed, why))
}

/// Verifies that the wallet signed `text`, for a text that has no typed data. A constant digest passed to
/// [`check_signature`] would let one Ethereum signature fit every text.
///
/// # Errors
/// Fails if it signed something else, or the signature isn't in the contract's canonical form.
pub fn check_text_signature(signed: &WalletSignature, text: &str) -> Result<(), SignatureError> {
    check_signature(signed, &eip191_digest(text), text)
}

/// Like [`check_signature`], but also accepts a plain `personal_sign` response, and adds the prefix that the contract
/// needs.
///
/// # Errors
/// Fails if the wallet signed neither the typed data nor the text.
pub fn check_and_mark_signature(
    signed: &mut WalletSignature,
    typed: &[u8; 32],
    text: &str,
) -> Result<(), SignatureError> {
    let Err(error) = check_signature(signed, typed, text) else {
        return Ok(());
    };
    let marked = text_proof(&signed.signature).map(|proof| WalletSignature {
        wallet: signed.wallet.clone(),
        signature: proof.into(),
    });
    let marked = marked.ok();
    *signed = marked
        .filter(|marked| check_signature(marked, typed, text).is_ok())
        .ok_or(error)?;
    Ok(())
}

/// Returns whether a signature is over typed data, so that verifying it needs no text.
///
/// # Errors
/// Fails if the wallet or the signature is malformed.
pub fn signs_typed_data(signed: &WalletSignature) -> Result<bool, SignatureError> {
    let account = account(signed)?;
    let proof = Proof::parse(&account.signer(), &signed.signature);
    proof
        .map(|proof| proof.is_typed())
        .map_err(|why| refused(signed, why))
}

fn account(signed: &WalletSignature) -> Result<Account, SignatureError> {
    Account::of(&signed.wallet).map_err(|why| SignatureError::Wallet {
        wallet: signed.wallet.to_string(),
        why,
    })
}

fn refused(signed: &WalletSignature, why: ProofError) -> SignatureError {
    let wallet = signed.wallet.to_string();
    SignatureError::Proof { wallet, why }
}
