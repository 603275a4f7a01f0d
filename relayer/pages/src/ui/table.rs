//! Tables, and the links between the pages of a long list.

use askama::Template;

use super::Text;

/// One page of a table, under its heading. Without rows it shows its empty message, or nothing if it has none.
#[derive(Default, Template)]
#[template(path = "components/table.html")]
pub(crate) struct Table {
    pub(super) id: &'static str,
    pub(super) title: String,
    pub(super) columns: Vec<String>,
    pub(super) rows: Vec<Vec<Text>>,
    pub(super) pager: Pager,
    pub(super) empty: Option<String>,
}

impl Table {
    /// Moves the columns from index `at` to a new table, which repeats the first column. Exports keep every column.
    pub(crate) fn split_off(&mut self, at: usize, id: &'static str, title: String) -> Self {
        fn split<T: Clone>(cells: &mut Vec<T>, at: usize) -> Vec<T> {
            let first = cells.first().cloned();
            first.into_iter().chain(cells.drain(at..)).collect()
        }
        if self.columns.len() <= at {
            return Self::default();
        }
        Self {
            id,
            title,
            columns: split(&mut self.columns, at),
            rows: self.rows.iter_mut().map(|row| split(row, at)).collect(),
            ..Self::default()
        }
    }
}

/// The position in a long list, and links to the neighbouring pages. It is empty for a short list.
#[derive(Default, Template)]
#[template(path = "components/pager.html")]
pub(crate) struct Pager(pub(crate) Vec<Text>);

impl askama::filters::HtmlSafe for Table {}
impl askama::filters::HtmlSafe for Pager {}
