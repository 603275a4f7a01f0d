//! Shares a meeting's time, place and agenda with other sites.
//!
//! Attendance and minutes name members who have written nothing for all partners, so they stay where it was called.

use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_journal::{Group, Model};
use serde_json::{Value, json};

use super::agenda::{Item, MAX_AGENDA, StoredSubject};
use super::demands::has_independent_organiser;
use super::meeting::{Meeting, Plan};
use super::record::MeetingRecord;
use super::scheduling::{MAX_MINUTES, MAX_REASON};
use crate::base::posts::post::Post;

/// Returns the details to send with a meeting's post. `entries` are the posts of its thread, oldest first.
pub(crate) fn details_to_share(
    chain: &Model,
    group: &Group,
    post: &Post,
    entries: Vec<Post>,
) -> Option<Value> {
    let meeting = Meeting::of(group, post.clone())?;
    let record = MeetingRecord::of(meeting.id, entries);
    let agenda = record.agenda(group, &meeting).into_iter();
    let without_notes = agenda.map(|entry| Item {
        notes: String::new(),
        ..entry.stored()
    });
    // The other site lacks the motions, which may have postponed or cancelled the meeting.
    Some(json!(Plan {
        at: meeting.at,
        is_cancelled: meeting.is_cancelled,
        // The other site gets the room's questions only as topics.
        is_in_room: false,
        reason: meeting.cancellation_reason().unwrap_or_default().to_owned(),
        agenda: without_notes.take(MAX_AGENDA).collect(),
        leaves_demand_open: meeting.plan.demanded_at.is_some()
            && !has_independent_organiser(chain, group, &meeting),
        ..meeting.plan.clone()
    }))
}

/// Returns the details to store for a meeting from another site, or `None` if no member could have entered them.
/// `latest` is the last Unix time that pages can show.
pub(crate) fn received_details(sent: Value, latest: u64) -> Option<Value> {
    let plan: Plan = serde_json::from_value(sent).ok()?;
    let is_valid_item = |item: &Item| {
        item.notes.is_empty()
            && !matches!(&item.subject, StoredSubject::Topic(title) if title.len() > MAX_TITLE)
    };
    let is_valid = plan.at.max(plan.first_at) <= latest
        && plan.minutes.max(plan.voting_after_minutes) <= MAX_MINUTES
        && (plan.link.is_empty() || plan.link.starts_with("https://"))
        && !plan.is_in_room
        && plan
            .office
            .as_ref()
            .is_none_or(|role| role.len() <= MAX_TITLE)
        && plan.adjourned_to.is_none_or(|at| at <= latest)
        && plan.adjourned_from.is_none_or(|(at, _)| at <= latest)
        && plan.link.len() <= MAX_URI
        && !plan.link.contains(char::is_control)
        && plan.place.len() <= MAX_TITLE
        && plan.reason.len() <= MAX_REASON
        && plan.agenda.len() <= MAX_AGENDA
        && plan.agenda.iter().all(is_valid_item);
    is_valid.then(|| json!(plan))
}
