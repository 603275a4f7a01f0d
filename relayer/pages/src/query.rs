//! Matches text against what a visitor typed into a search box.

use std::collections::HashSet;

use folkmoot_chain::folded;
use folkmoot_input::clean;
use unicode_normalization::UnicodeNormalization;

/// Words that must all occur, in any order. Case and accents don't matter.
pub(crate) struct Query(Vec<String>);

impl Query {
    pub(crate) fn new(typed: &str) -> Self {
        let typed = simplified(&clean(typed));
        let mut words: Vec<_> = typed.split_whitespace().map(str::to_owned).collect();
        words.sort_unstable();
        words.dedup();
        Self(words)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether each word occurs in at least one of the texts. An empty query matches everything.
    pub(crate) fn matches(&self, texts: &[&str]) -> bool {
        self.is_empty() || {
            let text = simplified(&texts.join(" "));
            self.0.iter().all(|word| text.contains(word))
        }
    }
}

/// Returns the whole words of a text, without case or accents.
pub(crate) fn words_of(text: &str) -> HashSet<String> {
    let text = simplified(text);
    let words = text.split(|character: char| !character.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

fn simplified(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    // Only these marks are accents. Those of other scripts are often vowels.
    let is_accent = |mark: &char| ('\u{300}'..='\u{36f}').contains(mark);
    folded(text).nfd().filter(|one| !is_accent(one)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_match_in_any_order_without_case_or_accents() {
        let texts = ["Welcome José Núñez", "He drives Ann’s electric van"];
        for (typed, is_match) in [
            ("jose", true),
            ("NUÑEZ van", true),
            (" van  electric ", true),
            ("ann's", true),
            ("", true),
            ("van diesel", false),
        ] {
            assert_eq!(Query::new(typed).matches(&texts), is_match, "{typed}");
        }
    }
}
