//! The holders of seats, and the wallets that they sign with.

use std::fmt;

use bech32::Bech32;
use bech32::primitives::decode::CheckedHrpstring;
use cosmwasm_std::{Api, CanonicalAddr, HexBinary, StdResult};
use folkmoot_rules::{AddressError, Seconds, Signer, ethereum_account};
use folkmoot_wire::{Coded, Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::error::Because;
use crate::limits::MAX_WALLETS;

/// A key or account that a member signs with.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Wallet {
    /// A bech32 account address on this chain, not a contract. It signs transactions, and texts that anyone can submit (ADR-036).
    Cosmos(String),
    /// An Ethereum address: `0x` and 40 hex digits. Mixed case must match the EIP-55 checksum. It signs typed data (EIP-712) or
    /// texts (EIP-191).
    Ethereum(String),
    /// A passkey's compressed secp256r1 public key, as 66 hex digits. It signs the hash of a text (`WebAuthn`).
    Passkey(String),
}

impl Wallet {
    /// Returns the key used to look up the wallet's seat. After validation it is lower case and unique across wallet kinds.
    #[must_use]
    pub fn key(&self) -> &str {
        match self {
            Self::Cosmos(text) | Self::Ethereum(text) | Self::Passkey(text) => text,
        }
    }

    /// Validates the address and converts it to its canonical form.
    ///
    /// Accounts on this chain have 20 bytes and contracts have 32, so a contract's address is rejected.
    ///
    /// # Errors
    /// A malformed address, a wrong checksum, a contract's address, or a passkey that is not a point of its curve.
    pub fn checked(self, api: &dyn Api) -> Result<Self, WalletError> {
        match self {
            Self::Cosmos(address) => cosmos(api, &address).map(Self::Cosmos),
            Self::Ethereum(address) => match ethereum_account(&address) {
                Ok(account) => Ok(Self::Ethereum(account)),
                Err(error) => Err(WalletError::EthereumMalformed {
                    wallet: address,
                    reason: error,
                }),
            },
            Self::Passkey(key) => passkey(api, &key).map(Self::Passkey),
        }
    }
}

/// Encodes a holder's key for storage, as one byte for the kind followed by the raw bytes.
pub fn compact(key: &str) -> Vec<u8> {
    let hex = key.strip_prefix("0x").map(HexBinary::from_hex);
    if let Some(Ok(bytes)) = hex {
        return tagged(ETHEREUM, Vec::from(bytes));
    }
    if key.len() == 2 * PASSKEY_BYTES
        && let Ok(bytes) = HexBinary::from_hex(key)
    {
        return tagged(PASSKEY, Vec::from(bytes));
    }
    match CheckedHrpstring::new::<Bech32>(key) {
        Ok(address) => tagged(COSMOS, address.byte_iter()),
        Err(_) => tagged(AS_WRITTEN, key.bytes()),
    }
}

/// Decodes a key that [`compact`] encoded.
///
/// # Errors
/// The stored bytes are corrupt.
pub fn written(compact: &[u8], api: &dyn Api) -> StdResult<String> {
    match compact.split_first() {
        Some((&ETHEREUM, bytes)) => Ok(format!("0x{}", HexBinary::from(bytes).to_hex())),
        Some((&COSMOS, bytes)) => api
            .addr_humanize(&CanonicalAddr::from(bytes))
            .map(Into::into),
        Some((&PASSKEY, bytes)) => Ok(HexBinary::from(bytes).to_hex()),
        Some((_, bytes)) => Ok(String::from_utf8_lossy(bytes).into_owned()),
        None => Ok(String::new()),
    }
}

const COSMOS: u8 = 0;
const ETHEREUM: u8 = 1;
const AS_WRITTEN: u8 = 2;
const PASSKEY: u8 = 3;

