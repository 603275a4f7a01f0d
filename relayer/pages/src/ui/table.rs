//! Tables, and their export as CSV or JSON.

use askama::Template;
use folkmoot_words::csv_with_columns;
use serde_json::Value;

use super::Text;

#[derive(Template)]
#[template(path = "table.html")]
pub(crate) struct Table {
    pub(super) id: &'static str,
    pub(super) title: String,
    pub(super) columns: Vec<String>,
    pub(super) rows: Vec<Vec<Text>>,
    /// Links to the other pages and to the exports.
    pub(super) links: Vec<Text>,
}

impl askama::filters::HtmlSafe for Table {}

pub(super) fn exported(
    Text {
        text, note, value, ..
    }: Text,
) -> String {
    let shown = || {
        if note.is_empty() {
            text
        } else {
            format!("{text}; {note}")
        }
    };
    value
        .unwrap_or_else(shown)
        .replace(['\u{2068}', '\u{2069}'], "")
}

/// Writes the table's own columns, and after them a column for each kind of [`Text::exports`] in any row.
pub(super) fn csv<const N: usize>(columns: [&str; N], rows: Vec<[Text; N]>) -> String {
    let mut extra: Vec<(usize, &str)> = Vec::new();
    for (column, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
        for (suffix, _) in &cell.exports {
            if !extra.contains(&(column, suffix)) {
                extra.push((column, suffix));
            }
        }
    }
    extra.sort_by_key(|(column, _)| *column);
    let names = extra
        .iter()
        .map(|(column, suffix)| format!("{}_{suffix}", columns[*column]));
    let names = columns
        .map(str::to_owned)
        .into_iter()
        .chain(names)
        .collect();
    let rows = rows.into_iter().map(|row| {
        let cell = |(column, wanted): &(usize, &str)| {
            let found = row[*column]
                .exports
                .iter()
                .find(|(suffix, _)| suffix == wanted);
            found.map(|(_, value)| value.clone()).unwrap_or_default()
        };
        let extra: Vec<String> = extra.iter().map(cell).collect();
        row.map(exported).into_iter().chain(extra).collect()
    });
    csv_with_columns(names, rows)
}

pub(super) fn json<const N: usize>(
    columns: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> Vec<u8> {
    let rows: Value = rows
        .map(|row| columns.into_iter().zip(row).collect::<Value>())
        .collect();
    rows.to_string().into()
}
