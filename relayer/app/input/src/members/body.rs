//! Separates a table's rows of people from its titles, comments and repeated headings.

use super::cells::{Cursor, Row, is_blank, is_declaration};
use super::headings::Headings;
use super::list::MemberList;
use super::problem::{Fault, Notice};
use super::skipped::SkipReason;
use super::values::{emails, has_wallet};

#[derive(Default)]
pub struct Body {
    pub rows: Vec<Row>,
    pub skipped: Vec<(Row, SkipReason)>,
}

impl Body {
    /// Adds the rows that can't be split into cells to the list's problems.
    pub fn read(text: &str, headings: &Headings<'_>, list: &mut MemberList) -> Self {
        let mut body = Self::default();
        body.read_titles(text, headings, list);
        body.read_rows(headings, list);
        body
    }

    /// Moves the rows for which there is a reason.
    pub fn skip(&mut self, reason_for: impl Fn(&Row) -> Option<SkipReason>) {
        for row in std::mem::take(&mut self.rows) {
            match reason_for(&row) {
                Some(reason) => self.skipped.push((row, reason)),
                None => self.rows.push(row),
            }
        }
        self.skipped.sort_by_key(|(row, _)| row.line);
    }

    fn read_titles(&mut self, text: &str, headings: &Headings<'_>, list: &mut MemberList) {
        let mut commented = Vec::new();
        for (number, line) in (1..headings.line).zip(text.lines()) {
            if has_wallet(line) && !line.trim_start().starts_with('#') {
                list.add(number, Err(Fault::AboveHeadings));
            } else if has_wallet(line) {
                commented.push(number);
            } else if !is_blank(line) && !is_declaration(line) {
                let row = single_line(number, line, headings.delimiter);
                self.skipped.push((row, SkipReason::Title));
            }
        }
        list.note(Notice::SkippedWallets, commented);
    }

    fn read_rows(&mut self, headings: &Headings<'_>, list: &mut MemberList) {
        let mut cursor = headings.body;
        while let Some(text) = cursor.peek_line() {
            let line = cursor.line;
            if is_blank(text) && text.matches('"').count().is_multiple_of(2) {
                cursor.skip_line();
                continue;
            }
            if let Some(row) = comment(line, text, headings) {
                self.skipped.push((row, SkipReason::Comment));
                cursor.skip_line();
                continue;
            }
            let cells = match cursor.row(headings.delimiter) {
                Ok(cells) => cells,
                Err(fault) => return list.add(line, Err(fault)),
            };
            let row = Row {
                line,
                has_hash: text.trim_start().starts_with('#'),
                cells,
            };
            if row.cells == headings.cells {
                self.skipped.push((row, SkipReason::Headings));
            } else {
                self.rows.push(row);
            }
        }
    }
}

/// Recognises a comment by its shape. A row such as `#3,Cy Reed` has to wait until the name's column is known.
fn comment(line: usize, text: &str, headings: &Headings<'_>) -> Option<Row> {
    let text = text.trim_start_matches(' ');
    if !text.starts_with('#') || has_wallet(text) || emails(text).next().is_some() {
        return None;
    }
    // The quoted cell of a numbered row may continue on the next line.
    let has_quoted_cell = text.contains(&format!("{}\"", headings.delimiter));
    if has_quoted_cell && !text.starts_with("# ") {
        return None;
    }
    let row = single_line(line, text, headings.delimiter);
    let is_prose = text.starts_with("# ") && row.cells.len() < headings.cells.len();
    (row.cells.len() == 1 || is_prose).then_some(row)
}

/// A stray quote in such a line must not swallow the next.
fn single_line(line: usize, text: &str, delimiter: char) -> Row {
    let cells = Cursor::new(text).row(delimiter);
    Row {
        line,
        has_hash: text.trim_start().starts_with('#'),
        cells: cells.unwrap_or_else(|_| vec![text.trim().to_owned()]),
    }
}
