//! Unguessable tokens for sessions, links and idempotency keys.

/// Returns 128 random bits in hexadecimal.
pub(crate) fn random_token() -> String {
    hex::encode(rand::random::<[u8; 16]>())
}
