//! Reads lists of members from files and from cells pasted out of a spreadsheet.
//!
//! A list is a table with headings, a table without headings, or lines of `NAME=WALLET`. Every row becomes a [`Member`], a
//! [`Problem`] or a [`Notice`], and every column is either read or named in a notice.

pub(crate) mod cells;
pub(crate) mod headings;
mod lines;
mod list;
mod problem;
mod table;
mod values;

use crate::clean;
use headings::Headings;
pub use list::{Member, MemberList};
pub use problem::{Column, Fault, Notice, Problem};
pub use values::{has_email, has_full_email, split_wallets};

impl MemberList {
    /// Reads a list. Problems are reported when the rows are asked for.
    pub fn parse(text: &str) -> Self {
        let text = clean(text).replace("\r\n", "\n");
        let mut list = Self::default();
        let is_pairs = lines::is_pairs(&text);
        match Headings::find(&text).filter(|_| !is_pairs) {
            Some(headings) => table::read(&text, &headings, &mut list),
            None => lines::read(&text, is_pairs, &mut list),
        }
        list
    }
}
