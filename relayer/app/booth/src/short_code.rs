//! Hashes that are short enough for people to compare. These formats must never change.

use sha2::{Digest, Sha256};

/// Crockford's Base32, as in a teller's code.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Identifies a ballot by 80 bits of the hash of its encrypted marks. It reveals nothing about the choice.
#[must_use]
pub fn tracking_code(marks: &[u8]) -> String {
    short_code(16, &[b"folkmoot tracking code 1", marks])
}

/// Has 140 bits, because a host that shows two tellers different data needs only a collision.
pub(crate) fn fingerprint(parts: &[&[u8]]) -> String {
    short_code(28, parts)
}

/// Compares two codes, ignoring case, separators and look-alike letters.
pub(crate) fn is_same_code(one: &str, other: &str) -> bool {
    symbols(one).eq(symbols(other))
}

fn symbols(code: &str) -> impl Iterator<Item = u8> {
    let symbols = code.bytes().filter(u8::is_ascii_alphanumeric);
    symbols.map(|symbol| match symbol.to_ascii_uppercase() {
        b'O' => b'0',
        b'I' | b'L' => b'1',
        other => other,
    })
}

fn short_code(length: usize, parts: &[&[u8]]) -> String {
    let mut code = String::new();
    for (index, byte) in Sha256::digest(parts.concat())
        .iter()
        .take(length)
        .enumerate()
    {
        if index > 0 && index.is_multiple_of(4) {
            code.push('-');
        }
        code.push(ALPHABET[usize::from(byte % 32)].into());
    }
    code
}
