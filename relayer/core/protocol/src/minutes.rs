//! The text with which a meeting's chair and secretary sign its minutes.

use folkmoot_rules::SeatId;
use sha2::{Digest, Sha256};

/// Returns the text to sign as `office`, which is `chair` or `secretary`. Its format can never change.
pub fn signed_text(group: &str, seat: SeatId, office: &str, minutes: &str) -> String {
    let hash = Sha256::digest(minutes);
    format!(
        "Folkmoot minutes\nGroup: {group}\nSeat: {seat}\nSigned as: {office}\nSHA-256: {hash:x}"
    )
}
