//! The page on which members confirm what a room has decided.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::meetings::room::{self, FollowUp, Step};
use folkmoot_services::meetings::{Meeting, MeetingRecord};
use folkmoot_words::say;

use super::result_steps::StepView;
use super::wording;
use crate::describe::ended_seats::RemovalOffer;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Form, Link, Page};

#[derive(Template)]
#[template(path = "screens/meeting_results.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    meeting: String,
    about: String,
    shared: Vec<Shared<'a>>,
    cards: Vec<Card<'a>>,
    /// The title of each result whose reminders the visitor can stop, and the form for that.
    set_aside: Vec<(String, Form<'a>)>,
    removal: Option<RemovalOffer<'a>>,
}

/// One proposal that confirms several results.
struct Shared<'a> {
    title: String,
    step: Step,
    /// Lists their titles.
    results: String,
    view: StepView<'a>,
}

struct Card<'a> {
    key: String,
    title: String,
    wording: Vec<String>,
    result: String,
    steps: Vec<StepView<'a>>,
    /// Says what else keeps an election from taking full effect.
    delays: Vec<String>,
    delay_links: Vec<Link>,
    is_set_aside: bool,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::new(req, req.t("table-meetings"));
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let cx = req.services();
    let (meeting, record) = MeetingRecord::read(cx, group, req.id()?).await?;
    page.title = say!(
        req.words,
        "room-results-of",
        title = req.words.foreign(&meeting.title)
    );
    let follow_ups = room::follow_ups(cx, group, &meeting).await?;
    let shared = Box::pin(Shared::all(&mut page, group, &follow_ups)).await;
    let mut cards = Vec::new();
    let mut stoppable = Vec::new();
    for follow_up in &follow_ups {
        let mut card = Card::new(req, group, follow_up);
        for step in &follow_up.steps {
            if *step != Step::Finished && shared.iter().all(|one| one.step != *step) {
                let view = StepView::handle(&mut page, group, &follow_ups, follow_up, step);
                card.steps.push(Box::pin(view).await);
            }
        }
        let form = set_aside(&mut page, group, &meeting, &record, follow_up).await;
        stoppable.extend(form.map(|form| (card.title.clone(), form)));
        cards.push(card);
    }
    let about = if !record.is_final(group) {
        "room-results-unsigned"
    } else if cards.is_empty() {
        "room-no-votes"
    } else {
        "room-results-about"
    };
    let is_offered = record.is_final(group) && meeting.office().is_none();
    page.screen(&Screen {
        req,
        title: page.title.clone(),
        meeting: paths::meeting(group.address(), meeting.id),
        about: req.t(about),
        shared,
        cards,
        set_aside: stoppable,
        removal: RemovalOffer::of(req, group).filter(|_| is_offered),
    });
    page.finish()
}

impl<'a> Shared<'a> {
    async fn all(page: &mut Page<'a>, group: &Group, follow_ups: &[FollowUp]) -> Vec<Self> {
        let req = page.req;
        let mut all: Vec<Self> = Vec::new();
        for first in follow_ups {
            for step in &first.steps {
                let title = match step {
                    Step::Ready(spec) => Some(req.words.foreign(&spec.title)),
                    Step::Confirming(id) => group
                        .proposal(*id)
                        .map(|proposal| req.proposal_title(group, proposal)),
                    _ => None,
                };
                let sharing = follow_ups.iter().filter(|one| one.steps.contains(step));
                let results: Vec<_> = sharing
                    .map(|one| req.words.foreign(&one.decision.decided.title))
                    .collect();
                let is_new = results.len() > 1 && all.iter().all(|one| one.step != *step);
                if let Some(title) = title.filter(|_| is_new) {
                    all.push(Self {
                        title,
                        step: step.clone(),
                        results: req.words.list(results),
                        view: StepView::handle(page, group, follow_ups, first, step).await,
                    });
                }
            }
        }
        all
    }
}

impl Card<'_> {
    fn new(req: &RequestContext, group: &Group, follow_up: &FollowUp) -> Self {
        let cx = req.services();
        let decision = &follow_up.decision;
        let is_pending = follow_up.steps.iter().any(Step::is_pending);
        Self {
            key: decision.item.key.clone(),
            title: req.words.foreign(&decision.decided.title),
            // An election's result names its candidates.
            wording: if decision.decided.is_election() {
                Vec::new()
            } else {
                wording::of_question(req, group, &decision.item, &decision.decided, None)
            },
            result: room::describe_result(cx, group, decision),
            steps: Vec::new(),
            delays: room::describe_delay(cx, group, follow_up),
            delay_links: delay_links(req, group, follow_up),
            is_set_aside: is_pending && follow_up.is_set_aside,
        }
    }
}

fn delay_links(req: &RequestContext, group: &Group, follow_up: &FollowUp) -> Vec<Link> {
    let mut links = Vec::new();
    let own = req.seat_in(group).map(|own| own.seat);
    let is_asked = own.is_some_and(|seat| follow_up.asked_to_step_down.contains(&seat));
    if let Some(role) = follow_up.decision.decided.role().filter(|_| is_asked) {
        let form = room::resignation_path(group, role);
        links.push(req.nav_link("need-step-down", form));
    }
    if follow_up.needs_upgrade {
        let form = paths::propose(group.address(), "software-update", &[]);
        links.push(req.nav_link("propose-software-update", form));
    }
    links
}

async fn set_aside<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    follow_up: &FollowUp,
) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    let key = &follow_up.decision.item.key;
    let form = Form::about(req, "set-aside", key);
    if form.is_sent() {
        let saved = room::set_aside(cx, group, meeting.id, key).await;
        page.redirect_after(saved.map(|()| req.uri.path()));
    }
    let is_pending = follow_up.steps.iter().any(Step::is_pending);
    (is_pending && !follow_up.is_set_aside && record.is_responsible(cx, group)).then_some(form)
}
