//! Reads lists of members from files and from cells pasted out of a spreadsheet.
//!
//! A list is a table with headings, a table without headings, lines of `NAME=WALLET`, vCards or the To line of an email.
//! Every row becomes a [`Member`], a [`Problem`] or a [`Notice`], and every column is either read or named in a notice.

mod body;
pub(crate) mod cells;
mod contacts;
mod content;
mod days;
mod details;
mod file;
mod guess;
mod headings;
mod lapse;
mod layout;
mod lines;
mod list;
mod meaning;
mod offices;
mod problem;
mod question;
mod skipped;
mod statuses;
mod table;
mod values;

use crate::clean;
pub use days::{day_without_year, days_in, order_of_days};
pub use details::{Details, other_currency};
pub use file::{ListFileError, decode_list, sheets_in};
use headings::Headings;
pub use list::SkippedRow;
pub use list::{Member, MemberList};
pub use meaning::{Chooser, LayoutAnswers, LayoutDoubts, ListColumn, Meaning};
pub use offices::ListedOffice;
pub use problem::{Column, Fault, Notice, Problem};
pub use question::{Need, StatusAnswer, StatusQuestion};
pub use skipped::SkipReason;
pub use values::{has_email, has_full_email, split_wallets};

impl MemberList {
    /// Reads a list. Problems are reported when the rows are asked for.
    pub fn parse(text: &str) -> Self {
        Self::parse_columns(text, None)
    }

    /// Like [`Self::parse`], but a person chooses what the columns mean, so rows can have [`Details`].
    pub fn parse_with(text: &str, chooser: Chooser<'_>) -> Self {
        Self::parse_columns(text, Some(chooser))
    }

    fn parse_columns(text: &str, chooser: Option<Chooser<'_>>) -> Self {
        let text = clean(text).replace("\r\n", "\n");
        let (text, hidden_lines) = file::without_hidden_marks(&text);
        let mut list = Self::read(&text, chooser);
        list.mark_lapsed(&hidden_lines, file::HIDDEN_MARK.trim_start());
        list
    }

    fn read(text: &str, chooser: Option<Chooser<'_>>) -> Self {
        let mut list = Self::default();
        if contacts::read(text, &mut list) {
            return list;
        }
        let is_pairs = lines::is_pairs(text);
        // A list of wallets needs known headings, because its other cells could become a public name.
        let has_wallets = values::has_wallet_cell(text);
        let by_content = || Headings::above_addresses(text).filter(|_| !has_wallets);
        let by_names = || {
            Headings::of_names(text)
                .filter(|_| chooser.is_some() && !has_wallets && !text.contains('@'))
        };
        match Headings::find(text)
            .or_else(by_content)
            .or_else(by_names)
            .filter(|_| !is_pairs)
        {
            Some(headings) if !headings.are_recognised() => {
                list.doubts.first_row = Some(headings.line);
                let is_person = chooser.is_some_and(|chooser| chooser.answers.starts_with_person);
                let headings = if is_person {
                    headings.as_person(text)
                } else {
                    headings
                };
                table::read(text, &headings, chooser, &mut list);
            }
            Some(headings) => table::read(text, &headings, chooser, &mut list),
            None => {
                let can_ask = chooser.is_some() && !has_wallets && text.contains('@');
                lines::read(text, is_pairs, can_ask, &mut list);
            }
        }
        if !has_wallets
            && list.unclear_rows() * 2 > list.row_count()
            && let Some(headings) = Headings::absent(text)
        {
            list = Self::default();
            table::read(text, &headings, chooser, &mut list);
        }
        list
    }
}
