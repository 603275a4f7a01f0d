//! The short code that stands for a key, and that a member can read to somebody.

use folkmoot_api::wallet::Wallet;
use sha2::{Digest, Sha256};

/// Crockford's base 32, which has no letters that look or sound like digits.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Twelve characters are 60 bits of the key's hash. Finding another key with the same code would take 2^60 tries.
const LENGTH: usize = 12;

/// Returns a key's code, such as `7KQ2-M9XD-04TB`.
pub fn short_code(wallet: &Wallet) -> String {
    code_of(&wallet.key().to_ascii_lowercase())
}

/// Returns the start of a text's hash, in characters that are easy to type.
pub fn code_of(text: &str) -> String {
    let hash = Sha256::digest(text);
    let characters = hash
        .iter()
        .take(LENGTH)
        .map(|byte| ALPHABET[usize::from(byte % 32)]);
    let characters: Vec<u8> = characters.collect();
    characters
        .chunks(4)
        .map(String::from_utf8_lossy)
        .collect::<Vec<_>>()
        .join("-")
}

/// Reads a code as somebody who heard it would type it.
pub fn normalised(typed: &str) -> String {
    let characters = typed.chars().filter(char::is_ascii_alphanumeric);
    let characters = characters.map(|character| match character.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        other => other,
    });
    characters.collect()
}
