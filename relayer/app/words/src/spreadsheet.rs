//! Reads and writes CSV for spreadsheets.

use csv::{QuoteStyle, ReaderBuilder, Trim, WriterBuilder};
use jiff::Timestamp;

/// The characters that start a spreadsheet formula.
const FORMULA: [char; 4] = ['=', '+', '-', '@'];

/// Parses CSV from [`csv()`] or from a spreadsheet, and returns the non-empty rows with their line numbers. The
/// delimiter is the first comma, semicolon or tab in the first line.
///
/// Broken quoting isn't reported. Read member lists with [`folkmoot_input::members`] instead.
pub fn read_csv(text: &str) -> Vec<(u64, Vec<String>)> {
    let first = text.trim_start().lines().next().unwrap_or_default();
    let between = first.bytes().find(|sign| b",;\t".contains(sign));
    let cell = |cell: &str| {
        let guarded = cell.strip_prefix('\'');
        let guarded = guarded.filter(|rest| rest.trim_start().starts_with(FORMULA));
        guarded.unwrap_or(cell).to_owned()
    };
    ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .delimiter(between.unwrap_or(b','))
        .from_reader(text.as_bytes())
        .into_records()
        // Reading rows of any length from UTF-8 in memory can't fail.
        .flatten()
        .filter(|row| row.iter().any(|cell| !cell.is_empty()))
        .map(|row| {
            let line = row.position().map_or(0, |position| position.line());
            (line, row.iter().map(cell).collect())
        })
        .collect()
}

/// Writes CSV, escaping any cell that a spreadsheet would run as a formula.
pub fn csv<const N: usize>(
    columns: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    csv_with_columns(
        columns.map(str::to_owned).into(),
        rows.into_iter().map(Vec::from),
    )
}

/// Formats a Unix time in UTC as `2026-11-28 04:00:00`. Spreadsheets read that as a time, but not if a zone follows.
pub fn spreadsheet_time(seconds: u64) -> String {
    let time = i64::try_from(seconds)
        .ok()
        .and_then(|seconds| Timestamp::from_second(seconds).ok());
    time.map(|time| time.strftime("%F %T").to_string())
        .unwrap_or_default()
}

/// Like [`csv()`], for columns that are only known at run time. Every row must have a cell for each column.
pub fn csv_with_columns(
    columns: Vec<String>,
    rows: impl IntoIterator<Item = Vec<String>>,
) -> String {
    // The byte order mark signals UTF-8.
    let mut file = WriterBuilder::new()
        .quote_style(QuoteStyle::Never)
        .from_writer(Vec::from("\u{feff}"));
    let harmless = |cell: String| {
        let is_negative = cell.starts_with('-') && cell.parse().is_ok_and(f64::is_finite);
        if cell.trim_start().starts_with(FORMULA) && !is_negative {
            format!("'{cell}")
        } else {
            cell
        }
    };
    let written = [columns]
        .into_iter()
        .chain(rows)
        .try_for_each(|row| file.write_record(row.into_iter().map(harmless).map(quoted)));
    // Writing text to memory can't fail.
    written
        .ok()
        .and_then(|()| String::from_utf8(file.into_inner().ok()?).ok())
        .unwrap_or_default()
}

/// Quotes every cell but a number, which keeps it whole in locales that split on semicolons. A reference such as
/// `000123` or `12E4` is text.
fn quoted(cell: String) -> String {
    let size = cell.strip_prefix('-').unwrap_or(&cell);
    let (whole, fraction) = size.split_once('.').unwrap_or((size, "0"));
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if is_digits(whole) && is_digits(fraction) && (whole == "0" || !whole.starts_with('0')) {
        cell
    } else {
        format!("\"{}\"", cell.replace('"', "\"\""))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_plain_numbers_are_written_without_quotes() {
        let file = super::csv(["000123", "12E4", "", "a\"b", "0", "-0.50"], []);
        assert_eq!(
            file,
            "\u{feff}\"000123\",\"12E4\",\"\",\"a\"\"b\",0,-0.50\n"
        );
    }
}
