//! The list of a group's meetings, and the form for calling one.

use askama::Template;
use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_journal::Group;
use folkmoot_services::meetings::routes::NewMeeting;
use folkmoot_services::meetings::{self, Meeting};

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Control, Form, Page, Pager, Text};

/// A group's meetings, latest first, and the form for scheduling one.
#[derive(Template)]
#[template(path = "screens/meetings.html")]
pub(super) struct Meetings<'a> {
    req: &'a RequestContext,
    /// The title, time and link of each meeting.
    rows: Vec<[Text; 3]>,
    pager: Pager,
    form: Form<'a>,
}

impl askama::filters::HtmlSafe for Meetings<'_> {}

pub(super) async fn section<'a>(
    page: &mut Page<'a>,
    group: &Group,
) -> Result<Meetings<'a>, Refusal> {
    let req = page.req;
    let all = meetings::list(req.services(), group).await?;
    let row = |meeting: &Meeting| {
        let path = paths::meeting(group.address(), meeting.id);
        let title = Text::link(req.words.foreign(&meeting.title), path);
        [title, req.when(meeting.at), Text::uri(&meeting.link)]
    };
    page.export("meetings", ["title", "when", "link"], all.iter().rev(), row);
    let (shown, pager) = page.paginate("meetings", all.iter().rev().collect());
    let rows = shown.into_iter().map(row).collect();
    let form = call_form(page, group).await;
    Ok(Meetings {
        req,
        rows,
        pager,
        form,
    })
}

async fn call_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "meeting");
    let title = form.line("title", MAX_TITLE);
    let at = form.instant("when", Control::Minute);
    let link = form.optional(|form| form.line("link", MAX_URI));
    if link
        .as_ref()
        .is_some_and(|link| !link.starts_with("https://"))
    {
        form.add_error("link", req.t("fault-link"));
    }
    if let Some((title, at)) = form.submitted(title.zip(at)) {
        let called = meetings::call(req.services(), group, NewMeeting { title, at, link }).await;
        page.redirect_after(called.map(|_| req.local_url()));
    }
    page.check(&form);
    form
}