/// Returns the expected signer, given a wallet's key in text and compact form, or `None` if the key is of another kind.
pub fn signer<'a>(wallet: &Wallet, key: &'a str, compact: &'a [u8]) -> Option<Signer<'a>> {
    let (kind, bytes) = compact.split_first()?;
    match (wallet, *kind) {
        (Wallet::Cosmos(_), COSMOS) => Some(Signer::Cosmos {
            address: key,
            account: bytes,
        }),
        (Wallet::Ethereum(_), ETHEREUM) => Some(Signer::Ethereum(bytes)),
        (Wallet::Passkey(_), PASSKEY) => Some(Signer::Passkey(bytes)),
        _ => None,
    }
}

fn tagged(kind: u8, bytes: impl IntoIterator<Item = u8>) -> Vec<u8> {
    [kind].into_iter().chain(bytes).collect()
}

impl fmt::Display for Wallet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.key())
    }
}

const ACCOUNT_BYTES: usize = 20;
const PASSKEY_BYTES: usize = 33;

fn cosmos(api: &dyn Api, address: &str) -> Result<String, WalletError> {
    let malformed = |reason: String| WalletError::Malformed {
        wallet: address.into(),
        reason,
    };
    let valid = api
        .addr_validate(address)
        .map_err(|error| malformed(error.to_string()))?;
    let bytes = api
        .addr_canonicalize(valid.as_str())
        .map_err(|error| malformed(error.to_string()))?;
    if bytes.len() != ACCOUNT_BYTES {
        return Err(WalletError::NotAnAccount {
            wallet: address.into(),
            bytes: bytes.len(),
        });
    }
    Ok(valid.into_string())
}

fn passkey(api: &dyn Api, key: &str) -> Result<String, WalletError> {
    let malformed = || WalletError::PasskeyMalformed {
        wallet: key.into(),
        reason: Because::NotAPasskey,
    };
    let written = key.to_ascii_lowercase();
    let bytes = HexBinary::from_hex(&written).map_err(|_| malformed())?;
    if bytes.len() != PASSKEY_BYTES || !matches!(bytes.first(), Some(2 | 3)) {
        return Err(malformed());
    }
    // Verify a dummy signature with r = s = 1. This returns an error only if the key is not a point on the curve.
    let mut ones = [0; 64];
    for at in [31, 63] {
        ones[at] = 1;
    }
    match api.secp256r1_verify(&[1; 32], &ones, &bytes) {
        Ok(_) => Ok(written),
        Err(_) => Err(malformed()),
    }
}

/// The person, group or contract that holds a seat.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Holder {
    /// A person, or a group on another chain whose attestors sign for it.
    Keys {
        /// 1 to 10 different wallets. A wallet can belong to only one seat in a group.
        wallets: Vec<Wallet>,
        /// How many of the wallets must sign. Above 1, the seat can act only by signed ballots and orders. Default: 1.
        #[serde(default = "one")]
        signatures: u8,
    },
    /// Another Folkmoot group on this chain. The seat becomes active once both groups have decided on the link.
    Group {
        /// The member group's contract address.
        address: String,
        /// The longest time that the member group may take to decide a mirror, in seconds. Both groups must name the same value.
        lead_time: Seconds,
    },
    /// Any other contract, such as a DAO or multisig. It votes by sending `vote` itself.
    Contract {
        /// The address of an existing contract on this chain.
        address: String,
    },
}

const fn one() -> u8 {
    1
}

impl Holder {
    /// Builds a holder for which any one of these wallets can sign.
    #[must_use]
    pub fn person(wallets: Vec<Wallet>) -> Self {
        Self::Keys {
            wallets,
            signatures: 1,
        }
    }

    /// Validates the addresses and the number of signatures, and converts the addresses to their canonical form.
    ///
    /// # Errors
    /// A wallet is malformed or repeated, or the number of wallets or required signatures is out of range.
    pub fn checked(self, api: &dyn Api) -> Result<Self, WalletError> {
        match self {
            Self::Keys {
                wallets,
                signatures,
            } => checked_keys(api, wallets, signatures),
            Self::Group { address, lead_time } => Ok(Self::Group {
                address: contract(api, &address)?,
                lead_time,
            }),
            Self::Contract { address } => Ok(Self::Contract {
                address: contract(api, &address)?,
            }),
        }
    }

