//! Matches text against what a visitor typed into a search box.

use std::collections::{BTreeSet, HashSet};

use folkmoot_chain::folded;
use folkmoot_input::clean;
use unicode_normalization::UnicodeNormalization;

/// The most characters in a term of the full-text index. A longer word is indexed by its start.
const MAX_TERM_CHARS: usize = 40;
/// The most terms that one search looks up in the index.
const MAX_QUERY_TERMS: usize = 32;
/// Where Thai begins. Several scripts from here on put no spaces between words.
const FIRST_UNSPACED: char = '\u{e00}';

/// Words that must all occur, in any order. Case and accents don't matter.
pub struct Query(Vec<String>);

impl Query {
    pub fn new(typed: &str) -> Self {
        let typed = simplified(&clean(typed));
        let mut words: Vec<_> = typed.split_whitespace().map(str::to_owned).collect();
        words.sort_unstable();
        words.dedup();
        Self(words)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the words, each already [`simplified`].
    pub fn words(&self) -> &[String] {
        &self.0
    }

    /// Returns the prefixes to look up in a full-text index. Check the results with [`Self::matches`].
    pub fn terms(&self) -> Vec<String> {
        let mut terms = terms_of(&self.0.join(" "));
        terms.truncate(MAX_QUERY_TERMS);
        terms
    }

    /// Whether each word occurs in at least one of the texts. An empty query matches everything.
    pub fn matches(&self, texts: &[&str]) -> bool {
        self.is_empty() || {
            let texts: Vec<_> = texts.iter().copied().map(simplified).collect();
            self.0
                .iter()
                .all(|word| texts.iter().any(|text| text.contains(word)))
        }
    }
}

/// Returns the whole words of a text, without case or accents.
pub fn words_of(text: &str) -> HashSet<String> {
    let text = simplified(text);
    let words = text.split(|character: char| !character.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Returns a text's distinct terms for a full-text index: its words, and each emoji or character of a script without
/// spaces. The terms are stored, so a change here needs a migration that clears them.
pub(crate) fn terms_of(text: &str) -> Vec<String> {
    let text = simplified(text);
    let words = text
        .split(|one: char| one >= FIRST_UNSPACED || !one.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(|word| word.chars().take(MAX_TERM_CHARS).collect::<String>());
    let characters = text
        .chars()
        .filter(|one| *one >= FIRST_UNSPACED && !one.is_whitespace());
    words
        .chain(characters.map(String::from))
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

/// Returns a text without case or accents, for matching and sorting.
pub fn simplified(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    // Normalising is slow, and most words of a Latin script don't need it.
    let mut all = String::with_capacity(text.len());
    for word in text.split_inclusive(' ') {
        if word.is_ascii() {
            all.push_str(word);
        } else {
            all.push_str(&normalised(word));
        }
    }
    all.make_ascii_lowercase();
    all
}

pub fn normalised(text: &str) -> String {
    // Only these marks are accents. Those of other scripts are often vowels.
    let is_accent = |mark: &char| ('\u{300}'..='\u{36f}').contains(mark);
    folded(text).nfd().filter(|one| !is_accent(one)).collect()
}
