//! Refuses a file with too many rows before the costly work of reading them.

use super::context::Books;
use super::outcome::ReadError;
use super::table::Table;
use super::{camt, mt940, ofx};
use crate::workbook;

/// A file may have this many times the limit, because the treasurer can choose one of its accounts or sheets.
const ACCOUNTS: usize = 5;
/// Counting stops after this many lines, even if they are empty.
const MAX_LINES: usize = 1 << 20;

/// Checks the files of one upload together.
pub(crate) fn check_files<'a>(
    files: impl IntoIterator<Item = &'a [u8]>,
    books: Books<'_>,
) -> Result<(), ReadError> {
    let Some(limit) = books.max_rows else {
        return Ok(());
    };
    let most = limit.saturating_mul(ACCOUNTS);
    let mut count = 0;
    for file in files {
        count += count_rows(&String::from_utf8_lossy(file), most.saturating_add(1));
        if count > most {
            return Err(ReadError::TooManyRows { count, limit });
        }
    }
    Ok(())
}

pub(crate) fn check_workbook(file: &[u8], books: Books<'_>) -> Result<(), ReadError> {
    // Reading the workbook explains any failure to unpack it.
    let parts = workbook::unpack(file).unwrap_or_default();
    let sheets = parts
        .iter()
        .filter(|(path, _)| path.contains("worksheets/") || path == "content.xml");
    check_files(sheets.map(|(_, content)| content.as_slice()), books)
}

/// Checks one account's rows, with room for totals and pending payments.
pub(crate) fn check_account(table: &Table, books: Books<'_>) -> Result<(), ReadError> {
    let Some(limit) = books.max_rows else {
        return Ok(());
    };
    let most = limit.saturating_add(limit / 4);
    let count = table.rows.len();
    if count > most
        && table
            .rows
            .iter()
            .filter(|row| row.is_data())
            .nth(most)
            .is_some()
    {
        return Err(ReadError::TooManyRows { count, limit });
    }
    Ok(())
}

/// It may stop counting once there are `enough`.
fn count_rows(text: &str, enough: usize) -> usize {
    let text = text.trim_start_matches('\u{feff}');
    // Without its zero bytes, the start of a file in UTF-16 is recognised too.
    let start: String = text
        .chars()
        .take(4_000)
        .filter(|character| !matches!(*character, '\0' | char::REPLACEMENT_CHARACTER))
        .collect();
    let count = |tag: &str| text.matches(tag).take(enough).count();
    if ofx::is_ofx(&start) {
        count("<STMTTRN>")
    } else if camt::is_camt(&start) {
        // Each element has two tags, which may have a prefix.
        let elements = |end: &str| text.matches(end).step_by(2).take(enough).count();
        let entries = elements("Ntry>");
        if entries == enough {
            entries
        } else {
            entries.max(elements("TxDtls>"))
        }
    } else if mt940::is_mt940(&start) {
        count(":61:")
    } else if start.trim_start().starts_with('<') {
        // A sheet can have many formatted rows without a value.
        let has_value = |row: &&str| ["v>", "is>", "text:p>"].iter().any(|tag| row.contains(tag));
        text.split("row>").filter(has_value).take(enough).count()
    } else {
        let mut lines = text.split(if start.contains('\n') { '\n' } else { '\r' });
        let has_digit = |line: &&str| line.bytes().any(|byte| byte.is_ascii_digit());
        let rows = lines
            .by_ref()
            .take(MAX_LINES)
            .filter(has_digit)
            .take(enough)
            .count();
        if rows < enough && lines.next().is_some() {
            MAX_LINES
        } else {
            rows
        }
    }
}