    /// Returns the keys used to look up the seat: its wallets' keys, or its contract's address.
    #[must_use]
    pub fn keys(&self) -> Vec<&str> {
        match self {
            Self::Keys { wallets, .. } => wallets.iter().map(Wallet::key).collect(),
            Self::Group { address, .. } | Self::Contract { address } => vec![address],
        }
    }

    /// Returns true if the holder is a Folkmoot group on this chain.
    #[must_use]
    pub const fn is_group(&self) -> bool {
        matches!(self, Self::Group { .. })
    }
}

fn checked_keys(
    api: &dyn Api,
    wallets: Vec<Wallet>,
    signatures: u8,
) -> Result<Holder, WalletError> {
    if wallets.is_empty() || wallets.len() > MAX_WALLETS {
        return Err(WalletError::WalletCount {
            limit: MAX_WALLETS,
            found: wallets.len(),
        });
    }
    if signatures == 0 || usize::from(signatures) > wallets.len() {
        return Err(WalletError::Signatures {
            needed: signatures,
            wallets: wallets.len(),
        });
    }
    let wallets = wallets
        .into_iter()
        .map(|wallet| wallet.checked(api))
        .collect::<Result<Vec<_>, _>>()?;
    for (index, wallet) in wallets.iter().enumerate() {
        if wallets.iter().take(index).any(|other| other == wallet) {
            return Err(WalletError::Twice {
                wallet: wallet.key().into(),
            });
        }
    }
    Ok(Holder::Keys {
        wallets,
        signatures,
    })
}

fn contract(api: &dyn Api, address: &str) -> Result<String, WalletError> {
    api.addr_validate(address)
        .map(Into::into)
        .map_err(|error| WalletError::Malformed {
            wallet: address.into(),
            reason: error.to_string(),
        })
}

/// The reason that a wallet or holder is invalid.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum WalletError {
    /// The text is not a valid address on this chain.
    #[code("wallet.malformed")]
    #[error("wallet '{wallet}' is malformed: {reason}")]
    Malformed {
        /// The address or key as submitted.
        wallet: String,
        /// The validation error.
        reason: String,
    },
    /// The text is not a valid Ethereum address.
    #[code("wallet.ethereum_malformed")]
    #[error("wallet '{wallet}' is malformed: {reason}")]
    EthereumMalformed {
        /// The address as submitted.
        wallet: String,
        /// The validation error.
        reason: AddressError,
    },
    /// The text is not a passkey's public key.
    #[code("wallet.passkey_malformed")]
    #[error("wallet '{wallet}' is malformed: {reason}")]
    PasskeyMalformed {
        /// The key as submitted.
        wallet: String,
        /// The expected format.
        reason: Because,
    },
    /// The address belongs to a contract or a module.
    #[code("wallet.not_an_account")]
    #[error("wallet '{wallet}' has {bytes} bytes, an account has 20: a contract can't be a wallet")]
    NotAnAccount {
        /// The address or key as submitted.
        wallet: String,
        /// The length of the decoded address.
        bytes: usize,
    },
    /// The seat has no wallets, or too many.
    #[code("wallet.wrong_count")]
    #[error("a seat of keys has 1 to {limit} wallets, not {found}")]
    WalletCount {
        /// The maximum per seat.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A wallet is listed twice, which would let it count as two signatures.
    #[code("wallet.listed_twice")]
    #[error("wallet '{wallet}' appears twice in one seat")]
    Twice {
        /// The repeated address or key.
        wallet: String,
    },
    /// The number of required signatures is 0, or exceeds the number of wallets.
    #[code("wallet.wrong_signature_count")]
    #[error("{needed} signatures can't be asked of {wallets} wallets")]
    Signatures {
        /// The number of signatures required.
        needed: u8,
        /// The number of wallets in the seat.
        wallets: usize,
    },
}
