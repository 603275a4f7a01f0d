//! Names the fields that hold the answers about a list of people.

use sha2::{Digest, Sha256};

/// Starts the name of every field that holds an answer.
pub(crate) const LIST_ANSWER: &str = "members-answer-";

/// Names a field after its subject, so that an answer about one list isn't applied to something else in the next.
pub(super) fn answer_field(subject: &str) -> String {
    let hash = format!("{:x}", Sha256::digest(subject));
    format!("{LIST_ANSWER}{}", &hash[..12])
}
