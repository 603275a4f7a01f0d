//! Exports tables as CSV or JSON. Spreadsheets and scripts read their columns, which don't follow the screens' layout.

use folkmoot_words::csv_with_columns;
use serde_json::Value;

use super::page::{Export, Page};
use super::text::Text;
use crate::request::Answer;

impl Page<'_> {
    /// Offers a table for download under the title `table-{id}`, or answers with it if this request asks for it. An
    /// empty table isn't offered.
    pub(crate) fn export<T, const N: usize>(
        &mut self,
        id: &'static str,
        columns: [&str; N],
        items: impl IntoIterator<Item = T>,
        row: impl Fn(T) -> [Text; N],
    ) {
        let (req, mut items) = (self.req, items.into_iter());
        if req.query_param("table") == id {
            let rows = items.map(row);
            self.replacement = Some(match req.query_param("format") {
                "csv" => Answer::File(format!("{id}.csv"), csv(columns, rows.collect()).into()),
                _ => Answer::File(
                    format!("{id}.json"),
                    json(columns, rows.map(|row| row.map(exported))),
                ),
            });
        } else if items.next().is_some() {
            self.offer_export(id);
        }
    }

    pub(crate) fn offer_export(&mut self, id: &str) {
        let url = |format| {
            let query = [("table", id), ("format", format)];
            self.url_with(&query)
        };
        let export = Export {
            title: self.req.words.term("table", id),
            csv: url("csv"),
            json: url("json"),
        };
        self.exports.push(export);
    }
}

impl Text {
    /// An exported value that describes the whole row, so that its column isn't named after a cell.
    pub(crate) const CATEGORY: &'static str = "category";

    /// Shows a plainer label, without a note. Exports keep the full text.
    pub(crate) fn shown_as(self, label: String) -> Self {
        Self::link(label, self.href.clone()).valued(exported(self))
    }
}

fn exported(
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
fn csv<const N: usize>(columns: [&str; N], rows: Vec<[Text; N]>) -> String {
    let mut extra: Vec<(usize, &str)> = Vec::new();
    for (column, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
        for (suffix, _) in &cell.exports {
            if !extra.contains(&(column, suffix)) {
                extra.push((column, suffix));
            }
        }
    }
    extra.sort_by_key(|(column, _)| *column);
    let names = extra.iter().map(|(column, suffix)| match *suffix {
        Text::CATEGORY => Text::CATEGORY.to_owned(),
        _ => format!("{}_{suffix}", columns[*column]),
    });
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

fn json<const N: usize>(columns: [&str; N], rows: impl Iterator<Item = [String; N]>) -> Vec<u8> {
    let rows: Value = rows
        .map(|row| columns.into_iter().zip(row).collect::<Value>())
        .collect();
    rows.to_string().into()
}
