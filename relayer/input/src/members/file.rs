//! Turns an uploaded list into the text that could have been pasted instead.

use thiserror::Error;

use crate::file::{DecodeError, Decoded, decode};
use crate::workbook::{self, Sheet, WorkbookError, is_workbook};

/// Internal. Why a file can't be read as a list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum ListFileError {
    /// It is neither a workbook nor text.
    #[error(transparent)]
    Decode(#[from] DecodeError),
    /// It is an archive, but not a workbook within the limits.
    #[error(transparent)]
    Workbook(#[from] WorkbookError),
}

/// Internal. Decodes a text file, or writes a workbook's first sheet of people with tabs between its cells.
///
/// # Errors
/// The file isn't text, `.xlsx` or `.ods`.
pub fn decode_list(file: &[u8]) -> Result<Decoded, ListFileError> {
    if !is_workbook(file) {
        return Ok(decode(file)?);
    }
    let sheets = workbook::sheets(file)?;
    let has_addresses = |sheet: &&Sheet| {
        sheet
            .rows
            .iter()
            .flatten()
            .filter(|cell| cell.contains('@'))
            .count()
            > 1
    };
    let sheet = sheets.iter().find(has_addresses).or(sheets.first());
    let mut text = String::new();
    for row in sheet.iter().flat_map(|sheet| &sheet.rows) {
        text.push_str(&Vec::from_iter(row.iter().map(|cell| quoted(cell))).join("\t"));
        text.push('\n');
    }
    Ok(Decoded {
        text,
        is_guessed: false,
    })
}

fn quoted(cell: &str) -> String {
    let cell = cell.replace(['\n', '\r', '\t'], " ");
    match cell.contains('"') {
        true => format!("\"{}\"", cell.replace('"', "\"\"")),
        false => cell,
    }
}
