//! Tables, and their export as CSV or JSON.

use askama::Template;
use folkmoot_words::{csv_with_columns, say};
use serde_json::Value;

use super::{Block, Page, Text};
use crate::respond::Answer;

/// The number of rows on one page.
const ROWS: usize = 50;

#[derive(Template)]
#[template(path = "table.html")]
pub(crate) struct Table {
    id: &'static str,
    title: String,
    columns: Vec<String>,
    rows: Vec<Vec<Text>>,
    /// Links to the other pages and to the exports.
    links: Vec<Text>,
}

impl askama::filters::HtmlSafe for Table {}

impl Page<'_> {
    /// Adds a table with the heading `table-{id}` and the columns `col-{name}`. An empty table shows the message
    /// `none-{id}`, or nothing if there is no such message. `row` is called only for the rows that are shown.
    pub(crate) fn table<T, const N: usize>(
        &mut self,
        id: &'static str,
        columns: [&str; N],
        items: impl IntoIterator<Item = T>,
        row: impl Fn(T) -> [Text; N],
    ) {
        let (visit, words) = (self.visit, &self.visit.words);
        if visit.asked("table") == id {
            let rows = items.into_iter().map(row);
            self.instead = Some(match visit.asked("format") {
                "csv" => Answer::File(format!("{id}.csv"), csv(columns, rows.collect()).into()),
                _ => Answer::File(
                    format!("{id}.json"),
                    json(columns, rows.map(|row| row.map(exported))),
                ),
            });
            return;
        }
        let items: Vec<T> = items.into_iter().collect();
        if items.is_empty() {
            if words.knows(&format!("none-{id}")) {
                self.heading(&format!("table-{id}"));
                self.say(&format!("none-{id}"));
            }
            return;
        }
        let (shown, mut links) = self.part(id, items);
        for format in ["csv", "json"] {
            links.push(Text::link(
                format.to_uppercase(),
                self.here_with(&[("table", id), ("format", format)]),
            ));
        }
        self.add(Block::Table(Table {
            id,
            title: words.term("table", id),
            columns: columns.map(|name| words.term("col", name)).into(),
            rows: shown.into_iter().map(|item| row(item).into()).collect(),
            links,
        }));
    }

    /// Returns the items on the requested page, and links to the neighbouring pages.
    pub(crate) fn part<T>(&self, id: &str, items: Vec<T>) -> (Vec<T>, Vec<Text>) {
        let (visit, all) = (self.visit, items.len());
        if self.is_whole || all <= ROWS {
            return (items, Vec::new());
        }
        let from = visit.asked(id).parse().unwrap_or(0).min(all - 1);
        let to = all.min(from + ROWS);
        let link = |key, from: usize| {
            visit.link(
                key,
                format!("{}#{id}", self.here_with(&[(id, &from.to_string())])),
            )
        };
        let links = [
            Some(say!(visit.words, "rows", first = from + 1, last = to, all = all).into()),
            (from > 0).then(|| link("rows-before", from.saturating_sub(ROWS))),
            (to < all).then(|| link("rows-next", to)),
        ];
        (
            items.into_iter().take(to).skip(from).collect(),
            links.into_iter().flatten().collect(),
        )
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

fn json<const N: usize>(columns: [&str; N], rows: impl Iterator<Item = [String; N]>) -> Vec<u8> {
    let rows: Value = rows
        .map(|row| columns.into_iter().zip(row).collect::<Value>())
        .collect();
    rows.to_string().into()
}
