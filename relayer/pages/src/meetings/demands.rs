//! Members' demands for a meeting: their list, and the screen on which members support one and call its meeting.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::discussion::author_in;
use folkmoot_services::meetings::routes::{Demand, NewDemand, NewMeeting};
use folkmoot_services::meetings::{self, demands};
use folkmoot_words::say;

use super::fields;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Form, Page, Text};

#[derive(Template)]
#[template(path = "screens/meeting_demand.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    demand: &'a Demand,
    progress: String,
    explanation: String,
    meeting: Option<Text>,
    support: Option<Form<'a>>,
    call: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "meeting-demand");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let demand = demands::show(req.services(), group, req.id()?).await?;
    let support = support_form(&mut page, group, &demand).await;
    let call = call_form(&mut page, group, &demand).await;
    let meeting = demand.meeting.map(|id| paths::meeting(group.address(), id));
    let last_day = req.words.full_date(demand.expires_at);
    page.screen(&Screen {
        req,
        demand: &demand,
        progress: progress(req, &demand),
        explanation: say!(req.words, "demand-explained", date = last_day),
        meeting: meeting.map(|path| req.link("demand-meeting-called", path)),
        support,
        call,
    });
    page.finish()
}

/// Returns a link to each current demand. An oversight group's member gets none.
pub(super) async fn links(req: &RequestContext, group: &Group) -> Result<Vec<Text>, Refusal> {
    if author_in(req.services(), group).is_err() {
        return Ok(Vec::new());
    }
    let all = demands::list(req.services(), group).await?;
    let link = |demand: &Demand| {
        let title = req.words.foreign(&demand.title);
        Text::link(title, demands::path(group, demand.id)).noted(progress(req, demand))
    };
    Ok(all.iter().rev().map(link).collect())
}

/// Returns the form that starts a demand, if the visitor can.
pub(super) async fn start_form<'a>(page: &mut Page<'a>, group: &Group) -> Option<Form<'a>> {
    let req = page.req;
    meetings::supporters_needed(group)?;
    let mut form = Form::new(req, "demand-meeting");
    page.permitted(&form, demands::require_voter(req.services(), group))?;
    let title = form.line("title", MAX_TITLE);
    let topics = fields::topics(&mut form);
    if let Some(title) = form.submitted(title) {
        let started = demands::start(req.services(), group, NewDemand { title, topics }).await;
        page.redirect_after(started.map(|id| demands::path(group, id)));
    }
    page.check(&form);
    Some(form)
}

fn progress(req: &RequestContext, demand: &Demand) -> String {
    say!(
        req.words,
        "demand-supporters",
        count = demand.supporters,
        needed = demand.needed
    )
}

async fn support_form<'a>(page: &mut Page<'a>, group: &Group, demand: &Demand) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    let path = demands::path(group, demand.id);
    if demand.is_supported_by_you {
        let form = Form::new(req, "withdraw-support");
        if form.is_sent() {
            let withdrawn = demands::withdraw_support(cx, group, demand.id).await;
            page.redirect_after(withdrawn.map(|()| path));
        }
        return Some(form);
    }
    let form = Form::new(req, "support-demand");
    page.permitted(&form, demands::require_voter(cx, group))?;
    if form.is_sent() {
        let supported = demands::support(cx, group, demand.id).await;
        page.redirect_after(supported.map(|()| path));
    }
    Some(form)
}

async fn call_form<'a>(page: &mut Page<'a>, group: &Group, demand: &Demand) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "meeting");
    if !demand.you_may_call && !form.is_sent() {
        return None;
    }
    let at = fields::start(&mut form, None);
    form.name_zone();
    let venue = fields::venue(&mut form);
    let in_room = fields::new_in_room(&mut form, group);
    let length = fields::new_length(&mut form);
    if let Some(at) = form.submitted(at) {
        let meeting = NewMeeting {
            at,
            link: venue.link,
            place: venue.place,
            minutes: length.minutes,
            voting_after_minutes: length.voting_after_minutes,
            demand: Some(demand.id),
            in_room,
            ..NewMeeting::default()
        };
        let called = meetings::call(req.services(), group, meeting).await;
        let next = called.map(|id| paths::meeting(group.address(), id));
        page.attempt_form(&mut form, next.map(Answer::redirect));
    }
    page.check(&form);
    Some(form)
}
