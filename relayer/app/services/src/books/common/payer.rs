//! Finds the member who made a transfer.

use std::collections::HashMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::dues_reference;
use crate::base::people::invited;
use crate::base::query::simplified;

/// After a name, these words make it a street or a building.
const PLACE_AFTER: [&str; 20] = [
    "road", "rd", "street", "st", "lane", "ln", "avenue", "ave", "way", "drive", "close", "court",
    "place", "square", "house", "strasse", "str", "weg", "platz", "allee",
];
/// Before a name, these do.
const PLACE_BEFORE: [&str; 10] = [
    "calle", "avenida", "avda", "av", "plaza", "paseo", "carrer", "rue", "rua", "piazza",
];

/// The words for dues, in several languages. A longer one may be part of a compound, as in `Jahresbeitrag`.
const DUES: [&str; 9] = [
    "dues",
    "subs",
    "subscription",
    "member",
    "cuota",
    "beitrag",
    "cotisation",
    "contributie",
    "mensalidade",
];

/// Whether a transfer's wording mentions dues, or has something like a dues reference.
pub(crate) fn suggests_dues(description: &str) -> bool {
    words_in_order(description).iter().any(|word| {
        let digits = word.strip_prefix("rf").unwrap_or_default();
        digits.starts_with(|first: char| first.is_ascii_digit())
            || DUES
                .iter()
                .any(|dues| word == dues || dues.len() > 4 && word.contains(dues))
    })
}

/// Returns the words of a text in order, without case or accents.
pub(crate) fn words_in_order(text: &str) -> Vec<String> {
    let text = simplified(text);
    let words = text.split(|character: char| !character.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Returns the members and invited people whose references are in a description.
pub(crate) fn by_reference(group: &Group, description: &str) -> Vec<SeatId> {
    let mut all = dues_reference::find(group.address(), description);
    all.retain(|number| invited::is_known(group, *number));
    all
}

/// Returns a name's words in any order and spelling. Banks write `Müller` as `MULLER` or `MUELLER`.
fn name_key(words: &[String]) -> Vec<String> {
    let plain = |word: &String| {
        word.replace("ae", "a")
            .replace("oe", "o")
            .replace("ue", "u")
    };
    let mut key: Vec<_> = words.iter().map(plain).collect();
    key.sort_unstable();
    key
}

/// The members' names, indexed so that a row costs the same in a group of any size.
pub(crate) struct Payers<'a> {
    group: &'a Group,
    /// The members who have each name, by its sorted words.
    by_name: HashMap<Vec<String>, Vec<SeatId>>,
    /// The most words in a name.
    longest: usize,
}

impl<'a> Payers<'a> {
    pub(crate) fn new(group: &'a Group) -> Self {
        let members = group.state.seats.held();
        Self::among(
            group,
            members
                .map(|member| (member.seat, member.name.as_str()))
                .collect(),
        )
    }

    pub(crate) fn among(group: &'a Group, names: Vec<(SeatId, &str)>) -> Self {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::new();
        for (number, name) in names {
            by_name
                .entry(name_key(&words_in_order(name)))
                .or_default()
                .push(number);
        }
        let longest = by_name.keys().map(Vec::len).max().unwrap_or_default();
        Self {
            group,
            by_name,
            longest,
        }
    }

    /// Returns the only member whose reference a description has, or else the only one whom it names.
    pub(crate) fn find(&self, description: &str) -> Option<SeatId> {
        let mut found = by_reference(self.group, description);
        if found.is_empty() {
            found = self.named(description);
        }
        found.first().copied().filter(|_| found.len() == 1)
    }

    /// Returns everybody whose whole name a description has in one piece.
    pub(crate) fn named(&self, description: &str) -> Vec<SeatId> {
        let words = words_in_order(description);
        let mut named = Vec::new();
        for start in 0..words.len() {
            for end in start + 1..=words.len().min(start + self.longest + 1) {
                let is_among = |word: Option<&String>, list: &[&str]| {
                    word.is_some_and(|word| list.contains(&word.as_str()))
                };
                if !is_among(words[..start].last(), &PLACE_BEFORE)
                    && !is_among(words.get(end), &PLACE_AFTER)
                {
                    named.extend(self.called(&words[start..end]));
                }
            }
        }
        named.sort_unstable();
        named.dedup();
        named
    }

    /// Banks put the surname first or last, and may add a middle initial.
    fn called(&self, words: &[String]) -> Vec<SeatId> {
        let mut forms = vec![words.to_vec()];
        if let [first, initial, last] = words
            && initial.chars().count() == 1
        {
            forms.push(vec![first.clone(), last.clone()]);
        }
        let members = forms
            .iter()
            .filter_map(|name| self.by_name.get(&name_key(name)));
        members.flatten().copied().collect()
    }
}
