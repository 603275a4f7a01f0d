//! Lets the secretary switch a member whose address bounces to printed letters.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::Entry;
use folkmoot_services::subscriptions::listed;

use crate::request::RequestContext;
use crate::ui::{Form, Page};

#[derive(Template)]
#[template(path = "components/bouncing.html")]
pub(super) struct Bouncing<'a> {
    req: &'a RequestContext,
    /// `None` once her mail has stopped.
    form: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for Bouncing<'_> {}

impl<'a> Bouncing<'a> {
    /// Handles the form. Returns `None` for anybody but the secretary, and for an entry that was never due any mail.
    pub(super) async fn of(page: &mut Page<'a>, group: &Group, entry: &Entry<'_>) -> Option<Self> {
        let req = page.req;
        let cx = req.services();
        let has_address = entry.is_member() && !entry.email.is_empty();
        if !has_address || !cx.may(group, Operation::DownloadRegister) {
            return None;
        }
        let form = Form::new(req, "switch-to-letters");
        if form.is_sent() {
            let switched = listed::switch_to_letters(cx, group, entry).await;
            page.redirect_after(switched.map(|()| req.local_url()));
        }
        let form = (!entry.has_stopped_mail).then_some(form);
        Some(Self { req, form })
    }
}
