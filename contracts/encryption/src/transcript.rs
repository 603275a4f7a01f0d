//! Merlin transcripts as proof contexts, as hashes, and as the source of derived randomness.

use merlin::Transcript;
use rand_chacha::ChaCha20Rng;
use rand_chacha::rand_core::SeedableRng;

/// Returns a copy of the transcript for one of several numbered items.
pub(crate) fn fork(transcript: &Transcript, label: &'static [u8], index: usize) -> Transcript {
    let mut fork = transcript.clone();
    fork.append_u64(label, index as u64);
    fork
}

pub(crate) fn digest(mut transcript: Transcript) -> [u8; 32] {
    let mut digest = [0; 32];
    transcript.challenge_bytes(b"digest", &mut digest);
    digest
}

/// Derives randomness from a secret and a statement.
///
/// The statement must hold everything that the randomness will be used with. Two different
/// proofs with the same nonce reveal their secret.
pub(crate) fn derive_rng(mut statement: Transcript, secret: &[u8]) -> ChaCha20Rng {
    statement.append_message(b"secret", secret);
    ChaCha20Rng::from_seed(digest(statement))
}
