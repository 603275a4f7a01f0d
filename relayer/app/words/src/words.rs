//! The formatter for one reader, with its basic operations: messages, names, quotations and lists.

use std::sync::Arc;

use fluent_bundle::FluentArgs;
use folkmoot_rules::{SeatId, visible};
use jiff::tz::TimeZone;

use crate::argument::Argument;
use crate::catalog::Language;
use crate::denomination::Denomination;
use crate::say;

/// Looks up display names for seats and addresses.
pub trait Names: Send + Sync {
    /// Returns the name of a seat in a group.
    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str>;

    /// Returns the name of another group, or the name that `group` has for a wallet.
    fn of_address(&self, group: &str, address: &str) -> Option<&str>;

    /// Returns a name that is safe to show and can't be mistaken for another member's, so it needs no number.
    fn distinct_name(&self, _words: &Words, _seat: SeatId) -> Option<String> {
        None
    }

    /// Whether this is the checksum of the standard proxy, which represents a group on another site.
    fn is_proxy_code(&self, _checksum: &[u8]) -> bool {
        false
    }
}

/// Formats text for one reader. The default uses English and UTC, and shows seat numbers and addresses without names.
#[derive(Clone)]
pub struct Words {
    /// The reader's language.
    pub language: Language,
    /// The reader's time zone.
    pub zone: TimeZone,
    /// Display names and decimals for denominations.
    pub denominations: Arc<[Denomination]>,
    /// The source of names for seats and addresses.
    pub names: Option<Arc<dyn Names>>,
    /// The address of the group that seat numbers refer to.
    pub group: String,
    /// Whether to wrap right-to-left text in Unicode isolates, so that a browser doesn't reorder the numbers next to
    /// it.
    pub isolates: bool,
}

impl Default for Words {
    fn default() -> Self {
        Self {
            language: Language::English,
            zone: TimeZone::UTC,
            denominations: Arc::default(),
            names: None,
            group: String::new(),
            isolates: false,
        }
    }
}

impl Words {
    /// Returns a copy that refers to the seats of another group.
    #[must_use]
    pub fn within(&self, group: &str) -> Self {
        Self {
            group: group.to_owned(),
            ..self.clone()
        }
    }

    /// Says how many of a text's characters fit, if it is too long. `limit` is in bytes, which no reader can count.
    pub fn length_fault(&self, text: &str, limit: usize) -> Option<String> {
        let fitting = fitting_characters(text, limit);
        let count = text.chars().count();
        (count > fitting).then(|| say!(self, "fault-long", count = count, limit = fitting))
    }

    /// Makes untrusted text safe to show on one line, with a visible mark for each invisible character.
    pub fn foreign(&self, text: &str) -> String {
        self.isolated(visible(text, false))
    }

    /// Like [`Words::foreign`], but keeps line breaks. Each further line starts with `|` to mark it as quoted.
    pub fn aside(&self, text: &str) -> String {
        let lines: Vec<String> = visible(text, true)
            .split('\n')
            .map(|line| self.isolated(line.to_owned()))
            .collect();
        lines.join("\n| ")
    }

    fn isolated(&self, text: String) -> String {
        let runs_left = |character| matches!(character, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}' | '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}');
        if self.isolates && text.chars().any(runs_left) {
            format!("\u{2068}{text}\u{2069}")
        } else {
            text
        }
    }

    fn distinct_name(&self, seat: SeatId) -> Option<String> {
        self.names.as_ref()?.distinct_name(self, seat)
    }

    /// Refers to a member inside a sentence, as `Cara` or `member 2 (Cara)`.
    pub(crate) fn member(&self, seat: SeatId) -> String {
        self.distinct_name(seat)
            .unwrap_or_else(|| say!(self, "member-by-number", seat = self.seat(seat)))
    }

    /// Formats a seat's number and name. Names can look alike, so only the web app, which checks that, omits the number.
    pub fn seat(&self, seat: SeatId) -> String {
        if let Some(name) = self.distinct_name(seat) {
            return name;
        }
        match self
            .names
            .as_ref()
            .and_then(|names| names.of_seat(&self.group, seat))
        {
            Some(name) => format!("{seat} ({})", self.foreign(name)),
            None => seat.to_string(),
        }
    }

    /// Formats an address after its name. The address is always shown, because anybody can choose any name.
    pub fn address(&self, address: &str) -> String {
        match self
            .names
            .as_ref()
            .and_then(|names| names.of_address(&self.group, address))
        {
            Some(name) => format!("{} ({})", self.quoted(name), self.foreign(address)),
            None => self.foreign(address),
        }
    }

    /// Puts untrusted text in quotation marks.
    pub fn quoted(&self, text: &str) -> String {
        say!(self, "quoted", text = self.foreign(text))
    }

    /// Joins items as `a, b and c`. An empty list gives `nothing`.
    pub fn list(&self, all: impl IntoIterator<Item = String>) -> String {
        match all.into_iter().collect::<Vec<_>>().as_slice() {
            [] => say!(self, "nothing"),
            [one] => one.clone(),
            [first @ .., last] => say!(self, and_key(last), first = first.join(", "), last = last),
        }
    }

    /// Joins items as `a or b or c`.
    pub fn either(&self, all: impl IntoIterator<Item = String>) -> String {
        all.into_iter()
            .reduce(|first, last| say!(self, or_key(&last), first = first, last = last))
            .unwrap_or_default()
    }
}

