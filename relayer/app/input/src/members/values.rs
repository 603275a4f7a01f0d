//! Recognises what a cell holds.

use folkmoot_api::limits::MAX_WEIGHT;
use folkmoot_api::msg::Standing;

pub const YES: &str = "yes y true x 1 si ja oui";
pub const NO: &str = "no n false 0 nein non nee";

/// A run of letters and digits this long is meant as an address, even if it is mistyped.
const MIN_ADDRESS: usize = 30;

/// Splits `A+B` or `2of:A+B+C` into the number of signatures needed and the wallets. Returns `None` if the count is invalid.
pub fn split_wallets(text: &str) -> Option<(u8, Vec<&str>)> {
    let (signatures, wallets) = match text.split_once("of:") {
        Some((count, wallets)) => (count.parse().ok()?, wallets),
        None => (1, text),
    };
    Some((signatures, wallets.split('+').collect()))
}

/// Whether a word is meant as a wallet or another holder. The caller validates it.
pub(crate) fn is_wallet(word: &str) -> bool {
    let is_address = |part: &str| {
        let is_long = part.len() >= MIN_ADDRESS && part.bytes().any(|byte| byte.is_ascii_digit());
        is_long || part.starts_with("0x") || part.starts_with("0X")
    };
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"+:@".contains(&byte);
    word.bytes().all(is_allowed) && word.split(['+', ':', '@']).any(is_address)
}

/// Whether any word of a line is meant as a wallet.
pub(crate) fn has_wallet(line: &str) -> bool {
    line.split(|character: char| !character.is_ascii_alphanumeric())
        .any(is_wallet)
}

/// Whether any cell of a list is a wallet. The long ids in the exports of other programs aren't.
pub(crate) fn has_wallet_cell(text: &str) -> bool {
    let is_id = |word: &str| word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let mut words = text.split(|one: char| one.is_whitespace() || ",;|=\"'".contains(one));
    words.any(|word| is_wallet(word) && !is_id(word))
}

/// Finds the email addresses in a text.
pub fn emails(text: &str) -> impl Iterator<Item = &str> {
    let is_email = |word: &&str| {
        word.rsplit_once(['@', '＠']).is_some_and(|(user, host)| {
            let ending = host.rsplit_once('.').map_or("", |(_, ending)| ending);
            !user.is_empty() && ending.len() >= 2 && ending.starts_with(char::is_alphabetic)
        })
    };
    text.split(|character: char| character.is_whitespace() || "<>()[],;:|\"".contains(character))
        .map(|word| word.trim_end_matches('.'))
        .filter(is_email)
}

/// Whether a name has a complete email address in it, even one with stray spaces, such as `ann@example .org`.
///
/// Use this check for the name of a group, which may be called `bikes@work`. Use [`has_email`] for a person.
pub fn has_full_email(name: &str) -> bool {
    let words: Vec<&str> = name.split_whitespace().collect();
    let closed = words.join(" ").replace(" .", ".");
    // Capitals suggest an ordinary name, such as `Ann @ St. Mary`.
    let joined = closed
        .replace(". ", ".")
        .replace(" @", "@")
        .replace("@ ", "@");
    emails(name).next().is_some()
        || emails(&closed).next().is_some()
        || emails(&joined).any(|address| !address.contains(char::is_uppercase))
}

/// Whether a name has an email address in it, even one that lacks its ending, such as `ann@example`.
pub fn has_email(name: &str) -> bool {
    let is_lower_case = |part: &str| {
        let is_allowed = |character: char| {
            character.is_ascii_lowercase()
                || character.is_ascii_digit()
                || "._-+".contains(character)
        };
        part.len() >= 3 && part.chars().all(is_allowed)
    };
    let words =
        name.split(|character: char| character.is_whitespace() || "<>(),;".contains(character));
    let mut parts = words.filter_map(|word| word.split_once('@'));
    has_full_email(name) || parts.any(|(user, host)| is_lower_case(user) && is_lower_case(host))
}

/// Whether a cell of an email column is meant as an address, even a mistyped one such as `ann.example.org`. A note such as
/// `by post` isn't.
pub(crate) fn is_meant_as_email(cell: &str) -> bool {
    let starts_with_letters =
        |rest: &str| rest.chars().take_while(char::is_ascii_alphabetic).count() >= 2;
    cell.contains(['@', '＠']) || is_error(cell) || cell.split('.').skip(1).any(starts_with_letters)
}

/// Whether a cell is a spreadsheet's error value, such as `#REF!`, `#¿NOMBRE?` or `#N/A`.
pub(crate) fn is_error(cell: &str) -> bool {
    let is_code = |code: &str| code.ends_with(['!', '?']) || ["N/A", "N/D", "NV"].contains(&code);
    cell.strip_prefix('#').is_some_and(is_code) && !cell.contains(char::is_lowercase)
}

pub fn standing(cell: &str) -> Option<Standing> {
    match cell.to_lowercase().as_str() {
        "core" => Some(Standing::Core),
        "contributor" | "colaborador" | "colaboradora" => Some(Standing::Contributor),
        "observer" | "observador" | "observadora" => Some(Standing::Observer),
        _ => None,
    }
}

/// Like [`standing`], but also reads plurals such as `Observers`. Outside a table, a plural could be part of a name.
pub(crate) fn standing_in_table(cell: &str) -> Option<Standing> {
    let cell = cell.to_lowercase();
    let mut endings = ["", "s", "es"].into_iter();
    endings.find_map(|ending| standing(cell.strip_suffix(ending)?))
}

/// Whether a cell of a table names a contributor or an observer.
pub(crate) fn is_non_voting(cell: &str) -> bool {
    standing_in_table(cell).is_some_and(|standing| !standing.is_core())
}

/// Reads a whole number, which a spreadsheet may have written as `5.0` or `5,00`.
pub fn weight(cell: &str) -> Option<u64> {
    let whole = match cell.split_once(['.', ',']) {
        Some((whole, "0" | "00")) => whole,
        _ => cell,
    };
    let weight = whole.parse().ok();
    weight.filter(|weight| (1..=MAX_WEIGHT).contains(weight))
}
