//! One piece of work in the books: a short row that opens to its details and its form.

use askama::Template;
use folkmoot_services::books::row_name;

use crate::describe::receipts::Photo;
use crate::request::RequestContext;
use crate::ui::{Buttons, Form, PaymentDetails, Text};

#[derive(Default, Template)]
#[template(path = "screens/books_row.html")]
pub(super) struct Row<'a> {
    pub(super) title: String,
    pub(super) subtitle: Vec<String>,
    pub(super) amount: Option<String>,
    /// The label that invites the visitor to open the row.
    pub(super) action: String,
    /// The label that a closed row shows in place of its warning.
    pub(super) caution: String,
    pub(super) is_open: bool,
    /// Whether the page's address asks for this row.
    pub(super) is_wanted: bool,
    /// Whether the step is waiting for the visitor.
    pub(super) is_own: bool,
    pub(super) instruction: Option<String>,
    pub(super) warning: Option<String>,
    pub(super) items: Vec<String>,
    pub(super) note: Option<String>,
    pub(super) photo: Option<Photo>,
    pub(super) bank_details: Option<PaymentDetails>,
    pub(super) form: Option<Form<'a>>,
    pub(super) buttons: Buttons,
    pub(super) links: Vec<Text>,
}

impl askama::filters::HtmlSafe for Row<'_> {}

impl Row<'_> {
    pub(super) fn new(req: &RequestContext, id: &str, title: String) -> Self {
        Self {
            title,
            action: req.t("share-todo-open"),
            caution: req.t("books-check-first"),
            is_wanted: is_wanted(req, id),
            ..Self::default()
        }
    }

    fn starts_open(&self) -> bool {
        self.is_open || self.is_wanted || self.form.as_ref().is_some_and(Form::is_in_use)
    }
}

pub(super) fn is_wanted(req: &RequestContext, id: &str) -> bool {
    req.query_param("open") == row_name(id)
}
