//! Tables that don't have exactly one person in each row, with one column for each detail.

use super::cells::Row;
use super::headings::Headings;
use super::meaning::{Meaning, Meanings};

/// The first columns of the list that the site offers for download.
const DOWNLOAD_COLUMNS: [&str; 6] = ["number", "name", "email", "standing", "joined", "left"];
const DOWNLOAD_JOINED: usize = 4;

pub fn is_download(headings: &Headings<'_>) -> bool {
    let first = headings.cells.iter().take(DOWNLOAD_COLUMNS.len());
    first.eq(DOWNLOAD_COLUMNS)
}

/// Empties the cells of a download that only this site needs, and keeps the earlier of its two joining dates.
pub(crate) fn simplify_download(headings: &Headings<'_>, rows: &mut [Row]) {
    let earlier_date = headings.columns(&["joinedorganisation"]).next();
    for row in rows {
        if let Some(day) = earlier_date.and_then(|column| row.cell(column)) {
            row.cells[DOWNLOAD_JOINED] = day.to_owned();
        }
        for (column, cell) in row.cells.iter_mut().enumerate() {
            let heading = headings.cells.get(column).map_or("", String::as_str);
            let is_repeat = heading.starts_with("joined_") || heading.starts_with("left_");
            if column == 0 || is_repeat {
                cell.clear();
            }
        }
    }
}

/// Returns a heading without the number that a spreadsheet adds to a repeated one, as in `Name 2`.
pub fn letters(headings: &Headings<'_>, column: usize) -> String {
    let heading = headings.cells.get(column).map_or("", String::as_str);
    let heading = heading.to_lowercase();
    heading.replace(|letter: char| !letter.is_alphabetic(), "")
}

/// The columns of a second person in each row, each with the column that holds the same detail of the first.
pub(crate) struct SecondPeople(Vec<(usize, usize)>);

impl SecondPeople {
    /// Returns `None` unless an unread column repeats the heading of a name, and has content.
    pub fn find(headings: &Headings<'_>, meanings: &Meanings, rows: &[Row]) -> Option<Self> {
        let keys: Vec<_> = (0..headings.cells.len().min(super::guess::MAX_COLUMNS))
            .map(|column| letters(headings, column))
            .collect();
        let mut pairs = Vec::new();
        for (second, key) in keys.iter().enumerate() {
            let first = keys[..second].iter().position(|other| other == key);
            let is_unread = !key.is_empty() && meanings.of(second) == Meaning::Unused;
            let first = first.filter(|first| is_unread && pairs.iter().all(|(_, at)| at != first));
            pairs.extend(first.map(|first| (second, first)));
        }
        let is_name = |column| matches!(meanings.of(column), Meaning::Name | Meaning::LastName);
        let is_filled = |column| rows.iter().any(|row| row.cell(column).is_some());
        let mut names = pairs.iter().filter(|(_, first)| is_name(*first));
        let (start, _) = *names.find(|(second, _)| is_filled(*second))?;
        // Earlier repeats, such as `Owes 2026` and `Owes 2027`, are about the first person.
        pairs.retain(|(second, first)| *second >= start || meanings.of(*first) != Meaning::Unused);
        Some(Self(pairs))
    }

    pub(crate) fn first_column(&self) -> usize {
        self.0.first().map_or(0, |(second, _)| *second)
    }

    /// Moves each second person to a row of her own, whose line is `line_count` more than that of her partner.
    pub fn split(&self, rows: &mut Vec<Row>, line_count: usize) {
        let mut added = Vec::new();
        for row in rows.iter_mut() {
            let mut cells = vec![String::new(); row.cells.len()];
            for &(second, first) in &self.0 {
                if let Some(cell) = row.cells.get_mut(second) {
                    cells[first] = std::mem::take(cell);
                }
            }
            if cells.iter().any(|cell| !cell.is_empty()) {
                added.push(Row {
                    line: row.line + line_count,
                    has_hash: false,
                    cells,
                });
            }
        }
        rows.extend(added);
    }
}
