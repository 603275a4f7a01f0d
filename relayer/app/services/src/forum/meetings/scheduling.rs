//! Calls, moves and cancels meetings.

use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_api::meetings::{MAX_AHEAD, MAX_MOTIONS, MIN_NOTICE_OF_MOVE, MIN_VOTING};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, Seconds};
use serde_json::json;

use super::agenda::{Item, checked_topics};
use super::calling::{may_call, own_boards, require_notice};
use super::demands;
use super::editing::require_editor;
use super::meeting::{MEETINGS, Meeting, Plan, USUAL_MINUTES, list};
use super::record::MeetingRecord;
use super::routes::{MeetingChange, NewMeeting};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_partners;
use crate::base::permissions::Operation;
use crate::base::posts::post::{Author, Kind};
use crate::forum::discussion::text::{self, malformed};
use crate::forum::discussion::{Posts, SHARED_MEETINGS, attendee, new_post, participant};
use crate::links::overseers::overseers;

/// How far ahead a meeting can be, and how long ago one that is entered afterwards.
pub(super) const MAX_DISTANCE: Seconds = Seconds::days(366);
/// The longest meeting: a week.
pub const MAX_MINUTES: u32 = 7 * 24 * 60;
/// The longest reason for a cancellation, in bytes.
pub const MAX_REASON: usize = 500;

/// A venture's partners have no common member list to count a room against. A federation's list has its co-ops. Only a
/// group's own site can record results.
pub fn can_vote_in_room(group: &Group) -> bool {
    group.remote().is_none() && (group.is_federation() || !has_partners(group))
}

/// Returns the new meeting's ID. The same meeting within ten minutes is stored once.
pub async fn call(cx: Context<'_>, group: &Group, meeting: NewMeeting) -> Result<i64, Error> {
    announce(cx, group, meeting, None).await
}

/// `earlier` is the adjourned meeting that this one continues, so that the rules for calling don't apply again.
pub(super) async fn announce(
    cx: Context<'_>,
    group: &Group,
    mut meeting: NewMeeting,
    earlier: Option<&Meeting>,
) -> Result<i64, Error> {
    let organiser = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    let is_shared =
        meeting.with_oversight || participant(cx, group, Operation::CallMeeting).is_err();
    if is_shared && overseers(cx.chain, group).is_empty() {
        return Err(Error::conflict("oversight-missing"));
    }
    let is_joint = is_shared || !can_vote_in_room(group);
    if meeting.in_room && is_joint {
        return Err(Error::conflict("room-joint"));
    }
    let thread = if is_shared { SHARED_MEETINGS } else { MEETINGS };
    let demanded_at = apply_demand(cx, group, &mut meeting).await?;
    let title = text::line("the title", &meeting.title, MAX_TITLE)?;
    let topics = checked_topics(&meeting.topics)?;
    let at = meeting.at;
    check_start(cx, at, meeting.already_held)?;
    if earlier.is_none() {
        check_rules(cx, group, &meeting)?;
    }
    let mut others = list(cx, group).await?;
    let seen = others.iter().map(|other| other.id).max().unwrap_or(0);
    let is_next_sitting =
        |other: &Meeting| earlier.is_some_and(|one| other.continues(one) && !other.is_cancelled);
    if others.iter().any(is_next_sitting) {
        return Err(Error::conflict("meeting-is-adjourned"));
    }
    others.retain(|other| {
        other.organiser == organiser
            && (other.is_cancelled || other.at != at || other.title != title)
    });
    let is_free = |key: &u64| others.iter().all(|other| other.plan.key != *key);
    let plan = Plan {
        at,
        first_at: at,
        link: checked_link(meeting.link.as_deref().unwrap_or_default())?,
        place: checked_place(meeting.place.as_deref().unwrap_or_default())?,
        minutes: meeting.minutes.unwrap_or(USUAL_MINUTES),
        voting_after_minutes: meeting.voting_after_minutes.unwrap_or_default(),
        key: (at..).find(is_free).unwrap_or(at),
        is_entered_afterwards: meeting.already_held,
        demanded_at: demanded_at.or_else(|| earlier?.plan.demanded_at),
        is_in_room: meeting.in_room || (meeting.office.is_some() && !is_joint),
        office: meeting.office,
        adjourned_from: earlier.map(|earlier| (earlier.at, earlier.plan.key)),
        ..Plan::default()
    };
    check_length(&plan)?;
    let details = json!(plan).to_string();
    let post = new_post(cx, group, thread, Kind::Meeting, title, details)?;
    let added = Posts(cx.db).add_unless(&post, seen, |other| {
        Meeting::of(group, other.clone()).is_some_and(|other| is_next_sitting(&other))
    });
    let id = added.await?;
    let id = id.ok_or_else(|| Error::conflict("meeting-is-adjourned"))?;
    add_topics(cx, group, id, topics).await?;
    Ok(id)
}

