//! Compares headings and labels with lists of words, ignoring case, accents and punctuation.

use unicode_normalization::UnicodeNormalization;

/// A listed word with fewer bytes than this counts only as a whole word. `fee` must not match `coffee`.
const MIN_STEM: usize = 5;

/// Returns the words in lower case and without accents. `NetAmount` and `Address1` have two words each.
pub fn words(text: &str) -> Vec<String> {
    let is_accent = |mark: &char| ('\u{300}'..='\u{36f}').contains(mark);
    let plain: String = if text.is_ascii() {
        text.to_owned()
    } else {
        text.nfd().filter(|one| !is_accent(one)).nfc().collect()
    };
    let mut spaced = String::with_capacity(plain.len());
    let mut previous = ' ';
    for character in plain.chars() {
        let starts_word = previous.is_lowercase() && character.is_uppercase()
            || previous.is_numeric() != character.is_numeric();
        spaced.extend(starts_word.then_some(' '));
        for lower in character.to_lowercase() {
            match lower {
                'ß' => spaced.push_str("ss"),
                'æ' => spaced.push_str("ae"),
                'ø' => spaced.push('o'),
                'ł' => spaced.push('l'),
                'ı' => spaced.push('i'),
                _ if lower.is_alphanumeric() => spaced.push(lower),
                _ => spaced.push(' '),
            }
        }
        previous = character;
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Returns the [`words`] joined without spaces.
pub fn key(text: &str) -> String {
    words(text).concat()
}

/// Whether a list of words, separated by spaces, has this word.
pub fn is_listed(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|listed| listed == word)
}

/// Whether any listed word is among `words`. A long one may also be part of a compound, or span several words.
pub fn mentions(words: &[String], list: &str) -> bool {
    let joined = words.concat();
    list.split_ascii_whitespace().any(|listed| {
        listed.len() >= MIN_STEM && joined.contains(listed)
            || words.iter().any(|word| word == listed)
    })
}
