//! Lets the secretary switch a member whose address bounces to printed letters, and back.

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
    has_stopped_mail: bool,
    /// `None` if she has stopped her mail herself.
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
        let to_letters = Form::new(req, "switch-to-letters");
        let to_email = Form::new(req, "switch-to-email");
        if to_letters.is_sent() || to_email.is_sent() {
            let switched =
                listed::set_switched_to_letters(cx, group, entry, to_letters.is_sent()).await;
            page.redirect_after(switched.map(|()| req.local_url()));
        }
        let form = if entry.has_stopped_mail {
            entry.is_switched_to_letters().then_some(to_email)
        } else {
            Some(to_letters)
        };
        Some(Self {
            req,
            has_stopped_mail: entry.has_stopped_mail,
            form,
        })
    }
}
