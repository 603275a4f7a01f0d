//! The hidden fields of a form that a template writes itself.

use askama::Template;

use crate::request::RequestContext;

#[derive(Template)]
#[template(path = "components/form_fields.html")]
pub(crate) struct FormFields<'a> {
    req: &'a RequestContext,
    id: &'static str,
}

impl askama::filters::HtmlSafe for FormFields<'_> {}

impl RequestContext {
    /// Returns the CSRF token, and the ID that tells this form from the page's others.
    pub(crate) const fn form_fields(&self, id: &'static str) -> FormFields<'_> {
        FormFields { req: self, id }
    }
}
