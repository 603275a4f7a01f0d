//! The list of a group's meetings, and the form for calling one.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::discussion::attendee;
use folkmoot_services::meetings::routes::NewMeeting;
use folkmoot_services::meetings::{self, Meeting};
use folkmoot_services::oversight::overseers;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::{demands, fields};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Form, Page, Pager, ProposalCard, Text};

/// The most meetings with oversight groups that the oversight page lists.
const MAX_SHARED: usize = 20;

/// Which of a group's meetings a list has.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    All,
    /// The meetings of a team with its oversight groups.
    Shared,
}

#[derive(Template)]
#[template(path = "screens/meeting_list.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    cards: Vec<ProposalCard>,
    pager: Pager,
    /// `None` if the rules don't let the visitor call a meeting.
    form: Option<Form<'a>>,
    /// Says who calls meetings, if the rules do.
    calling: Option<String>,
    demands: Vec<Text>,
    demand_form: Option<Form<'a>>,
    /// The link for changing the rules for meetings.
    rules: Option<Text>,
}

/// A team's meetings with its oversight groups, latest first, and the form for scheduling one.
#[derive(Template)]
#[template(path = "screens/meetings.html")]
pub(crate) struct Meetings<'a> {
    req: &'a RequestContext,
    id: String,
    heading: String,
    /// The title, time and link of each meeting.
    rows: Vec<[Text; 3]>,
    form: Form<'a>,
}

impl askama::filters::HtmlSafe for Meetings<'_> {}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "meetings");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let form = call_form(&mut page, group, Scope::All).await;
    let may_call = meetings::may_call(req.services(), group)
        || !req.belongs_to(group)
        || !meetings::own_boards(req.services(), group).is_empty();
    let demand_form = demands::start_form(&mut page, group).await;
    let demands = demands::links(req, group).await?;
    let calling = group.special_rules().calling.as_ref();
    let all = meetings::list(req.services(), group).await?;
    let row = |meeting: &Meeting| row(req, group, meeting);
    page.export("meetings", ["title", "when", "link"], all.iter().rev(), row);
    let (shown, pager) = page.paginate("meetings", all.iter().rev().collect());
    let cards = shown.into_iter().map(|meeting| {
        let [title, when, _] = row(meeting);
        let mut details = vec![title.note.clone(), when.text];
        if !meeting.place.is_empty() {
            details.push(req.words.foreign(&meeting.place));
        }
        details.retain(|detail| !detail.is_empty());
        ProposalCard {
            details,
            ..ProposalCard::new(title.into())
        }
    });
    page.screen(&Screen {
        req,
        cards: cards.collect(),
        pager,
        form: (may_call || form.is_sent()).then_some(form),
        calling: calling.map(|rule| req.words.calling(Some(rule)).join(" ")),
        demands,
        demand_form,
        rules: req
            .offer(group, "rule", &[("edit-rules", "meetings")])
            .filter(|_| group.remote().is_none())
            .map(|form| req.link("meetings-change-rules", form.href)),
    });
    page.finish()
}

/// Returns a link to the meeting that is under way or comes next, with its time as the note.
pub(crate) async fn next(req: &RequestContext, group: &Group) -> Result<Option<Text>, Refusal> {
    let all = meetings::list(req.services(), group).await?;
    let next = all
        .iter()
        .filter(|meeting| meeting.invites_caller(req.services(), group))
        .find(|meeting| !meeting.is_cancelled && !meeting.has_ended(req.services()));
    Ok(next.map(|meeting| {
        let [title, when, _] = row(req, group, meeting);
        title.noted(when.text)
    }))
}

/// Returns a team's latest meetings with its oversight groups, if the visitor may attend them. `other` is the group that
/// the visitor's group meets.
pub(crate) async fn shared_section<'a>(
    page: &mut Page<'a>,
    team: &Group,
    other: String,
) -> Result<Option<Meetings<'a>>, Refusal> {
    let req = page.req;
    if attendee(req.services(), team, Operation::CallMeeting).is_err() {
        return Ok(None);
    }
    let mut all = meetings::list(req.services(), team).await?;
    all.retain(|meeting| meeting.is_shared);
    let rows = all
        .iter()
        .rev()
        .take(MAX_SHARED)
        .map(|meeting| row(req, team, meeting))
        .collect();
    let form = call_form(page, team, Scope::Shared).await;
    Ok(Some(Meetings {
        req,
        id: format!("meetings-{}", team.address()),
        heading: say!(req.words, "oversight-meetings", group = other),
        rows,
        form,
    }))
}

fn row(req: &RequestContext, group: &Group, meeting: &Meeting) -> [Text; 3] {
    let path = paths::meeting(group.address(), meeting.id);
    let mut title = Text::link(req.words.foreign(&meeting.title), path);
    if meeting.is_cancelled {
        title = title.noted(req.t("meeting-is-cancelled"));
    }
    [title, req.when(meeting.at), Text::uri(&meeting.link)]
}

async fn call_form<'a>(page: &mut Page<'a>, group: &Group, scope: Scope) -> Form<'a> {
    let req = page.req;
    let mut form = match scope {
        Scope::All => Form::new(req, "meeting"),
        Scope::Shared => Form::about(req, "meeting", group.address()),
    };
    let title = form.line("title", MAX_TITLE);
    let already_held = !form.raw("already-held-yes").is_empty();
    let at = fields::start(&mut form, None);
    form.name_zone();
    form.checkboxes(
        "already-held",
        [((), "yes".to_owned(), req.t("meeting-already-held"), false)],
    );
    let venue = fields::venue(&mut form);
    let (office, in_room) = match scope {
        Scope::All => (
            fields::office(&mut form, group),
            fields::new_in_room(&mut form, group),
        ),
        Scope::Shared => (None, false),
    };
    let topics = fields::topics(&mut form);
    let length = fields::new_length(&mut form);
    let with_oversight = scope == Scope::Shared || invites_overseers(&mut form, group);
    if let Some((title, at)) = form.submitted(title.zip(at)) {
        let meeting = NewMeeting {
            title,
            at,
            link: venue.link,
            with_oversight,
            place: venue.place,
            minutes: length.minutes,
            voting_after_minutes: length.voting_after_minutes,
            topics,
            already_held,
            demand: None,
            in_room,
            office,
        };
        let called = meetings::call(req.services(), group, meeting).await;
        let next = called.map(|_| match scope {
            Scope::All => paths::below(group.address(), "meetings"),
            Scope::Shared => req.local_url().to_owned(),
        });
        page.attempt_form(&mut form, next.map(Answer::redirect));
    }
    page.check(&form);
    form
}

/// Adds a checkbox if the group has oversight.
fn invites_overseers(form: &mut Form<'_>, team: &Group) -> bool {
    let req = form.req;
    let groups = overseers(&req.chain, team);
    if groups.is_empty() {
        return false;
    }
    let names = req
        .words
        .list(groups.into_iter().map(|group| req.group_label(group)));
    let chosen = form.checkboxes("also-invite", [((), "oversight".to_owned(), names, false)]);
    !chosen.is_empty()
}
