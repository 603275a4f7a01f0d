//! Matches the words of a query against the words of a resource.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Endings of a plural and of its singular, in English and Spanish.
const PLURALS: [(&str, &str); 6] = [
    ("s", ""),
    ("es", ""),
    ("ies", "y"),
    ("ves", "f"),
    ("ves", "fe"),
    ("ces", "z"),
];
/// Shorter singulars would match too many unrelated words.
const MIN_SINGULAR: usize = 3;

/// People often leave these out of a word, and search for `wifi` or `obrien`.
const JOINERS: [char; 7] = ['-', '\u{2010}', '\u{2011}', '\'', '’', 'ʻ', 'ʼ'];

/// The searchable words of a resource.
pub(super) struct Text {
    /// Each word has a space before and after it.
    pub words: String,
    /// A Bloom filter of the words' starts, so that most texts are ruled out without being read.
    pub starts: u128,
}

impl Text {
    pub fn of(text: &str) -> Self {
        let mut all = words(text);
        if text.contains(JOINERS) {
            all.extend(words(&text.replace(JOINERS, "")));
        }
        if let Some(spelled_out) = spell_out(text) {
            all.extend(words(&spelled_out));
        }
        all.sort_unstable();
        all.dedup();
        Self {
            starts: all.iter().fold(0, |bits, word| bits | start_bits(word)),
            words: format!(" {} ", all.join(" ")),
        }
    }
}

/// The words of a query, each with the forms in which it may appear.
pub(super) struct Query(Vec<Vec<Form>>);

struct Form {
    text: String,
    start: u128,
}

impl Query {
    pub fn of(text: &str) -> Self {
        let mut all = words(text);
        all.sort_unstable();
        all.dedup();
        Self(all.iter().map(|word| forms(word)).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Takes the parts of a [`Text`], and calls `words` only if `starts` allows a match. Adds the number of bytes that it
    /// reads to `read`.
    pub fn matches<'t>(&self, starts: u128, words: impl Fn() -> &'t str, read: &mut usize) -> bool {
        let may_appear = |form: &Form| starts & form.start == form.start;
        let mut appears = |form: &Form| {
            may_appear(form) && {
                let text = words();
                *read += text.len();
                text.contains(&form.text)
            }
        };
        self.0.iter().all(|forms| forms.iter().any(may_appear))
            && self.0.iter().all(|forms| forms.iter().any(&mut appears))
    }
}

/// A word matches the start of a word, or a whole word in the other number. In a script without spaces, it matches anywhere.
fn forms(word: &str) -> Vec<Form> {
    if word.starts_with(is_unspaced) {
        let text = word.to_owned();
        return vec![Form { text, start: 0 }];
    }
    let form = |word: &str, end: &str| Form {
        text: format!(" {word}{end}"),
        start: start_bits(word),
    };
    let mut forms = vec![form(word, "")];
    for (plural, singular) in PLURALS {
        for (from, to) in [(plural, singular), (singular, plural)] {
            let stem = word.strip_suffix(from).filter(|_| !from.is_empty());
            let other = stem.map(|stem| format!("{stem}{to}"));
            let other = other.filter(|other| other.len().min(word.len()) >= MIN_SINGULAR);
            forms.extend(other.map(|other| form(&other, " ")));
        }
    }
    forms
}

fn start_bits(word: &str) -> u128 {
    word.as_bytes().get(..3).map_or(0, |start| {
        let bytes = (start.iter()).fold(0, |bytes, byte| bytes << 8 | u32::from(*byte));
        // Fibonacci hashing, whose high bits are well mixed.
        let hash = bytes.wrapping_mul(0x9e37_79b9);
        1 << (hash >> 25) | 1 << ((hash >> 18) % u128::BITS)
    })
}

/// Splits a text into words without case or accents.
fn words(text: &str) -> Vec<String> {
    let is_invisible = |letter| matches!(letter, '\u{ad}' | '\u{200c}' | '\u{200d}' | '\u{2060}');
    let letters = (text.nfkd().flat_map(char::to_lowercase))
        .filter(|letter| !is_combining_mark(*letter) && !is_invisible(*letter));
    let (mut spaced, mut was_unspaced) = (String::with_capacity(text.len()), false);
    for letter in letters {
        if std::mem::replace(&mut was_unspaced, is_unspaced(letter)) != is_unspaced(letter) {
            spaced.push(' ');
        }
        push_plain(&mut spaced, letter);
    }
    let words = spaced.split(|letter: char| !letter.is_alphanumeric());
    (words.filter(|word| !word.is_empty()).map(str::to_owned)).collect()
}

/// Replaces the letters that Unicode doesn't decompose, and katakana by hiragana.
fn push_plain(text: &mut String, letter: char) {
    const KANA_DISTANCE: u32 = 'ァ' as u32 - 'ぁ' as u32;
    match letter {
        'ß' => text.push_str("ss"),
        'æ' => text.push_str("ae"),
        'œ' => text.push_str("oe"),
        'þ' => text.push_str("th"),
        'ł' => text.push('l'),
        'ø' => text.push('o'),
        'ı' => text.push('i'),
        'đ' | 'ð' => text.push('d'),
        'ħ' => text.push('h'),
        'ŧ' => text.push('t'),
        'ŋ' => text.push('n'),
        'ə' => text.push('e'),
        'ς' => text.push('σ'),
        'ァ'..='ヶ' => text.extend(char::from_u32(u32::from(letter) - KANA_DISTANCE)),
        _ => text.push(letter),
    }
}

/// Returns the German and Nordic spelling for keyboards without these letters, if it differs.
fn spell_out(text: &str) -> Option<String> {
    const SPELLINGS: [(char, &str); 5] = [
        ('ä', "ae"),
        ('ö', "oe"),
        ('ü', "ue"),
        ('ø', "oe"),
        ('å', "aa"),
    ];
    if text.is_ascii() {
        return None;
    }
    let lower: String = text.to_lowercase().nfc().collect();
    let spelled =
        (SPELLINGS.iter()).fold(lower.clone(), |text, (from, to)| text.replace(*from, to));
    (spelled != lower).then_some(spelled)
}

/// Whether a letter is of a script that doesn't put a space between words, or between the parts of a compound.
fn is_unspaced(letter: char) -> bool {
    matches!(
        letter,
        '\u{e00}'..='\u{fff}' // Thai, Lao and Tibetan
            | '\u{1000}'..='\u{109f}' // Burmese
            | '\u{1100}'..='\u{11ff}' // Korean, decomposed
            | '\u{1780}'..='\u{17ff}' // Khmer
            | '\u{3005}'..='\u{9fff}' // kana and Han
            | '\u{20000}'..='\u{323af}' // rare Han
    )
}
