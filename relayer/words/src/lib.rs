//! Charters, actions, figures and times in plain words, in the reader's language: for pages and the command line alike.
//!
//! All sentences stand in the [Fluent](https://projectfluent.org) catalogs below `locales/`.

mod action;
mod catalog;
mod change;
mod explain;
mod figure;
mod heir;
mod member_list;
mod money;
mod needs;
mod reason;
mod rule;
mod sheet;

use std::sync::Arc;

use folkmoot_rules::{SeatId, visible};
pub use jiff::tz::TimeZone;

pub use catalog::{Argument, Language};
pub use change::{Change, changes};
pub use explain::{Seated, Section};
pub use heir::{is_nobody, nobody};
pub use money::{Denomination, DenominationError};
pub use needs::Test;
pub use sheet::{csv, csv_with_columns, read_csv, spreadsheet_time};

/// A message of the catalogs with its arguments: `say!(words, "seat", seat = 3)`.
#[macro_export]
macro_rules! say {
    ($words:expr, $key:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $words.message(&$key, &[$((stringify!($name), &$value as &dyn $crate::Argument)),*])
    };
}

/// What seats and addresses are called.
pub trait Names: Send + Sync {
    /// A seat of a group.
    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str>;

    /// Another group, or a wallet as this group knows it.
    fn of_address(&self, group: &str, address: &str) -> Option<&str>;
}

/// How things are said to one reader. By default in English and UTC, with numbers and addresses for names.
#[derive(Clone)]
pub struct Words {
    /// The reader's language.
    pub language: Language,
    /// The reader's time zone.
    pub zone: TimeZone,
    /// Denominations that have a name and decimals.
    pub denominations: Arc<[Denomination]>,
    /// Who is called what.
    pub names: Option<Arc<dyn Names>>,
    /// The group whose seats are spoken of.
    pub group: String,
    /// Whether what is written from right to left is fenced in, so that a browser does not reorder the figures beside it.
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
    /// The same about another group.
    #[must_use]
    pub fn within(&self, group: &str) -> Self {
        Self {
            group: group.to_owned(),
            ..self.clone()
        }
    }

    /// What somebody wrote, on one line, with a mark for each sign that can't be seen.
    pub fn foreign(&self, text: &str) -> String {
        self.isolated(visible(text, false))
    }

    /// The same with its line breaks: each further line is marked as theirs.
    pub fn aside(&self, text: &str) -> String {
        let lines: Vec<String> = visible(text, true)
            .split('\n')
            .map(|line| self.isolated(line.to_owned()))
            .collect();
        lines.join("\n| ")
    }

    fn isolated(&self, text: String) -> String {
        let runs_left = |sign| matches!(sign, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}' | '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}');
        match self.isolates && text.chars().any(runs_left) {
            true => format!("\u{2068}{text}\u{2069}"),
            false => text,
        }
    }

    /// A seat's number with its name: names may look alike.
    pub fn seat(&self, seat: SeatId) -> String {
        match self
            .names
            .as_ref()
            .and_then(|names| names.of_seat(&self.group, seat))
        {
            Some(name) => format!("{seat} ({})", self.foreign(name)),
            None => seat.to_string(),
        }
    }

    /// An address behind its name: anybody can take any name.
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

    /// What somebody wrote, in quotation marks.
    pub fn quoted(&self, text: &str) -> String {
        say!(self, "quoted", text = self.foreign(text))
    }

    /// `a, b and c`; `nothing` of none.
    pub fn list(&self, all: impl IntoIterator<Item = String>) -> String {
        match all.into_iter().collect::<Vec<_>>().as_slice() {
            [] => say!(self, "nothing"),
            [one] => one.clone(),
            [first @ .., last] => say!(self, "and", first = first.join(", "), last = last),
        }
    }

    /// `a or b or c`.
    pub fn either(&self, all: impl IntoIterator<Item = String>) -> String {
        all.into_iter()
            .reduce(|first, last| say!(self, "or", first = first, last = last))
            .unwrap_or_default()
    }
}
