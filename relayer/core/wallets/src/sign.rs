//! Creates wallet signatures in the contract's format with local keys.

use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Signer, SignerError};
use folkmoot_rules::adr036_sign_bytes;
use folkmoot_rules::wallet_formats::{adr036_proof, eip191_digest, text_proof};

/// Signs the digest of EIP-712 typed data with an Ethereum key.
///
/// # Errors
/// Fails if signing fails.
pub fn sign_eip712(
    key: &EthereumSigner,
    digest: &[u8; 32],
) -> Result<WalletSignature, SignerError> {
    let signature = key.sign_digest(digest)?;
    Ok(WalletSignature {
        wallet: Wallet::Ethereum(key.address()),
        signature: signature.as_slice().into(),
    })
}

/// Signs a text with an Ethereum key, as `personal_sign` does.
///
/// # Errors
/// Fails if signing fails.
pub fn sign_eip191(key: &EthereumSigner, text: &str) -> Result<WalletSignature, SignerError> {
    let signature = key.sign_digest(&eip191_digest(text))?;
    let proof = text_proof(&signature).map_err(|error| SignerError::Refused(error.to_string()))?;
    Ok(WalletSignature {
        wallet: Wallet::Ethereum(key.address()),
        signature: proof.into(),
    })
}

/// Signs a text with a Cosmos key, as `signArbitrary` does. `prefix` is the chain's bech32 address prefix.
///
/// # Errors
/// Fails if signing fails, or the prefix is invalid.
pub async fn sign_adr036(
    key: &dyn Signer,
    prefix: &str,
    text: &str,
) -> Result<WalletSignature, SignerError> {
    let address = key.address(prefix)?;
    let rs = key
        .sign(&adr036_sign_bytes(&address, text.as_bytes()))
        .await?;
    Ok(WalletSignature {
        wallet: Wallet::Cosmos(address),
        signature: adr036_proof(&key.public_key(), &rs).into(),
    })
}
