//! Whose places are up in an election. A holder on that list leaves the role unless she is elected again.

use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::types::{Decision, Matter, RoomItem};
use crate::base::context::Context;
use crate::base::register::members::MemberList;
use crate::forum::meetings::meeting::Meeting;
use crate::signing::handover::{self, last_fifth, role_named};
use crate::signing::terms::{is_co_opted, latest_appointment};

/// Whether a decision has given this holder her place since the meeting began.
pub(super) fn came_later(
    group: &Group,
    meeting: &Meeting,
    role: &RoleView,
    holder: &RoleHolder,
) -> bool {
    holder.since > meeting.at && latest_appointment(group, &role.role.name, holder).is_some()
}

/// Returns those of today's holders who were also in office at the meeting.
fn sitting_holders<'g>(
    group: &Group,
    meeting: &Meeting,
    role: &'g RoleView,
) -> Vec<&'g RoleHolder> {
    let mut holders = handover::holders(group, role, meeting.at);
    holders.retain(|holder| !came_later(group, meeting, role, holder));
    holders
}

/// Returns the list that an editor has chosen, or else the suggested one. Other questions than elections have none.
pub fn outgoing(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    item: &RoomItem,
) -> Option<Vec<SeatId>> {
    let Matter::Election { role, places } = &item.question.matter else {
        return None;
    };
    if item.outgoing.is_some() {
        return item.outgoing.clone();
    }
    let list = MemberList::of(cx, group);
    let candidates = item.candidates.iter().map(|member| list.account(*member));
    let candidates: Vec<_> = candidates.collect();
    let role = role_named(group, role);
    let suggestion = role.map(|role| suggested(group, meeting, role, *places, &candidates));
    Some(suggestion.unwrap_or_default())
}

/// Suggests the holders who are candidates, and those in the last fifth of their terms. An election that only fills
/// vacancies leaves the latter in office. Co-opted holders are added while there are too few places.
fn suggested(
    group: &Group,
    meeting: &Meeting,
    role: &RoleView,
    places: u32,
    candidates: &[SeatId],
) -> Vec<SeatId> {
    let holders = sitting_holders(group, meeting, role);
    let is_for_all = places >= role.role.places;
    let vacancies = (role.role.places as usize).saturating_sub(holders.len());
    let needed = (places as usize).saturating_sub(vacancies);
    let is_due =
        |holder: &RoleHolder| last_fifth(group, role, holder).is_some_and(|at| at <= meeting.at);
    let (mut up, others): (Vec<&RoleHolder>, Vec<_>) = holders.into_iter().partition(|holder| {
        is_for_all || candidates.contains(&holder.seat) || (needed > 0 && is_due(holder))
    });
    let co_opted = others
        .into_iter()
        .rev()
        .filter(|holder| is_co_opted(group, &role.role.name, holder));
    let missing = needed.saturating_sub(up.len());
    up.extend(co_opted.take(missing));
    let mut seats: Vec<_> = up.iter().map(|holder| holder.seat).collect();
    seats.sort_unstable();
    seats
}

/// Returns the list of a signed decision. Minutes from release 0.1.3 have none, so it is everybody in an election for all
/// places, and otherwise the holders who stood.
pub(super) fn of_decision(
    list: &MemberList<'_>,
    group: &Group,
    meeting: &Meeting,
    role: &RoleView,
    decision: &Decision,
) -> Vec<SeatId> {
    if let Some(outgoing) = &decision.outgoing {
        return outgoing.clone();
    }
    let is_for_all = matches!(
        decision.decided.matter,
        Matter::Election { places, .. } if places >= role.role.places
    );
    let candidates = &decision.item.candidates;
    let stood = |seat: &SeatId| candidates.iter().any(|one| list.account(*one) == *seat);
    let holders = sitting_holders(group, meeting, role).into_iter();
    let seats = holders.map(|holder| holder.seat);
    seats.filter(|seat| is_for_all || stood(seat)).collect()
}

/// Warns if the places that are up or vacant aren't as many as the election fills.
pub(super) fn mismatch(
    words: &Words,
    group: &Group,
    meeting: &Meeting,
    decision: &Decision,
) -> Option<String> {
    let Matter::Election { role, places } = &decision.decided.matter else {
        return None;
    };
    let role = role_named(group, role)?;
    let outgoing = decision.outgoing.as_ref()?;
    let mut staying = sitting_holders(group, meeting, role);
    let holders = staying.len();
    staying.retain(|holder| !outgoing.contains(&holder.seat));
    let available = (role.role.places as usize).saturating_sub(staying.len());
    let up = holders - staying.len();
    let places = *places as usize;
    if available < places {
        Some(say!(
            words,
            "room-warn-few-places",
            places = places,
            count = available
        ))
    } else if up > places && available > places {
        Some(say!(
            words,
            "room-warn-many-places",
            places = places,
            count = up
        ))
    } else {
        None
    }
}
