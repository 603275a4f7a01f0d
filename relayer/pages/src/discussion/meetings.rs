//! Announcements of meetings.

use askama::Template;
use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, Kind, Post, read_thread};
use folkmoot_words::say;

use super::posts::add_post;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::{Control, Form, Page, Pager, Text};

const MEETINGS: &str = "meetings";

/// A meeting that a member has announced.
pub(crate) struct Meeting {
    pub(crate) id: i64,
    pub(crate) title: String,
    /// Unix seconds.
    pub(crate) at: u64,
    /// Empty for a meeting in person.
    pub(crate) link: String,
    pub(crate) announced_at: u64,
    pub(super) organiser: Author,
}

impl Meeting {
    pub(crate) fn has_begun(&self, req: &RequestContext) -> bool {
        self.at <= req.now().max(req.clock())
    }
}

/// Returns a group's meetings in chronological order.
pub(crate) async fn meetings(req: &RequestContext, group: &Group) -> Result<Vec<Meeting>, Refusal> {
    let meeting = |post: Post| {
        serde_json::from_str(&post.details)
            .ok()
            .map(|(at, link)| Meeting {
                id: post.id,
                announced_at: post.at,
                organiser: post.author(),
                title: post.text,
                at,
                link,
            })
    };
    let mut all: Vec<_> = read_thread(req.services(), group, MEETINGS)
        .await?
        .into_iter()
        .filter_map(meeting)
        .collect();
    all.sort_by_key(|one| one.at);
    Ok(all)
}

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
    let (req, words) = (page.req, &page.req.words);
    let all = meetings(req, group).await?;
    let row = |one: &Meeting| {
        let title = Text::link(
            words.foreign(&one.title),
            paths::meeting(group.address(), one.id),
        );
        [title, req.when(one.at), Text::uri(&one.link)]
    };
    page.export("meetings", ["title", "when", "link"], all.iter().rev(), row);
    let (shown, pager) = page.paginate("meetings", all.iter().rev().collect());
    let mut form = Form::new(req, "meeting");
    let (title, details) = (
        form.line("title", MAX_TITLE),
        form.instant("when", Control::Minute).zip(
            form.optional(|form| form.line("link", MAX_URI))
                .or(Some(String::new())),
        ),
    );
    if !form.raw("link").is_empty() && !form.raw("link").starts_with("https://") {
        form.add_error("link", say!(words, "fault-link"));
    }
    if let Some((title, details)) = form.submitted(title.zip(details)) {
        page.attempt(
            add_post(
                req,
                group,
                MEETINGS,
                Kind::Meeting,
                title,
                serde_json::json!(details).to_string(),
            )
            .await
            .map(|_| Answer::redirect(req.local_url())),
        );
    }
    page.check(&form);
    let rows = shown.into_iter().map(row).collect();
    Ok(Meetings {
        req,
        rows,
        pager,
        form,
    })
}