/// A form that is sent twice leaves the agenda as the first one, or a later edit, has made it.
async fn add_topics(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    topics: Vec<String>,
) -> Result<(), Error> {
    if topics.is_empty() {
        return Ok(());
    }
    let record = MeetingRecord::load(cx, group, id).await?;
    if record.agenda_posts.is_empty() {
        let items = topics.into_iter().map(Item::topic).collect();
        record.save_agenda(cx, group, items).await?;
    }
    Ok(())
}

/// Gives a demanded meeting the title and topics that its supporters signed. Returns when the demand was started.
async fn apply_demand(
    cx: Context<'_>,
    group: &Group,
    meeting: &mut NewMeeting,
) -> Result<Option<u64>, Error> {
    let Some(id) = meeting.demand else {
        return Ok(None);
    };
    let demand = demands::show(cx, group, id).await?;
    if !demand.you_may_call || meeting.already_held {
        return Err(Error::conflict("demand-not-callable"));
    }
    meeting.title = demand.title;
    meeting.topics = demand.topics;
    Ok(Some(demand.started_at))
}

fn check_rules(cx: Context<'_>, group: &Group, meeting: &NewMeeting) -> Result<(), Error> {
    if let Some(office) = &meeting.office {
        let is_own_board = own_boards(cx, group).contains(&office.as_str());
        if !is_own_board || meeting.demand.is_some() || meeting.with_oversight {
            return Err(Error::forbidden("meeting-not-own-board"));
        }
        return Ok(());
    }
    // A team's rules don't bind the members of its oversight group.
    if participant(cx, group, Operation::CallMeeting).is_err() {
        return Ok(());
    }
    if meeting.demand.is_none() && !may_call(cx, group) {
        return Err(Error::forbidden("may-not-call-meeting"));
    }
    if meeting.already_held {
        return Ok(());
    }
    require_notice(cx, group, meeting.at)
}

/// Changes a meeting, and has its notice sent again if anything differs. Moving a meeting with motions takes the
/// organiser's signature: the new time applies once the returned message has been carried out.
pub async fn change(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    change: MeetingChange,
) -> Result<Option<ExecuteMsg>, Error> {
    let (meeting, record) = changeable(cx, group, id).await?;
    let mut plan = meeting.plan.clone();
    plan.is_in_room = change.in_room.unwrap_or(plan.is_in_room);
    let votes_elsewhere = plan.is_in_room != meeting.is_in_room();
    if votes_elsewhere {
        require_choice_of_voting(group, &meeting, &record)?;
    }
    plan.revision = Some(meeting.revision().saturating_add(1));
    plan.link = checked_link(change.link.as_deref().unwrap_or(&meeting.link))?;
    plan.place = checked_place(change.place.as_deref().unwrap_or(&meeting.place))?;
    plan.minutes = change.minutes.unwrap_or(plan.minutes);
    plan.voting_after_minutes = change
        .voting_after_minutes
        .unwrap_or(plan.voting_after_minutes);
    check_length(&plan)?;
    let at = change.at.unwrap_or(meeting.at);
    if at != meeting.at {
        check_start(cx, at, plan.is_entered_afterwards)?;
    }
    if at < meeting.at && !plan.is_entered_afterwards && plan.office.is_none() {
        require_notice(cx, group, at)?;
    }
    let has_other_length = (plan.minutes, plan.voting_after_minutes)
        != (meeting.minutes(), meeting.voting_after_minutes());
    let motions = meeting.standing_motions(group);
    let mut to_sign = None;
    if motions.is_empty() {
        plan.at = at;
        plan.after_proposal = ProposalId(group.state.about.group.proposals);
    } else if has_other_length {
        return Err(Error::conflict("meeting-length-fixed"));
    } else if at != meeting.at {
        to_sign = Some(postponement(cx, group, &meeting, motions, at)?);
    }
    // A new time has a notice of its own.
    let has_other_venue = plan.link != meeting.link || plan.place != meeting.place;
    if has_other_length || has_other_venue || votes_elsewhere {
        plan.notices = plan.notices.saturating_add(1);
    }
    save(cx, id, &plan).await?;
    Ok(to_sign)
}

/// Refuses unless a meeting can still change between voting in the room and on the site.
pub fn require_choice_of_voting(
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    if meeting.is_shared || !can_vote_in_room(group) {
        return Err(Error::conflict("room-joint"));
    }
    let has_motions = !record.questions.is_empty() || !meeting.standing_motions(group).is_empty();
    if has_motions || record.minutes.is_some() || meeting.office().is_some() {
        return Err(Error::conflict("meeting-votes-fixed"));
    }
    Ok(())
}

