//! Keeps each of a room's results as a task until it has taken effect.

use folkmoot_api::action::Action;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::{Group, Proposal};
use folkmoot_presets::room_elections;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::{Words, say};

use super::confirming::{FOLLOWED_FOR, Held, held_since};
use super::follow_up::{FollowUp, Step};
use super::types::Matter;
use super::wording::{describe_step, names};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Notice};
use crate::base::paths;
use crate::base::register::members::MemberList;
use crate::books::require_statement;
use crate::forum::meetings::coops::{acting_seat, nearest_seat};
use crate::forum::meetings::editing::require_editor;
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::record::MeetingRecord;
use crate::signing::deciding::offices::office_of;

/// How long after the minutes every voter is asked to start a confirmation that nobody has started.
const GRACE: Seconds = Seconds::days(7);

/// `called` are all of the group's meetings.
pub(crate) async fn notices(
    cx: Context<'_>,
    group: &Group,
    called: &[Meeting],
) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if cx.membership_in(group).is_err() {
        return Ok(all);
    }
    let since = cx.now().saturating_sub(FOLLOWED_FOR.0);
    let meetings = if called.iter().any(Meeting::is_in_room) {
        held_since(cx, group, since).await?
    } else {
        Vec::new()
    };
    for held in &meetings {
        for follow_up in &held.follow_ups {
            if follow_up.absent_winners().next().is_some() {
                cx.mail_hints.note_duties();
            }
            all.extend(step_down(cx, group, follow_up));
            let steps = follow_up.steps.iter();
            all.extend(steps.filter_map(|step| task(cx, group, held, follow_up, step)));
        }
    }
    if let Ok(own) = nearest_seat(cx, group)
        && room_elections::is_used(group.special_rules())
    {
        for proposal in group.unfinished() {
            if needs_minutes(group, proposal) && proposal.electorate.contains(own.seat) {
                all.push(appointment(cx, group, proposal, &meetings));
            }
        }
    }
    for meeting in called {
        let is_signed = meetings.iter().any(|held| held.meeting.id == meeting.id);
        if is_signed
            || !meeting.is_in_room()
            || meeting.at < since
            || !cx.has_reached(meeting.ends_at())
        {
            continue;
        }
        let record = MeetingRecord::load(cx, group, meeting.id).await?;
        let has_questions = record.questions.len() > record.sheet.adjourned.len();
        if has_questions
            && record.minutes.is_none()
            && require_editor(cx, group, meeting, &record).is_ok()
        {
            let about = cx.words.foreign(&meeting.title);
            let path = paths::meeting(group.address(), meeting.id);
            all.push(Notice::need(cx, group, "room-minutes", "", about, path));
        }
    }
    Ok(all)
}

pub(crate) fn results_path(group: &Group, meeting: &Meeting) -> String {
    let page = paths::meeting(group.address(), meeting.id);
    if meeting.is_in_room() {
        format!("{page}/results")
    } else {
        page
    }
}

/// Returns the address of the form for the dues, filled in with a room's decision.
pub fn dues_path(words: &Words, group: &Group, matter: &Matter) -> Option<String> {
    let Matter::Dues {
        amount,
        every,
        first_day,
    } = matter
    else {
        return None;
    };
    let amount = words.amount(amount.amount, &amount.denom);
    let fields = [
        ("dues-amount", amount.as_str()),
        ("dues-every", every.as_str()),
        ("dues-from", first_day.as_str()),
    ];
    Some(paths::with(&paths::below(group.address(), "dues"), &fields))
}

/// Returns the address of the form with which a holder gives up a role.
pub fn resignation_path(group: &Group, role: &str) -> String {
    paths::with(
        &paths::below(group.address(), "do/resign"),
        &[("role", role)],
    )
}

/// Asks a holder to give up a place that the meeting has given to somebody else.
fn step_down(cx: Context<'_>, group: &Group, follow_up: &FollowUp) -> Option<Notice> {
    let own = cx.member_of(group).ok()?;
    let role = follow_up.decision.decided.role()?;
    if follow_up.is_set_aside || !follow_up.asked_to_step_down.contains(&own.seat) {
        return None;
    }
    let path = resignation_path(group, role);
    let about = cx.words.preset_label(role);
    let mut notice = Notice::need(cx, group, "step-down", "", about, path);
    notice.details.push(say!(cx.words, "room-step-down-why"));
    Some(notice)
}

