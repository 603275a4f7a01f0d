//! Finds the member who made a transfer.

use std::collections::HashMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::dues_reference;
use crate::query::simplified;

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
pub(super) fn suggests_dues(description: &str) -> bool {
    words_in_order(description).iter().any(|word| {
        let digits = word.strip_prefix("rf").unwrap_or_default();
        digits.starts_with(|first: char| first.is_ascii_digit())
            || DUES
                .iter()
                .any(|dues| word == dues || dues.len() > 4 && word.contains(dues))
    })
}

/// Returns the words of a text in order, without case or accents.
pub(super) fn words_in_order(text: &str) -> Vec<String> {
    let text = simplified(text);
    let words = text.split(|character: char| !character.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// The members' names, indexed so that a row costs the same in a group of any size.
pub(super) struct Payers<'a> {
    group: &'a Group,
    /// The members who have each name, by its sorted words.
    by_name: HashMap<Vec<String>, Vec<SeatId>>,
    /// The most words in a name.
    longest: usize,
}

impl<'a> Payers<'a> {
    pub(super) fn new(group: &'a Group) -> Self {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::new();
        for member in group.state.seats.held() {
            let mut name = words_in_order(&member.name);
            name.sort_unstable();
            by_name.entry(name).or_default().push(member.seat);
        }
        let longest = by_name.keys().map(Vec::len).max().unwrap_or_default();
        Self {
            group,
            by_name,
            longest,
        }
    }

    /// Returns the member whose reference a description has, or else the only one whose whole name it has in one piece.
    pub(super) fn find(&self, description: &str) -> Option<SeatId> {
        let by_reference = dues_reference::find(self.group.address(), description);
        if let Some(seat) = by_reference.filter(|seat| self.group.state.seats.get(*seat).is_some())
        {
            return Some(seat);
        }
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
        named.first().copied().filter(|_| named.len() == 1)
    }

    /// Banks put the surname first or last, and may add a middle initial.
    fn called(&self, words: &[String]) -> Vec<SeatId> {
        let mut forms = vec![words.to_vec()];
        if let [first, initial, last] = words
            && initial.chars().count() == 1
        {
            forms.push(vec![first.clone(), last.clone()]);
        }
        forms.iter_mut().for_each(|name| name.sort_unstable());
        let members = forms.iter().filter_map(|name| self.by_name.get(name));
        members.flatten().copied().collect()
    }
}
