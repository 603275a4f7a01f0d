//! Parses wallet addresses and passkeys into the accounts and keys that sign.

use folkmoot_api::wallet::Wallet;
use folkmoot_detail::{Detail, detail};
use folkmoot_rules::{Signer, ethereum_account};
use thiserror::Error;

/// The length of an account address, in bytes. Contract addresses are longer.
const ACCOUNT: usize = 20;
/// The length of a passkey's compressed public key, in bytes.
const PASSKEY: usize = 33;

/// The decoded account or key against which a wallet's signature is verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Account {
    /// A Cosmos account's bech32 address and its 20 decoded bytes.
    Cosmos(String, Vec<u8>),
    /// An Ethereum account's 20 bytes.
    Ethereum(Vec<u8>),
    /// A passkey's compressed public key.
    Passkey(Vec<u8>),
}

/// The error for text that isn't a valid wallet.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{}", .reason.as_str())]
pub struct AccountError {
    reason: Detail,
}

impl AccountError {
    /// Returns the explanation in a form that can be translated.
    pub fn detail(&self) -> Detail {
        self.reason.clone()
    }
}

fn wrong(reason: impl Into<Detail>) -> AccountError {
    AccountError {
        reason: reason.into(),
    }
}

impl Account {
    /// Decodes a wallet's address or key.
    ///
    /// # Errors
    /// Fails if the address or key isn't valid for that kind of wallet.
    pub fn of(wallet: &Wallet) -> Result<Self, AccountError> {
        match wallet {
            Wallet::Cosmos(address) => {
                let address = address.to_ascii_lowercase();
                let (_, bytes) = bech32::decode(&address).map_err(wrong)?;
                if bytes.len() == ACCOUNT {
                    Ok(Self::Cosmos(address, bytes))
                } else {
                    Err(wrong(detail!(
                        "account-length",
                        bytes = bytes.len(),
                        expected = ACCOUNT
                    )))
                }
            }
            Wallet::Ethereum(address) => {
                let written = address.replacen("0X", "0x", 1);
                let account = ethereum_account(&written)
                    .map_err(|error| wrong(Detail::of_contract(&error)))?;
                let digits = account.trim_start_matches("0x");
                let bytes = hex::decode(digits).map_err(wrong)?;
                Ok(Self::Ethereum(bytes))
            }
            Wallet::Passkey(key) => point(key).map(Self::Passkey),
        }
    }

    /// Borrows the account in the form that [`folkmoot_rules::check_proof`] takes.
    pub fn signer(&self) -> Signer<'_> {
        match self {
            Self::Cosmos(address, account) => Signer::Cosmos { address, account },
            Self::Ethereum(account) => Signer::Ethereum(account),
            Self::Passkey(key) => Signer::Passkey(key),
        }
    }
}

/// Parses a passkey's public key into a wallet, in canonical lower-case form.
///
/// # Errors
/// Fails unless the key is 66 hexadecimal digits that encode a compressed point on P-256.
pub fn passkey(key: &str) -> Result<Wallet, AccountError> {
    point(key).map(|bytes| Wallet::Passkey(hex::encode(bytes)))
}

fn point(key: &str) -> Result<Vec<u8>, AccountError> {
    let malformed = || wrong(detail!("passkey-malformed"));
    let bytes = hex::decode(key).map_err(|_| malformed())?;
    if bytes.len() != PASSKEY || !matches!(bytes.first(), Some(2 | 3)) {
        return Err(malformed());
    }
    match p256::PublicKey::from_sec1_bytes(&bytes) {
        Ok(_) => Ok(bytes),
        Err(_) => Err(wrong(detail!("passkey-not-on-curve"))),
    }
}

/// Parses an address or key of any kind into a wallet, in the form that the contract stores.
///
/// # Errors
/// Fails if the text isn't a wallet, or its checksum is wrong.
pub fn wallet_of(text: &str) -> Result<Wallet, AccountError> {
    let kind = match text.get(..2) {
        Some("0x" | "0X") => Wallet::Ethereum,
        Some("02" | "03") if text.len() == 2 * PASSKEY => Wallet::Passkey,
        _ => Wallet::Cosmos,
    };
    Account::of(&kind(text.to_owned()))?;
    Ok(kind(text.to_ascii_lowercase()))
}
