//! Turns an uploaded list into the text that could have been pasted instead.

use thiserror::Error;

use super::headings::Headings;
use super::values::has_wallet_cell;
use crate::file::{DecodeError, decode};
use crate::workbook::{self, Sheet, WorkbookError, is_zip};

/// Ends the line of a row that the spreadsheet hides.
pub(crate) const HIDDEN_MARK: &str = "\t[hidden]";
/// Starts the line above each of several sheets, such as `[sheet] 2027`.
const SHEET_MARK: &str = "[sheet] ";

/// Why a file can't be read as a list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum ListFileError {
    /// It is neither a workbook nor text.
    #[error(transparent)]
    Decode(#[from] DecodeError),
    /// It is an archive, but not a workbook within the limits.
    #[error(transparent)]
    Workbook(#[from] WorkbookError),
}

/// Decodes a text file, or writes a workbook's sheets of people with tabs between their cells.
/// Use [`sheets_in`] to find out whether there are several.
///
/// # Errors
/// The file isn't text, `.xlsx` or `.ods`.
pub fn decode_list(file: &[u8]) -> Result<String, ListFileError> {
    if !is_zip(file) {
        return Ok(decode(file)?);
    }
    let sheets = workbook::sheets(file)?;
    let texts: Vec<_> = sheets.iter().map(text_of).collect();
    let has_people =
        |text: &str| text.contains('@') || has_wallet_cell(text) || Headings::find(text).is_some();
    let lists: Vec<_> = sheets
        .iter()
        .zip(&texts)
        .filter(|(_, text)| has_people(text))
        .collect();
    let text = match lists[..] {
        [] => texts.first().cloned().unwrap_or_default(),
        [(_, only)] => only.clone(),
        _ => {
            let marked = lists.iter().map(|(sheet, text)| {
                format!(
                    "{SHEET_MARK}{}\n{text}",
                    sheet.name.replace(char::is_control, " ")
                )
            });
            marked.collect::<Vec<_>>().concat()
        }
    };
    Ok(text)
}

/// Returns the name and the list of each sheet in a text from [`decode_list`]. A single list has none.
pub fn sheets_in(text: &str) -> Vec<(&str, &str)> {
    let Some(sheets) = text.trim_start().strip_prefix(SHEET_MARK) else {
        return Vec::new();
    };
    let separator = format!("\n{SHEET_MARK}");
    let named = sheets
        .split(&separator)
        .map(|sheet| sheet.split_once('\n').unwrap_or((sheet, "")));
    named.map(|(name, list)| (name.trim(), list)).collect()
}

/// Also returns the numbers of the lines that had the mark.
pub(crate) fn without_hidden_marks(text: &str) -> (String, Vec<usize>) {
    let mut lines = Vec::new();
    let mut hidden = Vec::new();
    for (number, line) in (1..).zip(text.split('\n')) {
        let unmarked = line.strip_suffix(HIDDEN_MARK);
        hidden.extend(unmarked.map(|_| number));
        lines.push(unmarked.unwrap_or(line));
    }
    (lines.join("\n"), hidden)
}

fn text_of(sheet: &Sheet) -> String {
    let mut text = String::new();
    for (index, row) in sheet.rows.iter().enumerate() {
        text.push_str(
            &row.iter()
                .map(|cell| quoted(cell))
                .collect::<Vec<_>>()
                .join("\t"),
        );
        if sheet.hidden_rows.contains(&index) && !row.is_empty() {
            text.push_str(HIDDEN_MARK);
        }
        text.push('\n');
    }
    text
}

fn quoted(cell: &str) -> String {
    let cell = cell.replace(['\n', '\r', '\t'], " ");
    if cell.contains('"') {
        format!("\"{}\"", cell.replace('"', "\"\""))
    } else {
        cell
    }
}
