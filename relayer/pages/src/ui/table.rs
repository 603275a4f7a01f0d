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

/// The position in a long list, and links to the neighbouring pages. It is empty for a short list.
#[derive(Default, Template)]
#[template(path = "components/pager.html")]
pub(crate) struct Pager(pub(crate) Vec<Text>);

impl askama::filters::HtmlSafe for Table {}
impl askama::filters::HtmlSafe for Pager {}
