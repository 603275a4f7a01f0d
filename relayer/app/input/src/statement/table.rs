//! Splits a CSV file or a sheet into titles, headings and rows.

use super::context::layout_id;
use super::dates::is_date;
use super::money::Money;
use super::outcome::Column;
use super::vocabulary::{AMOUNT, DATE, MONEY_IN, MONEY_OUT};
use crate::clean;
use crate::fold::{key, mentions, words};
use crate::members::cells::{Cursor, DELIMITERS};

/// How many rows are examined to find the delimiter, the headings and the kind of each column.
pub(crate) const SAMPLE: usize = 300;
const MAX_COLUMNS: usize = 256;

#[derive(Debug, Clone)]
pub struct Row {
    pub line: usize,
    pub cells: Vec<String>,
    /// Its quotation marks don't match, so its cells may be wrong.
    pub is_broken: bool,
}

#[derive(Debug, Clone)]
pub struct Table {
    /// The rows above the headings.
    pub titles: Vec<Row>,
    /// One for each column. All are empty if the file has no headings.
    pub headings: Vec<String>,
    pub rows: Vec<Row>,
    /// Whether an unquoted comma would have split a cell.
    pub is_split_by_commas: bool,
}

impl Row {
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    pub fn text(&self) -> String {
        self.cells.join(" ")
    }

    /// Whether it has a date and a number.
    pub(crate) fn is_data(&self) -> bool {
        let date = self.cells.iter().position(|cell| is_date(cell));
        let mut cells = self.cells.iter().enumerate();
        date.is_some() && cells.any(|(at, cell)| Some(at) != date && Money::parse(cell).is_some())
    }

    fn filled(&self) -> impl Iterator<Item = &String> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }

    fn has_only_words(&self) -> bool {
        let is_value = |cell: &String| is_date(cell) || Money::parse(cell).is_some();
        self.filled().count() >= 2 && !self.filled().any(is_value)
    }

    fn has_known_headings(&self) -> bool {
        let find = |lists: &[&str]| {
            let is_named = |cell: &String| lists.iter().any(|list| mentions(&words(cell), list));
            self.cells.iter().position(is_named)
        };
        self.has_only_words() && (find(&[DATE]).zip(find(&[AMOUNT, MONEY_IN, MONEY_OUT]))).is_some()
    }
}

impl Table {
    /// Returns `None` if the text has neither a statement's headings nor a row with a date and a number.
    pub fn of_text(text: &str) -> Option<Self> {
        let text = clean(text).replace("\r\n", "\n");
        let score = |delimiter: &char| {
            let rows = split(&text, *delimiter, SAMPLE);
            let is_understood = |row: &&Row| row.is_data() || row.has_known_headings();
            rows.iter().filter(is_understood).count()
        };
        let delimiter = DELIMITERS.into_iter().rev().max_by_key(score)?;
        Self::of_rows(split(&text, delimiter, usize::MAX), delimiter == ',')
    }

    pub(crate) fn of_sheet(rows: Vec<Vec<String>>) -> Option<Self> {
        let rows = (1..).zip(rows).map(|(line, cells)| Row {
            line,
            cells,
            is_broken: false,
        });
        let rows: Vec<_> = rows.filter(|row| row.filled().next().is_some()).collect();
        Self::of_rows(rows, false)
    }

    fn of_rows(mut rows: Vec<Row>, is_split_by_commas: bool) -> Option<Self> {
        let (start, has_headings) = find_start(&rows[..rows.len().min(SAMPLE)])?;
        let mut body = rows.split_off(start);
        let headings = if has_headings {
            body.remove(0).cells
        } else {
            vec![String::new(); body.iter().map(|row| row.cells.len()).max()?]
        };
        body.retain(|row| {
            !row.filled()
                .eq(headings.iter().filter(|cell| !cell.is_empty()))
        });
        (headings.len() <= MAX_COLUMNS).then_some(Self {
            titles: rows,
            headings,
            rows: body,
            is_split_by_commas,
        })
    }

