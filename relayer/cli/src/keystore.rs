//! Helpers for stored keys: deriving an address, and prompting for a secret.

use std::io::IsTerminal;

use folkmoot_chain::keystore::{KeyInfo, KeyKind};
use secrecy::SecretString;

use crate::CliError;

/// Derives a key's address from its public key, so no passphrase is needed.
pub fn address_of(info: &KeyInfo, prefix: &str) -> Result<String, CliError> {
    let damaged = |reason: String| CliError::refused(format!("key {}: {reason}", info.name));
    let bytes = hex::decode(&info.public_key).map_err(|error| damaged(error.to_string()))?;
    let key = k256::ecdsa::VerifyingKey::from_sec1_bytes(&bytes)
        .map_err(|error| damaged(error.to_string()))?;
    match info.kind {
        KeyKind::Ethereum => {
            let point = key.to_encoded_point(false);
            let address = folkmoot_rules::ethereum_address(point.as_bytes())
                .map_err(|error| damaged(error.to_string()))?;
            Ok(format!("0x{}", hex::encode(address)))
        }
        KeyKind::Cosmos => cosmrs::crypto::PublicKey::from(key)
            .account_id(prefix)
            .map(|id| id.to_string())
            .map_err(|error| damaged(error.to_string())),
    }
}

/// Prompts for a secret without echoing it. Fails if stdin isn't a terminal.
pub fn prompt_secret(prompt: &str) -> Result<SecretString, CliError> {
    if !std::io::stdin().is_terminal() {
        return Err(CliError::refused(
            "no passphrase: set FOLKMOOT_PASSPHRASE, name a file with --passphrase-file, or run it on a terminal",
        ));
    }
    rpassword::prompt_password(prompt)
        .map(SecretString::from)
        .map_err(|error| CliError::other("the passphrase can't be read", error))
}
