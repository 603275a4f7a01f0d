//! The reference that a member puts on a transfer. It is an ISO 11649 creditor reference, whose check digits keep a
//! mistyped one from crediting somebody else.

use folkmoot_rules::SeatId;
use sha2::{Digest, Sha256};

/// The digits after `RF`: two check digits, three for the group, and at least five for the member.
const MIN_DIGITS: usize = 10;
const MAX_DIGITS: usize = 15;

fn digits(group: &str, seat: SeatId) -> String {
    let hash = Sha256::digest(group);
    let code = u16::from_be_bytes([hash[0], hash[1]]) % 900 + 100;
    let body = format!("{code}{:05}", seat.0);
    // The standard moves `RF00` to the end, and writes it as 271500.
    let checked = body.bytes().chain(*b"271500");
    let remainder = checked.fold(0, |rest, digit| (rest * 10 + u32::from(digit - b'0')) % 97);
    format!("{:02}{body}", 98 - remainder)
}

/// Returns a reference in groups of four, such as `RF18 5390 0007`.
pub(super) fn of(group: &str, seat: SeatId) -> String {
    let characters = Vec::from_iter(format!("RF{}", digits(group, seat)).chars());
    Vec::from_iter(characters.chunks(4).map(String::from_iter)).join(" ")
}

/// Finds a member's reference in a bank's description, whatever the bank has done to its case and spaces.
pub(super) fn find(group: &str, description: &str) -> Option<SeatId> {
    let mut text = description.to_ascii_uppercase();
    text.retain(|character| character.is_ascii_alphanumeric());
    text.split("RF").skip(1).find_map(|rest| {
        (MIN_DIGITS..=MAX_DIGITS).find_map(|length| {
            let seat = SeatId(rest.get(5..length)?.parse().ok()?);
            (digits(group, seat) == rest[..length]).then_some(seat)
        })
    })
}