impl Words {
    /// Whether the catalog has a message with this key.
    pub fn knows(&self, key: &str) -> bool {
        self.language.catalog().has_message(key)
    }

    /// Formats a message. Prefer the [`say!`](crate::say) macro. An unknown key is returned unchanged, or panics in a
    /// debug build.
    pub fn message(
        &self,
        key: &impl AsRef<str>,
        arguments: &[(&'static str, &dyn Argument)],
    ) -> String {
        let key = key.as_ref();
        let arguments: FluentArgs<'_> = arguments
            .iter()
            .map(|(name, argument)| (*name, argument.value()))
            .collect();
        let mut errors = Vec::new();
        let bundle = self.language.catalog().bundle_with(key);
        let said = bundle.and_then(|bundle| {
            let pattern = bundle.get_message(key)?.value()?;
            let text = bundle.format_pattern(pattern, Some(&arguments), &mut errors);
            Some(text.into_owned())
        });
        debug_assert!(
            said.is_some() && errors.is_empty(),
            "message {key}: {errors:?}"
        );
        said.unwrap_or_else(|| key.to_owned())
    }

    /// Returns the message `{topic}-{word}` for one of the contract's terms, such as `status-no_quorum`.
    pub fn term(&self, topic: &str, word: &str) -> String {
        self.message(&format!("{topic}-{word}"), &[])
    }
}

/// Returns an item in lower case, without opening punctuation.
fn bare(item: &str) -> String {
    let word = item.trim_start_matches(['«', '“', '"', '(', '¿', '¡', '\u{2068}']);
    word.to_lowercase()
}

/// Spanish writes `e Íñigo` and `e Hilda`, but `y hielo`, which starts with a diphthong.
fn and_key(next: &str) -> &'static str {
    let word = bare(next);
    let spoken = word.trim_start_matches('h');
    let is_diphthong = ["hia", "hiá", "hie", "hié"]
        .into_iter()
        .any(|start| word.starts_with(start));
    if spoken.starts_with(['i', 'í']) && !is_diphthong {
        "and-before-i"
    } else {
        "and"
    }
}

/// Spanish writes `u Óscar` and `u horas`, and also `u 8` and `u 11`, which are read as "ocho" and "once".
fn or_key(next: &str) -> &'static str {
    let word = bare(next);
    let spoken = word.trim_start_matches('h');
    let digits = spoken.chars().take_while(char::is_ascii_digit).count();
    let is_eleven = spoken.starts_with("11") && digits % 3 == 2;
    if spoken.starts_with(['o', 'ó', '8']) || is_eleven {
        "or-before-o"
    } else {
        "or"
    }
}

/// Counts the characters at the start of a text that fit in `limit` bytes.
pub(crate) fn fitting_characters(text: &str, limit: usize) -> usize {
    let (start, _) = text.split_at(text.floor_char_boundary(limit));
    start.chars().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_that_is_too_long_is_measured_in_characters() {
        let words = Words::default();
        assert_eq!(words.length_fault("ééé", 6), None);
        assert_eq!(
            words.length_fault("ééé", 5).unwrap(),
            "This has 3 characters, and only 2 fit."
        );
    }

    #[test]
    fn a_spanish_conjunction_follows_the_next_sound() {
        let english = Words::default();
        let spanish = Words {
            language: Language::Spanish,
            ..Words::default()
        };
        for (last, and, or) in [
            ("Íñigo", "e", "o"),
            ("«Isabel»", "e", "o"),
            ("Hilda", "e", "o"),
            ("Ian", "e", "o"),
            ("hielo", "y", "o"),
            ("hiato", "y", "o"),
            ("Yolanda", "y", "o"),
            ("Óscar", "y", "u"),
            ("horas", "y", "u"),
            ("80 €", "y", "u"),
            ("11.000", "y", "u"),
            ("110", "y", "o"),
            ("", "y", "o"),
        ] {
            let items = || ["Ana", last].map(str::to_owned);
            assert_eq!(spanish.list(items()), format!("Ana {and} {last}"));
            assert_eq!(spanish.either(items()), format!("Ana {or} {last}"));
            assert_eq!(english.list(items()), format!("Ana and {last}"));
            assert_eq!(english.either(items()), format!("Ana or {last}"));
        }
    }
}
