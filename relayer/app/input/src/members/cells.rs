//! Splits rows into cells. The `csv` crate can't be used, because it accepts broken quoting without reporting it.

use super::problem::Fault;

/// The characters that can separate cells. When a line has several, the earliest here wins.
pub(crate) const DELIMITERS: [char; 4] = ['\t', ';', ',', '|'];

/// The unread part of a list.
#[derive(Debug, Clone, Copy)]
pub struct Cursor<'a> {
    pub rest: &'a str,
    /// The line on which `rest` starts, counted from 1.
    pub line: usize,
}

impl<'a> Cursor<'a> {
    pub const fn new(text: &'a str) -> Self {
        Self {
            rest: text,
            line: 1,
        }
    }

    pub(crate) fn peek_line(&self) -> Option<&'a str> {
        self.rest.lines().next()
    }

    pub(crate) fn skip_line(&mut self) {
        self.rest = self.rest.split_once('\n').map_or("", |(_, rest)| rest);
        self.line += 1;
    }

    /// Reads the next row, which spans several lines if a quoted cell does. After an error, the cursor is at the end.
    pub fn row(&mut self, delimiter: char) -> Result<Vec<String>, Fault> {
        let (mut rest, mut cells) = (std::mem::take(&mut self.rest), Vec::new());
        loop {
            let (cell, after) = cell(rest, delimiter)?;
            self.line += cell.matches('\n').count();
            cells.push(unguarded(cell.trim()).to_owned());
            match after.strip_prefix(delimiter) {
                Some(next) => rest = next,
                None => {
                    self.rest = after;
                    self.skip_line();
                    return Ok(cells);
                }
            }
        }
    }
}

/// Whether a line has no content: an empty spreadsheet row, or Markdown's table rule or code fence.
pub fn is_blank(line: &str) -> bool {
    crate::is_code_fence(line)
        || line.chars().all(|character| {
            character.is_whitespace()
                || DELIMITERS.contains(&character)
                || "\"-:".contains(character)
        })
}

/// Whether a line is Excel's declaration of the delimiter, such as `sep=;`.
pub(crate) fn is_declaration(line: &str) -> bool {
    let line = line.trim_start_matches('"').split_at_checked(4);
    line.is_some_and(|(key, rest)| key.eq_ignore_ascii_case("sep=") && is_blank(rest))
}

/// Returns the first cell, and the text from the delimiter or line break that ends it.
fn cell(text: &str, delimiter: char) -> Result<(String, &str), Fault> {
    let is_padding = |character: char| character != delimiter && " \t\u{a0}".contains(character);
    if let Some(inner) = text.trim_start_matches(is_padding).strip_prefix('"') {
        let end = closing_quote(inner).ok_or(Fault::OpenQuote)?;
        let (quoted, after) = (
            &inner[..end],
            inner[end + 1..].trim_start_matches(is_padding),
        );
        if after.is_empty() || after.starts_with([delimiter, '\n']) {
            return Ok((quoted.replace("\"\"", "\""), after));
        }
        if quoted.contains(['\n', delimiter]) {
            return Err(Fault::OpenQuote);
        }
        // The quotes are part of the text, as in `"Red" Ann`.
    }
    let (cell, after) = text.split_at(text.find([delimiter, '\n']).unwrap_or(text.len()));
    Ok((cell.to_owned(), after))
}

/// Finds the first quote that isn't doubled.
fn closing_quote(text: &str) -> Option<usize> {
    let mut from = 0;
    loop {
        let at = from + text[from..].find('"')?;
        if !text[at + 1..].starts_with('"') {
            return Some(at);
        }
        from = at + 2;
    }
}

/// Removes what keeps a spreadsheet from reading a cell as a formula or a number: `'=1+1`, `'0x12` or `="0x12"`.
fn unguarded(cell: &str) -> &str {
    let needs_guard = |rest: &&str| {
        rest.trim_start().starts_with(['=', '+', '-', '@']) || super::values::is_wallet(rest)
    };
    let formula = || cell.strip_prefix("=\"")?.strip_suffix('"');
    let guarded = cell.strip_prefix('\'').filter(needs_guard);
    guarded.or_else(formula).unwrap_or(cell)
}

/// A row under a list's headings.
pub struct Row {
    pub line: usize,
    /// Whether the line starts with a `#` outside quotes.
    pub has_hash: bool,
    pub cells: Vec<String>,
}

impl Row {
    pub fn cell(&self, column: usize) -> Option<&str> {
        let cell = self.cells.get(column).map(String::as_str);
        cell.filter(|cell| !cell.is_empty())
    }

    /// Returns the cells that name a contributor or an observer, with their columns.
    pub(crate) fn non_voting(&self) -> impl Iterator<Item = (usize, &str)> {
        let cells = self.cells.iter().map(String::as_str).enumerate();
        cells.filter(|(_, cell)| super::values::is_non_voting(cell))
    }
}
