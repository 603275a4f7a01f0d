//! Random secrets, and the hashes under which they are stored.

use sha2::{Digest, Sha256};

/// Returns 128 random bits in hexadecimal.
pub fn random_token() -> String {
    hex::encode(rand::random::<[u8; 16]>())
}

/// Returns a token's SHA-256 hash in hexadecimal, which is safe to store and to show.
pub fn id_of(token: &str) -> String {
    hex::encode(Sha256::digest(token))
}
