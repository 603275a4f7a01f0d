//! Validates and normalises Ethereum addresses.

use folkmoot_wire::Coded;
use thiserror::Error;

use crate::wallet_formats::keccak;

const DIGITS: usize = 40;

/// The reason that a string is not a usable Ethereum address.
#[derive(Clone, Debug, PartialEq, Eq, Error, Coded)]
pub enum AddressError {
    /// The string is not `0x` followed by 40 hex digits.
    #[code("ethereum_address.malformed")]
    #[error("an ethereum address is 0x and 40 hex digits")]
    Malformed,
    /// The mixed case doesn't match the EIP-55 checksum, which suggests a typo.
    #[code("ethereum_address.wrong_checksum")]
    #[error("the case of its letters is not its checksum (EIP-55): it would be written {checked}")]
    Checksum {
        /// The same digits in the correct case.
        checked: String,
    },
    /// The address is all zeros, so nobody can sign for it.
    #[code("ethereum_address.zero")]
    #[error("nobody has the key of the zero address")]
    Zero,
}

/// Normalises an Ethereum address to `0x` and 40 lower-case hex digits. Mixed case must match the EIP-55 checksum. An
/// address that is all upper or all lower case has no checksum.
///
/// # Errors
/// The address is malformed, has a wrong checksum, or is the zero address.
pub fn ethereum_account(text: &str) -> Result<String, AddressError> {
    let digits = text.strip_prefix("0x").unwrap_or_default();
    if digits.len() != DIGITS || !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(AddressError::Malformed);
    }
    let lower = digits.to_ascii_lowercase();
    if lower.bytes().all(|digit| digit == b'0') {
        return Err(AddressError::Zero);
    }
    let is_mixed = lower != digits && digits.to_ascii_uppercase() != digits;
    let checked = with_checksum(&lower);
    if is_mixed && checked != text {
        return Err(AddressError::Checksum { checked });
    }
    Ok(["0x", &lower].concat())
}

/// Applies EIP-55 to lower-case digits: a letter becomes upper case if the hash's digit at the same index is 8 or more.
fn with_checksum(digits: &str) -> String {
    let hash = hex::encode(keccak(digits.as_bytes()));
    let cased = digits.chars().zip(hash.chars()).map(|(digit, hashed)| {
        if hashed >= '8' {
            digit.to_ascii_uppercase()
        } else {
            digit
        }
    });
    "0x".chars().chain(cased).collect()
}
