//! Adds tables to a page: one page of rows at a time, or all of them as an export.

use folkmoot_words::say;

use super::table::{Table, csv, exported, json};
use super::{Block, Page, Text};
use crate::request::Answer;

/// The number of rows on one page.
const PAGE_SIZE: usize = 50;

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
        let (req, words) = (self.req, &self.req.words);
        if req.query_param("table") == id {
            let rows = items.into_iter().map(row);
            self.replacement = Some(match req.query_param("format") {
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
        let (shown, mut links) = self.paginate(id, items);
        for format in ["csv", "json"] {
            links.push(Text::link(
                format.to_uppercase(),
                self.url_with(&[("table", id), ("format", format)]),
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
    pub(crate) fn paginate<T>(&self, id: &str, items: Vec<T>) -> (Vec<T>, Vec<Text>) {
        let (req, all) = (self.req, items.len());
        if self.shows_all_rows || all <= PAGE_SIZE {
            return (items, Vec::new());
        }
        let from = req.query_param(id).parse().unwrap_or(0).min(all - 1);
        let to = all.min(from + PAGE_SIZE);
        let link = |key, from: usize| {
            req.link(
                key,
                format!("{}#{id}", self.url_with(&[(id, &from.to_string())])),
            )
        };
        let links = [
            Some(say!(req.words, "rows", first = from + 1, last = to, all = all).into()),
            (from > 0).then(|| link("rows-before", from.saturating_sub(PAGE_SIZE))),
            (to < all).then(|| link("rows-next", to)),
        ];
        (
            items.into_iter().take(to).skip(from).collect(),
            links.into_iter().flatten().collect(),
        )
    }
}
