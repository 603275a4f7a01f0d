//! Calendar feeds with deadlines and the ends of cycles and terms. A member's private feed, which has a revocable
//! token, also includes meetings and bookings.

use folkmoot_journal::Group;
use folkmoot_services::discussion::SHARED_MEETINGS;
use folkmoot_services::meetings::{self, Meeting};
use folkmoot_services::oversight::overseen_by;
use folkmoot_services::subscriptions::links::{self, Owner};
use folkmoot_words::say;

use crate::describe::status::deadline;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author_in;
use crate::ui::Page;
use crate::ui::icalendar::{CalendarEvent, EventStatus, calendar, single_event};
use crate::{commons, paths};

pub(crate) fn of_group(req: &RequestContext) -> Reply {
    let group = req.group()?;
    Ok(calendar(req, group.name(), &dates(req, group)))
}

pub(crate) async fn of_member(req: &RequestContext) -> Reply {
    let owner = links::calendar_owner(&req.site.db, req.segment("member")).await?;
    let Owner { wallet, groups } = owner.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let req = &req.on_behalf_of(&wallet).await?;
    let mut all = Vec::new();
    for membership in req.memberships() {
        let group = membership.group();
        if !groups.covers(&req.model, membership.home.address()) {
            continue;
        }
        // A joint decision's deadline is that of the member's own group.
        if membership.is_direct() {
            all.extend(dates(req, group));
            all.extend(commons::bookings_of(req, group.address(), &wallet));
        }
        all.extend(meeting_dates(req, group).await?);
        for team in overseen_by(&req.model, group) {
            if membership.is_direct() {
                all.extend(meeting_dates(req, team).await?);
            }
        }
    }
    // A booking appears twice if the member belongs to both of its cooperatives.
    all.sort_by(|one, other| (one.at, &one.key).cmp(&(other.at, &other.key)));
    all.dedup_by(|one, other| one.key == other.key);
    Ok(calendar(req, "Folkmoot", &all))
}

async fn meeting_dates(req: &RequestContext, group: &Group) -> Result<Vec<CalendarEvent>, Refusal> {
    let all = meetings::list(req.services(), group).await?;
    let events = all.iter().map(|meeting| meeting_event(req, group, meeting));
    Ok(events.collect())
}

pub(crate) async fn of_meeting(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::new(req, req.t("meeting-notice"));
    let reader = require_author_in(&mut page, group, SHARED_MEETINGS).await?;
    if reader.is_none() {
        return page.finish();
    }
    let meeting = Meeting::read(req.services(), group, req.id()?).await?;
    let file = meeting_file(req, group, &meeting);
    Ok(Answer::Document("text/calendar; charset=utf-8", file))
}

/// Returns an iCalendar file with one meeting. Importing a later version updates or cancels the same event.
pub(crate) fn meeting_file(req: &RequestContext, group: &Group, meeting: &Meeting) -> String {
    let organiser = match req.site.outbox.mail() {
        Some(mail) => format!("mailto:{}", mail.sender_address()),
        None => req.site.settings.origin.clone(),
    };
    single_event(&meeting_event(req, group, meeting), &organiser, req.now())
}

fn meeting_event(req: &RequestContext, group: &Group, meeting: &Meeting) -> CalendarEvent {
    CalendarEvent {
        key: format!("{}/meeting/{}", group.address(), meeting.id),
        at: meeting.at,
        revision: meeting.revision(),
        until: Some(meeting.ends_at()),
        status: meeting.is_cancelled.then_some(EventStatus::Cancelled),
        summary: req
            .words
            .foreign(&format!("{}: {}", group.name(), meeting.title)),
        url: if meeting.link.is_empty() {
            req.site.settings.origin.clone() + &paths::meeting(group.address(), meeting.id)
        } else {
            meeting.link.clone()
        },
        place: meeting.place.clone(),
    }
}

fn dates(req: &RequestContext, group: &Group) -> Vec<CalendarEvent> {
    let address = group.address();
    let mut all = Vec::new();
    let words = req.words.within(address);
    let mut add = |key: String, at, what: String, page: &str, revision| {
        let url = req.site.settings.origin.clone() + &paths::below(address, page);
        all.push(CalendarEvent {
            key: format!("{address}/{key}"),
            at,
            summary: format!("{}: {what}", words.foreign(group.name())),
            url,
            revision,
            ..CalendarEvent::default()
        });
    };
    let with_deadline = |proposal| Some((proposal, deadline(proposal)?));
    for (proposal, at) in group.unfinished().filter_map(with_deadline) {
        let view = &proposal.view;
        let title = say!(words, "quoted", text = req.proposal_title(group, proposal));
        let page = format!("proposals/{}", view.proposal);
        add(
            page.clone(),
            at,
            say!(words, "date-deadline", title = title),
            &page,
            view.version.saturating_sub(1),
        );
    }
    let open_notices = group.state.notices.iter().filter(|notice| notice.is_open());
    for view in open_notices.map(|notice| &notice.view) {
        let title = say!(words, "quoted", text = req.notice_title(view));
        add(
            format!("notice/{}/{}", view.group, view.proposal),
            view.ends.at,
            say!(words, "date-deadline", title = title),
            "house",
            0,
        );
    }
    for cycle in &group.state.treasury.cycles {
        add(
            format!("cycle/{}/{}", cycle.pool.denom, cycle.cycle),
            cycle.ends_at,
            say!(words, "cycle-ends", cycle = cycle.cycle),
            "treasury",
            0,
        );
    }
    for role in &group.state.about.roles {
        for holder in &role.holders {
            let Some(at) = holder.until else { continue };
            let seat = holder.seat;
            let what = say!(
                words,
                "date-term",
                role = words.quoted_name(&role.role.name),
                seat = words.seat(seat)
            );
            add(
                format!("term/{}/{seat}", role.role.name),
                at,
                what,
                "roles",
                0,
            );
        }
    }
    all
}
