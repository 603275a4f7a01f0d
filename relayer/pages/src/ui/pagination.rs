//! Splits long lists and tables into pages.

use folkmoot_words::say;

use super::table::{Pager, Table};
use super::{Page, Text};

/// The number of rows on one page.
const PAGE_SIZE: usize = 50;
/// The number of cards on one page. A card with a QR code takes about 3.5 kB, and a page should stay under 100 kB.
const CARDS_PER_PAGE: usize = 20;

impl Page<'_> {
    /// Builds a table with the heading `table-{id}`, the columns `col-{name}` and the empty message `none-{id}`, and
    /// offers it for export. `row` is called only for the rows that are shown.
    #[must_use]
    pub(crate) fn table<T, const N: usize>(
        &mut self,
        id: &'static str,
        columns: [&str; N],
        items: impl IntoIterator<Item = T>,
        row: impl Fn(T) -> [Text; N],
    ) -> Table {
        let items: Vec<_> = items.into_iter().collect();
        self.counted_table(id, columns, items.len(), items, row)
    }

    /// Like [`Self::table`], for a list of known length. It stops reading after the requested page.
    #[must_use]
    pub(crate) fn counted_table<T, const N: usize>(
        &mut self,
        id: &'static str,
        columns: [&str; N],
        count: usize,
        items: impl IntoIterator<Item = T>,
        row: impl Fn(T) -> [Text; N],
    ) -> Table {
        let req = self.req;
        let words = &req.words;
        let empty = format!("none-{id}");
        if req.query_param("table") == id {
            self.export(id, columns, items, row);
            return Table::default();
        }
        let (shown, pager) = self.paginate_counted(id, count, items);
        if !shown.is_empty() {
            self.offer_export(id);
        }
        Table {
            id,
            title: words.term("table", id),
            columns: columns.map(|name| words.term("col", name)).into(),
            rows: shown.into_iter().map(|item| row(item).into()).collect(),
            pager,
            empty: words.knows(&empty).then(|| req.t(&empty)),
        }
    }

    /// Returns the items on the requested page, and links to the neighbouring pages.
    pub(crate) fn paginate<T>(&self, id: &str, items: Vec<T>) -> (Vec<T>, Pager) {
        self.paginate_counted(id, items.len(), items)
    }

    /// Like [`Self::paginate`], with fewer items on a page.
    pub(crate) fn paginate_cards<T>(&self, id: &str, items: Vec<T>) -> (Vec<T>, Pager) {
        self.split(id, items.len(), items, true, CARDS_PER_PAGE)
    }

    /// Like [`Self::paginate`], for a list of known length. It stops reading after the requested page.
    pub(crate) fn paginate_counted<T>(
        &self,
        id: &str,
        count: usize,
        items: impl IntoIterator<Item = T>,
    ) -> (Vec<T>, Pager) {
        self.split(id, count, items, true, PAGE_SIZE)
    }

    /// Like [`Self::paginate`], but stops reading after the requested page. Only the last page shows the total.
    pub(crate) fn paginate_lazily<T>(
        &self,
        id: &str,
        items: impl IntoIterator<Item = T>,
    ) -> (Vec<T>, Pager) {
        let needed = self.rows_needed(id);
        let items: Vec<_> = items.into_iter().take(needed).collect();
        let is_complete = items.len() < needed;
        self.split(id, items.len(), items, is_complete, PAGE_SIZE)
    }

    /// Returns how many items it takes to fill the requested page and to know whether another follows. An export
    /// needs all of them.
    pub(crate) fn rows_needed(&self, id: &str) -> usize {
        if self.shows_all_rows || self.req.query_param("table") == id {
            return usize::MAX;
        }
        self.first_row(id).saturating_add(PAGE_SIZE + 1)
    }

    fn first_row(&self, id: &str) -> usize {
        self.req.query_param(id).parse().unwrap_or(0)
    }

    fn split<T>(
        &self,
        id: &str,
        all: usize,
        items: impl IntoIterator<Item = T>,
        is_complete: bool,
        size: usize,
    ) -> (Vec<T>, Pager) {
        let req = self.req;
        if self.shows_all_rows || all <= size {
            return (items.into_iter().collect::<Vec<_>>(), Pager::default());
        }
        let from = self.first_row(id).min(all - 1);
        let to = all.min(from + size);
        let link = |key, from: usize| {
            req.link(
                key,
                format!("{}#{id}", self.url_with(&[(id, &from.to_string())])),
            )
        };
        let range = if is_complete {
            say!(req.words, "rows", first = from + 1, last = to, all = all)
        } else {
            say!(req.words, "rows-range", first = from + 1, last = to)
        };
        let links = [
            Some(range.into()),
            (from > 0).then(|| link("rows-before", from.saturating_sub(size))),
            (to < all).then(|| link("rows-next", to)),
        ];
        (
            items.into_iter().take(to).skip(from).collect(),
            Pager(links.into_iter().flatten().collect()),
        )
    }
}
