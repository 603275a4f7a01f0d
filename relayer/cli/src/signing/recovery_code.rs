//! A printed recovery code, in the format of the web app's `recovery-code.js`.
//!
//! A code is the first 5 bytes of a P-256 public key's x coordinate, followed by the private key, in Crockford's base 32.
//! The contract knows the key as a passkey.

use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_wallets::{Assertion, normalize_text_signature};
use p256::ecdsa::SigningKey;
use p256::ecdsa::signature::Signer;
use rand::rngs::OsRng;
use zeroize::Zeroizing;

use crate::CliError;

const ALPHABET: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
pub const LENGTH: usize = 60;
const PREFIX_BYTES: usize = 5;
/// A passkey's signature must name an origin, but the contract accepts any.
const ORIGIN: &str = "folkmoot:recovery-code";

#[derive(Clone)]
pub struct RecoveryCode(SigningKey);

impl RecoveryCode {
    pub fn random() -> Self {
        Self(SigningKey::random(&mut OsRng))
    }

    /// Ignores case, spaces and punctuation. No error quotes the code.
    pub fn parse(typed: &str) -> Result<Self, CliError> {
        let characters = typed.chars().filter(char::is_ascii_alphanumeric);
        let count = characters.clone().count();
        if count != LENGTH {
            return Err(CliError::refused(format!(
                "a recovery code has {LENGTH} letters and digits, but this one has {count}"
            )));
        }
        let mistyped = || CliError::refused("the recovery code is mistyped: check each character");
        let mut bytes = Zeroizing::new([0_u8; PREFIX_BYTES + 32]);
        for character in characters {
            let digit = ALPHABET.find(match character.to_ascii_uppercase() {
                'O' => '0',
                'I' | 'L' => '1',
                other => other,
            });
            // Multiply by 32 and add the digit.
            let mut carry = digit.ok_or_else(mistyped)? as u8;
            for byte in bytes.iter_mut().rev() {
                (*byte, carry) = ((*byte << 5) | carry, *byte >> 3);
            }
        }
        let (prefix, secret) = bytes.split_at(PREFIX_BYTES);
        let code = SigningKey::from_slice(secret).ok().map(Self);
        code.filter(|code| code.public_key()[1..].starts_with(prefix))
            .ok_or_else(mistyped)
    }

    /// Returns the code in groups of five characters.
    pub fn printed(&self) -> String {
        let mut bytes = self.public_key()[1..=PREFIX_BYTES].to_vec();
        bytes.extend(self.0.to_bytes());
        let mut text = String::new();
        for place in 0..LENGTH {
            // Divide by 32 and keep the remainder.
            let mut digit = 0_u8;
            for byte in &mut bytes {
                (*byte, digit) = ((digit << 3) | (*byte >> 5), *byte & 31);
            }
            if place > 0 && place.is_multiple_of(5) {
                text.insert(0, ' ');
            }
            text.insert(0, ALPHABET.as_bytes()[usize::from(digit)].into());
        }
        text
    }

    pub fn wallet(&self) -> Wallet {
        Wallet::Passkey(hex::encode(self.public_key()))
    }

    /// Signs a text as a passkey would.
    pub fn sign(&self, text: &str) -> Result<WalletSignature, CliError> {
        normalize_text_signature(&self.wallet(), &self.answer(ORIGIN, text), text)
            .map_err(|error| CliError::other("the recovery code can't sign", error))
    }

    /// Returns the response of a passkey that signs a text at `origin`.
    pub fn answer(&self, origin: &str, text: &str) -> serde_json::Value {
        let assertion = Assertion::new(origin, text);
        assertion.answer(&self.0.sign(&assertion.message()))
    }

    fn public_key(&self) -> Vec<u8> {
        let point = self.0.verifying_key().to_encoded_point(true);
        point.as_bytes().into()
    }
}