fn postponement(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    motions: Vec<ProposalId>,
    at: u64,
) -> Result<ExecuteMsg, Error> {
    let motions = waiting_motions(cx, group, meeting, motions)?;
    let opens_at = at + meeting.plan.voting_delay();
    let ends_at = at + u64::from(meeting.minutes()) * 60;
    let first = motions.first().and_then(|id| group.proposal(*id));
    let code = if at < meeting.at {
        "meeting-only-later"
    } else if opens_at < cx.now() + MIN_NOTICE_OF_MOVE {
        "meeting-move-too-soon"
    } else if first.is_some_and(|motion| ends_at > motion.view.opened_at + MAX_AHEAD) {
        "meeting-move-too-far"
    } else {
        return Ok(ExecuteMsg::PostponeMotions { motions, opens_at });
    };
    Err(Error::conflict(code))
}

/// Cancels a meeting. One with motions is cancelled once the organiser has signed the returned message.
pub async fn cancel(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    reason: Option<&str>,
) -> Result<Option<ExecuteMsg>, Error> {
    let (meeting, record) = changeable(cx, group, id).await?;
    if record.has_results() {
        return Err(Error::conflict("room-has-result"));
    }
    if record.minutes.is_some() {
        return Err(Error::conflict("meeting-has-minutes"));
    }
    let mut plan = meeting.plan.clone();
    plan.reason = match reason.unwrap_or_default() {
        "" => String::new(),
        reason => text::line("the reason", reason, MAX_REASON)?,
    };
    let motions = meeting.standing_motions(group);
    plan.is_cancelled = motions.is_empty();
    let to_sign = if plan.is_cancelled {
        None
    } else {
        Some(waiting_motions(cx, group, &meeting, motions)?)
    };
    save(cx, id, &plan).await?;
    Ok(to_sign.map(|motions| ExecuteMsg::CancelMotions { motions }))
}

/// Has the notice mailed again, with the agenda as it is then.
pub async fn send_notice_again(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    let (meeting, _) = changeable(cx, group, id).await?;
    if meeting.has_begun(cx) {
        return Err(Error::conflict("meeting-has-begun"));
    }
    let mut plan = meeting.plan;
    plan.notices = plan.notices.saturating_add(1);
    save(cx, id, &plan).await
}

async fn changeable(
    cx: Context<'_>,
    group: &Group,
    id: i64,
) -> Result<(Meeting, MeetingRecord), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_editor(cx, group, &meeting, &record)?;
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    if meeting.plan.demanded_at.is_some() && caller != meeting.organiser {
        return Err(Error::forbidden("meeting-is-demanded"));
    }
    Ok((meeting, record))
}

/// Returns as many motions as one message takes, if the caller can still postpone or cancel them.
fn waiting_motions(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    mut motions: Vec<ProposalId>,
) -> Result<Vec<ProposalId>, Error> {
    if meeting.spec().opens_at <= cx.now() {
        return Err(Error::conflict("motion-voting-open"));
    }
    if Author::of(&attendee(cx, group, Operation::CallMeeting)?) != meeting.organiser {
        return Err(Error::forbidden("meeting-organiser-only"));
    }
    motions.truncate(MAX_MOTIONS);
    Ok(motions)
}

pub(super) async fn save(cx: Context<'_>, id: i64, plan: &Plan) -> Result<(), Error> {
    Posts(cx.db).set_details(id, &json!(plan).to_string()).await
}

fn check_start(cx: Context<'_>, at: u64, is_past: bool) -> Result<(), Error> {
    let now = cx.now();
    let allowed = if is_past {
        now.saturating_sub(MAX_DISTANCE.0)..=now
    } else {
        now + 1..=MAX_DISTANCE.after(now)
    };
    if allowed.contains(&at) {
        return Ok(());
    }
    let start = cx.words.full_moment(at);
    let first = cx.words.full_moment(*allowed.start());
    let last = cx.words.full_moment(*allowed.end());
    Err(malformed(if is_past {
        detail!("meeting-held-start", start, first, last)
    } else {
        detail!("meeting-start", start, first, last)
    }))
}

fn check_length(plan: &Plan) -> Result<(), Error> {
    let minutes = u64::from(plan.minutes);
    let least = u64::from(plan.voting_after_minutes) + MIN_VOTING / 60;
    if !(least..=MAX_MINUTES.into()).contains(&minutes) {
        return Err(malformed(detail!(
            "meeting-length",
            least,
            most = MAX_MINUTES,
            minutes
        )));
    }
    Ok(())
}

fn checked_place(typed: &str) -> Result<String, Error> {
    match typed {
        "" => Ok(String::new()),
        typed => text::line("the place", typed, MAX_TITLE),
    }
}

fn checked_link(typed: &str) -> Result<String, Error> {
    if typed.is_empty() {
        return Ok(String::new());
    }
    let link = text::line("the link", typed, MAX_URI)?;
    if link.starts_with("https://") {
        Ok(link)
    } else {
        Err(malformed(detail!(
            "meeting-link",
            link = format!("{link:?}")
        )))
    }
}