    /// Files without headings are told apart by their width and by where their dates are.
    pub fn id(&self) -> String {
        let mut parts: Vec<_> = self.headings.iter().map(|heading| key(heading)).collect();
        if parts.iter().all(String::is_empty) {
            let first = self.rows.iter().find(|row| row.is_data());
            let cells = first.iter().flat_map(|row| &row.cells);
            parts.extend(cells.map(|cell| is_date(cell).to_string()));
        }
        layout_id(&parts.join("|"))
    }

    pub fn columns(&self) -> Vec<Column> {
        let column = |(index, heading): (usize, &String)| {
            let mut examples = Vec::new();
            for row in self.rows.iter().take(SAMPLE) {
                let example: String = row.cell(index).chars().take(40).collect();
                if examples.len() < 3 && !example.is_empty() && !examples.contains(&example) {
                    examples.push(example);
                }
            }
            let heading = heading.chars().take(80).collect();
            Column { heading, examples }
        };
        self.headings.iter().enumerate().map(column).collect()
    }
}

/// Returns the index of the headings, or else of the first transaction, and whether there are headings.
fn find_start(rows: &[Row]) -> Option<(usize, bool)> {
    let is_data: Vec<_> = rows.iter().map(Row::is_data).collect();
    let known: Vec<_> = (0..rows.len())
        .filter(|at| rows[*at].has_known_headings())
        .collect();
    // A summary above the transactions can have headings of its own. The transactions' are the widest.
    let widest = known
        .iter()
        .rev()
        .max_by_key(|at| rows[**at].filled().count());
    let first_data = is_data.iter().position(|is_data| *is_data);
    if let Some(&at) = widest
        && (first_data.is_none() || is_data[at..].contains(&true))
    {
        return Some((at, true));
    }
    let mut widths: Vec<_> = (0..rows.len())
        .filter(|at| is_data[*at])
        .map(|at| rows[at].cells.len())
        .collect();
    widths.sort_unstable();
    let width = *widths.get(widths.len() / 2)?;
    let is_headings = |at: &usize| {
        let row = &rows[*at];
        row.has_only_words()
            && row.filled().count() * 3 >= width * 2
            && is_data[*at..].contains(&true)
    };
    let first_wide = (0..rows.len()).find(|at| is_data[*at] && rows[*at].cells.len() >= width)?;
    match (0..first_wide).rev().find(is_headings) {
        Some(at) => Some((at, true)),
        None => Some((first_data?, false)),
    }
}

/// Returns up to `limit` rows that have any content.
fn split(text: &str, delimiter: char, limit: usize) -> Vec<Row> {
    let mut cursor = Cursor::new(text);
    let mut rows = Vec::new();
    while let Some(first_line) = cursor.peek_line().filter(|_| rows.len() < limit) {
        let line = cursor.line;
        let mut after = cursor;
        let cells = after.row(delimiter).ok();
        let cells = cells.filter(|cells| !cells.iter().any(|cell| swallows_rows(cell, delimiter)));
        let is_broken = cells.is_none();
        if is_broken {
            cursor.skip_line();
        } else {
            cursor = after;
        }
        let cells = cells.unwrap_or_else(|| plain_cells(first_line, delimiter));
        if cells
            .iter()
            .any(|cell| cell.contains(char::is_alphanumeric))
        {
            rows.push(Row {
                line,
                cells,
                is_broken,
            });
        }
    }
    rows
}

fn plain_cells(line: &str, delimiter: char) -> Vec<String> {
    let cells = line.split(delimiter);
    cells
        .map(|cell| cell.trim().trim_matches('"').to_owned())
        .collect()
}

/// Whether two stray quotation marks have turned other transactions into one cell.
fn swallows_rows(cell: &str, delimiter: char) -> bool {
    let mut later_lines = cell.lines().skip(1).filter(|line| line.contains(delimiter));
    later_lines.any(|line| {
        plain_cells(line, delimiter)
            .first()
            .is_some_and(|cell| is_date(cell))
    })
}
