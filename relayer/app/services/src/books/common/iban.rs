//! Finds a mistyped IBAN in bank details, which are free text and needn't contain one.

use ::iban::{Iban, ParseIbanError};

/// The lengths of the shortest and the longest IBAN.
const MIN_LENGTH: usize = 15;
const MAX_LENGTH: usize = 34;
/// With fewer digits, a text is more likely an address or a name.
const MIN_DIGITS: usize = 10;

/// Returns the first text that looks like an IBAN, but has wrong check digits or the wrong form for its country.
pub(crate) fn wrong_iban(details: &str) -> Option<String> {
    let ends_number = |character: char| {
        let is_space = character.is_whitespace() && !character.is_control();
        !(character.is_alphanumeric() || is_space || matches!(character, '-' | '.'))
    };
    details.split(ends_number).find_map(|part| {
        let part = part.to_uppercase();
        let groups = part.split(|character: char| !character.is_alphanumeric());
        let groups = groups.map(|group| group.strip_prefix("IBAN").unwrap_or(group));
        let groups: Vec<_> = groups.filter(|group| !group.is_empty()).collect();
        let mut rest = groups.as_slice();
        while !rest.is_empty() {
            let valid = valid_groups(rest);
            if valid.is_none()
                && let Some(wrong) = lookalike(rest)
            {
                return Some(wrong);
            }
            rest = &rest[valid.unwrap_or(1)..];
        }
        None
    })
}

/// Returns how many of the first groups form a valid IBAN.
fn valid_groups(groups: &[&str]) -> Option<usize> {
    (1..=groups.len().min(MAX_LENGTH))
        .find(|count| groups[..*count].concat().parse::<Iban>().is_ok())
}

fn lookalike(groups: &[&str]) -> Option<String> {
    let has_digit = |group: &str| group.contains(|character: char| character.is_ascii_digit());
    // Some countries put four letters for the bank after the check digits.
    let belongs = |(place, group): &(usize, &&str)| {
        has_digit(group) || *place == 0 || *place == 1 && group.len() == 4
    };
    let number = groups.iter().enumerate().take_while(belongs);
    let number: Vec<_> = number.map(|(_, group)| *group).collect();
    let joined = number.concat();
    let digits = joined.bytes().filter(u8::is_ascii_digit).count();
    let has_check_digits = joined.get(2..4)?.bytes().all(|byte| byte.is_ascii_digit());
    let is_postcode = number
        .get(1)
        .is_some_and(|group| matches!(group.as_bytes(), [b'0'..=b'9', b'A'..=b'Z', b'A'..=b'Z']));
    // A state and its ZIP code, as in `MD 21201`.
    let is_zip_code =
        matches!(number[..], [state, code, ..] if state.len() == 2 && code.len() == 5);
    let is_creditor_id = joined.get(4..7) == Some("ZZZ");
    // Only these countries' IBANs fall below the minimum when digits are missing. Others' VAT numbers are that short.
    let missing = if matches!(joined.get(..2)?, "NO" | "BE") {
        2
    } else {
        0
    };
    let looks_like_one = has_check_digits
        && joined.len() + missing >= MIN_LENGTH
        && digits >= MIN_DIGITS
        && !is_postcode
        && !is_zip_code
        && !is_creditor_id
        && uses_ibans(joined.get(..2)?);
    looks_like_one.then(|| number.join(" "))
}

/// The library names an unknown country only once the check digits are right, so this tries them all.
fn uses_ibans(country: &str) -> bool {
    (2..=98).any(|check| {
        let sample = format!("{country}{check:02}00000000000").parse::<Iban>();
        matches!(sample, Ok(_) | Err(ParseIbanError::InvalidBban(_)))
    })
}