/// Returns the first of the results that have this step, and their common title. Results that are confirmed together
/// have one task.
fn shared<'h>(
    group: &Group,
    held: &'h Held,
    follow_up: &'h FollowUp,
    step: &Step,
) -> (&'h FollowUp, String) {
    let title = match step {
        Step::Ready(spec) => Some(&spec.title),
        Step::Confirming(id) => group.proposal(*id).map(|proposal| &proposal.view.title),
        _ => None,
    };
    let mut all = held.follow_ups.iter();
    match title.zip(all.find(|other| other.steps.contains(step))) {
        Some((title, first)) => (first, title.clone()),
        None => (follow_up, follow_up.decision.decided.title.clone()),
    }
}

fn task(
    cx: Context<'_>,
    group: &Group,
    held: &Held,
    follow_up: &FollowUp,
    step: &Step,
) -> Option<Notice> {
    if !step.is_pending() {
        return None;
    }
    let own = acting_seat(cx, group);
    let is_own = |member: SeatId| own.is_some_and(|own| own.seat == member);
    let decision = &follow_up.decision;
    let list = MemberList::of(cx, group);
    let is_winner = decision
        .winners
        .iter()
        .any(|member| is_own(list.account(*member)));
    let is_treasurer = *step == Step::SetDues && require_statement(cx, group).is_ok();
    let is_overdue = matches!(step, Step::Ready(_) | Step::Invite(_))
        && own.is_some_and(|own| own.standing.is_core())
        && held.meeting.invites_caller(cx, group)
        && cx.has_reached(GRACE.after(held.record.signed_at));
    let is_concerned = is_treasurer
        || is_overdue
        || is_own(decision.item.proposer)
        || held.record.is_responsible(cx, group);
    if !is_winner && (follow_up.is_set_aside || !is_concerned) {
        return None;
    }
    let mut path = results_path(group, &held.meeting);
    // The key changes with each attempt, so that a confirmation that has failed is mailed again.
    let (first, title) = shared(group, held, follow_up, step);
    let attempt = first.steps.iter().filter_map(Step::proposal).max();
    let (what, stage) = match step {
        Step::SetDues if is_treasurer => {
            path = dues_path(cx.words, group, &decision.decided.matter)?;
            ("room-dues", None)
        }
        Step::Ready(_) | Step::Invite(_) => ("room-confirm", attempt.map(|id| id.to_string())),
        Step::SignIn(member) => ("room-sign-in", Some(member.to_string())),
        _ => ("room-waiting", step.proposal().map(|id| id.to_string())),
    };
    let id = format!("{}/{}", first.decision.item.key, stage.unwrap_or_default());
    let about = cx.words.foreign(&title);
    let mut notice = Notice::need(cx, group, what, &id, about, path);
    notice
        .details
        .push(describe_step(cx, group, &decision.item, step));
    if matches!(
        step,
        Step::Confirming(_) | Step::Unconfirmed(_) | Step::Occupied { .. }
    ) {
        notice.mail.delivery = Delivery::Never;
    }
    Some(notice)
}

/// Whether a proposal appoints officers unless somebody objects, so that voters should know if minutes support it.
pub fn needs_minutes(group: &Group, proposal: &Proposal) -> bool {
    let appoints = |action: &Action| {
        matches!(action, Action::Appoint { .. }) && Topic::of(action) == Some(&Topic::Elect)
    };
    room_elections::is_used(group.special_rules())
        && proposal.is_undecided()
        && office_of(proposal).is_none()
        && proposal.content.actions.iter().any(appoints)
}

/// Each version is mailed at once, because it needs an objection of its own.
fn appointment(cx: Context<'_>, group: &Group, proposal: &Proposal, meetings: &[Held]) -> Notice {
    let view = &proposal.view;
    let mut follow_ups = meetings
        .iter()
        .filter(|held| held.meeting.office().is_none())
        .flat_map(|held| &held.follow_ups);
    let message = if follow_ups.any(|found| found.steps.contains(&Step::Confirming(view.proposal)))
    {
        "room-appointment-supported"
    } else {
        "room-appointment-unsupported"
    };
    let mut seats = Vec::new();
    for action in &proposal.content.actions {
        if let Action::Appoint { seat, .. } = action
            && !seats.contains(seat)
        {
            seats.push(*seat);
        }
    }
    let title = say!(cx.words, message, names = names(cx, group, &seats));
    let path = paths::proposal(group.address(), view.proposal);
    let key = format!("update{path}/appointment/{}", view.version);
    let subject = say!(cx.words, "room-appointment-subject");
    let mut notice = Notice::update(cx, group, key, title, path, view.opened_at).urgent(subject);
    notice.mail.delivery = Delivery::Always;
    notice.mail.proposal = Some((group.address().to_owned(), view.proposal));
    notice
}
