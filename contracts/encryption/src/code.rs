//! The printed code from which all of a teller's secrets derive.

use std::fmt;
use std::str::FromStr;

use sha2::{Digest, Sha256};
use zeroize::Zeroizing;

use crate::error::{Error, Result};

/// Crockford's Base32, which leaves out I, L, O and U.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const ENTROPY_LEN: usize = 16;
/// The entropy and a four-byte checksum.
const PAYLOAD_LEN: usize = 20;
const SYMBOLS: usize = PAYLOAD_LEN * 8 / 5;
const GROUP: usize = 4;

/// A teller's 128-bit secret. It is zeroized on drop, and `Debug` doesn't show it.
///
/// Parsing ignores case, spaces and dashes, and reads O as 0, and I and L as 1.
#[derive(Clone)]
pub struct TellerCode(Zeroizing<[u8; ENTROPY_LEN]>);

impl TellerCode {
    /// The bytes must come from a cryptographically secure random generator.
    pub fn from_entropy(entropy: [u8; 16]) -> Self {
        Self(Zeroizing::new(entropy))
    }

    /// Returns eight groups of four characters, including a checksum. The text is secret.
    pub fn printed(&self) -> String {
        let payload = self.payload();
        let bit = |at: usize| (payload[at / 8] >> (7 - at % 8)) & 1;
        let mut text = String::with_capacity(SYMBOLS + SYMBOLS / GROUP);
        for index in 0..SYMBOLS {
            if index > 0 && index.is_multiple_of(GROUP) {
                text.push('-');
            }
            let value = (0..5).fold(0, |value, offset| (value << 1) | bit(5 * index + offset));
            text.push(ALPHABET[usize::from(value)].into());
        }
        text
    }

    pub(crate) fn secret(&self) -> &[u8] {
        &*self.0
    }

    fn payload(&self) -> Zeroizing<[u8; PAYLOAD_LEN]> {
        let hash = Sha256::new_with_prefix(b"folkmoot teller code v1")
            .chain_update(self.secret())
            .finalize();
        let mut payload = Zeroizing::new([0; PAYLOAD_LEN]);
        payload[..ENTROPY_LEN].copy_from_slice(self.secret());
        payload[ENTROPY_LEN..].copy_from_slice(&hash[..PAYLOAD_LEN - ENTROPY_LEN]);
        payload
    }
}

impl FromStr for TellerCode {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let symbols = text.chars().filter(|&symbol| !is_separator(symbol));
        let actual = symbols.clone().count();
        if actual != SYMBOLS {
            return Err(Error::CodeLength {
                expected: SYMBOLS,
                actual,
            });
        }
        let mut payload = Zeroizing::new([0; PAYLOAD_LEN]);
        for (index, symbol) in symbols.enumerate() {
            let value = value_of(symbol).ok_or(Error::CodeTypo)?;
            for offset in 0..5 {
                let at = 5 * index + offset;
                payload[at / 8] |= ((value >> (4 - offset)) & 1) << (7 - at % 8);
            }
        }
        let code = Self::from_entropy(std::array::from_fn(|index| payload[index]));
        if code.payload() != payload {
            return Err(Error::CodeTypo);
        }
        Ok(code)
    }
}

impl fmt::Debug for TellerCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("TellerCode(redacted)")
    }
}

/// Includes the typographic dashes that phones and word processors substitute.
fn is_separator(symbol: char) -> bool {
    symbol.is_whitespace() || matches!(symbol, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

fn value_of(symbol: char) -> Option<u8> {
    match symbol.to_ascii_uppercase() {
        'O' => Some(0),
        'I' | 'L' => Some(1),
        symbol => (0..32).find(|&value| char::from(ALPHABET[usize::from(value)]) == symbol),
    }
}
