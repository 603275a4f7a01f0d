//! Localised text for charters, actions, amounts, times and errors, shared by the web app and the command line.
//!
//! All sentences are in the [Fluent](https://projectfluent.org) catalogs under `locales/`, apart from the English
//! sentences of `folkmoot-detail`.

mod action;
mod argument;
mod bylaws;
mod catalog;
mod denomination;
mod diff;
mod error_detail;
mod error_template;
mod error_text;
mod everyday;
mod explain;
mod heir;
mod joining;
mod member_list;
mod money;
mod number;
mod preset_text;
mod requirements;
mod rule;
mod spreadsheet;
mod time;
mod words;

pub use jiff::tz::TimeZone;

pub use argument::Argument;
pub use catalog::Language;
pub use denomination::{Denomination, DenominationError};
pub use diff::{Change, changes};
pub use diff::{Passage, changed_words};
pub use explain::{Seated, Section};
pub use heir::{is_nobody, nobody};
pub use requirements::Test;
pub use requirements::least;
pub use spreadsheet::{csv, csv_with_columns, read_csv, spreadsheet_time};
pub use words::{Names, Words};

/// Formats a message from the catalogs: `say!(words, "seat", seat = 3)`.
#[macro_export]
macro_rules! say {
    ($words:expr, $key:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $words.message(&$key, &[$((stringify!($name), &$value as &dyn $crate::Argument)),*])
    };
}
