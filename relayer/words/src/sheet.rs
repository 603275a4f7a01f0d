//! Tables for spreadsheets.

use csv::{QuoteStyle, WriterBuilder};

/// CSV in which no cell is taken for a formula.
pub fn csv<const N: usize>(
    columns: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    // the mark tells a spreadsheet that it is UTF-8; the quotes keep a cell whole where semicolons separate
    let mut file = WriterBuilder::new()
        .quote_style(QuoteStyle::NonNumeric)
        .from_writer(Vec::from("\u{feff}"));
    let harmless = |cell: String| {
        if cell.trim_start().starts_with(['=', '+', '-', '@']) {
            format!("'{cell}")
        } else {
            cell
        }
    };
    let written = [columns.map(str::to_owned)]
        .into_iter()
        .chain(rows)
        .try_for_each(|row| file.write_record(row.map(harmless)));
    // writing text to memory does not fail
    written
        .ok()
        .and_then(|()| String::from_utf8(file.into_inner().ok()?).ok())
        .unwrap_or_default()
}
