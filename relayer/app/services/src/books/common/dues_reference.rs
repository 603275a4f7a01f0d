//! The reference that a member puts on a transfer. It is an ISO 11649 creditor reference, whose check digits keep a
//! mistyped one from crediting somebody else.

use folkmoot_rules::SeatId;
use sha2::{Digest, Sha256};

use crate::base::people::invited;

/// The digits after `RF`: two check digits, three for the group, and at least five for the member.
const MIN_DIGITS: usize = 10;
/// The length for an invited person.
const MAX_DIGITS: usize = 15;
/// A British transfer has room for 18 characters.
const MAX_PRINTED: usize = 18;

fn code_of(group: &str) -> u16 {
    let hash = Sha256::digest(group);
    u16::from_be_bytes([hash[0], hash[1]]) % 900 + 100
}

fn digits(code: u16, seat: SeatId) -> String {
    let body = format!("{code}{:05}", seat.0);
    // The standard moves `RF00` to the end, and writes it as 271500.
    let checked = body.bytes().chain(*b"271500");
    let remainder = checked.fold(0, |rest, digit| (rest * 10 + u32::from(digit - b'0')) % 97);
    format!("{:02}{body}", 98 - remainder)
}

/// Returns a reference in groups of four, such as `RF18 5390 0007`. Programs get this form, and people [`printed`]'s.
pub(crate) fn of(group: &str, seat: SeatId) -> String {
    let compact = format!("RF{}", digits(code_of(group), seat));
    let characters: Vec<_> = compact.chars().collect();
    let groups: Vec<_> = characters.chunks(4).map(String::from_iter).collect();
    groups.join(" ")
}

/// Returns a reference as a payer should type it: without its spaces if a bank would otherwise cut it short.
pub fn printed(reference: &str) -> String {
    if reference.len() > MAX_PRINTED {
        reference.replace(' ', "")
    } else {
        reference.to_owned()
    }
}

/// Returns the group's code and the member of each reference, whatever the bank has done to its case and spaces.
fn read_all(description: &str) -> Vec<(u16, SeatId)> {
    let mut text = description.to_ascii_uppercase();
    text.retain(|character| character.is_ascii_alphanumeric());
    let references = text.split("RF").skip(1).filter_map(|rest| {
        let code: u16 = rest.get(2..5)?.parse().ok()?;
        let read = |length: usize| {
            let seat = SeatId(rest.get(5..length)?.parse().ok()?);
            (digits(code, seat) == rest[..length]).then_some(seat)
        };
        // The start of a long reference can have valid check digits by chance.
        let invitee = read(MAX_DIGITS).filter(|number| *number >= invited::FIRST);
        let seat = invitee.or_else(|| (MIN_DIGITS..MAX_DIGITS).find_map(read))?;
        Some((code, seat))
    });
    let mut all: Vec<_> = references.collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Returns the members whose references are in a bank's description.
pub(crate) fn find(group: &str, description: &str) -> Vec<SeatId> {
    let all = read_all(description).into_iter();
    let own = all.filter(|(code, _)| *code == code_of(group));
    own.map(|(_, seat)| seat).collect()
}

/// Whether a description has this member's reference, and no other.
pub(crate) fn is_only(description: &str, member: SeatId) -> bool {
    matches!(read_all(description).as_slice(), [(_, seat)] if *seat == member)
}
