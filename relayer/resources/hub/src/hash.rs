//! The hash function of the log, and of other stored digests.

use sha2::{Digest, Sha256};

/// Returns the SHA-256 of a text, in hex.
pub(crate) fn digest(text: &str) -> String {
    format!("{:x}", Sha256::digest(text))
}
