//! Recognises the offices in a cell such as `Secretary, board`.

use crate::fold::{is_listed, key, words};

/// The presets' name of each office, and other words for it.
const SYNONYMS: [(&str, &str); 4] = [
    (
        "chair",
        "chair chairman chairwoman chairperson cochair president copresident presidente presidenta presidencia \
         clubchair clubpresident 1vorsitzender 1vorsitzende vorsitz vorsitzender vorsitzende voorzitter",
    ),
    (
        "secretary",
        "secretary honsecretary honsec companysecretary secretario secretaria secretaire schriftfuhrer \
         schriftfuhrerin secretaris honorarysecretary clubsecretary generalsecretary",
    ),
    (
        "treasurer",
        "treasurer hontreasurer cotreasurer tesorero tesorera tesoreria tresorier tresoriere kassenwart \
         kassenwartin schatzmeister schatzmeisterin penningmeester honorarytreasurer clubtreasurer \
         kassierer kassiererin",
    ),
    ("board", BOARD),
];
pub const BOARD: &str = "board boardmember boardofdirectors director directors directoratlarge memberatlarge trustee \
    committee committeemember junta juntadirectiva consejo consejorector consejero consejera vocal vorstand \
    vorstandsmitglied administrateur administratrice bestuur bestuurslid managementcommittee boardoftrustees \
    beisitzer beisitzerin";
const NO_OFFICE: &str =
    "member members ordinarymember none no na socio socia miembro ninguno mitglied membre lid";

/// One of the offices in a cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ListedOffice {
    /// Has the presets' name, such as `chair` for `President`.
    Usual(&'static str),
    /// As it was written. It may be a job or a kind of membership instead.
    Other(String),
}

fn usual(word: &str) -> Option<ListedOffice> {
    let found = SYNONYMS.iter().find(|(_, all)| is_listed(all, word));
    found.map(|(name, _)| ListedOffice::Usual(name))
}

/// Reads `Board member` as one office, and `Secretary-Treasurer` as two. `Vice chair` is none of the usual ones.
fn all_usual(part: &str) -> Option<Vec<ListedOffice>> {
    if let Some(office) = usual(&key(part)) {
        return Some(vec![office]);
    }
    let mut words = words(part);
    words.retain(|word| !is_listed("and of the member y und et", word));
    words.iter().map(|word| usual(word)).collect()
}

fn title(part: &str) -> Vec<ListedOffice> {
    all_usual(part).unwrap_or_else(|| vec![ListedOffice::Other(part.trim().to_owned())])
}

/// Splits `Vice chair and director`, but not `Health and safety officer`.
fn pair(part: &str) -> Option<Vec<ListedOffice>> {
    let mut joins = [" and ", " & ", " y "].into_iter();
    let (first, second) = joins.find_map(|join| part.split_once(join))?;
    let has_usual = all_usual(first).is_some() || all_usual(second).is_some();
    has_usual.then(|| [title(first), title(second)].concat())
}

/// Splits `Director (Vice chair)` and `Chair (2025)`. Other words in brackets change the title, as in `Treasurer (former)`.
fn split_brackets(part: &str) -> Vec<&str> {
    let pieces: Vec<_> = part.split(['(', ')']).collect();
    let is_remark = |inner: &&str| {
        let words = words(inner);
        let has_word = words
            .iter()
            .any(|word| word.len() > 1 && word.contains(char::is_alphabetic));
        has_word && words.iter().all(|word| usual(word).is_none())
    };
    if pieces.get(1).is_some_and(is_remark) {
        vec![part]
    } else {
        pieces
    }
}

pub(crate) fn offices_in(cell: &str) -> Vec<ListedOffice> {
    let mut all = Vec::new();
    if is_listed(NO_OFFICE, &key(cell)) {
        return all;
    }
    for part in cell
        .split([',', ';', '/', '+', '\n'])
        .flat_map(split_brackets)
    {
        // A single letter is an ending, as in `Tesorero/a`.
        let is_ending = part.trim().len() < 2;
        if is_ending || is_listed(NO_OFFICE, &key(part)) {
            continue;
        }
        all.extend(pair(part).unwrap_or_else(|| title(part)));
    }
    all
}

/// Whether a cell has nothing that could be a kind of membership, such as `Junior`.
pub(crate) fn has_only_usual(cell: &str) -> bool {
    let offices = offices_in(cell);
    offices
        .iter()
        .all(|office| matches!(office, ListedOffice::Usual(_)))
}
