//! When an elected role needs an election, and for which places.

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Election;
use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Seconds, Status};

use crate::signing::deciding::offices;

/// Long enough to give notice of a meeting, nominate and vote.
const LEAD: Seconds = Seconds::days(60);

/// Replacing a holder before the last fifth of a term counts as a recall, so an election is never due earlier.
fn lead(role: &RoleView) -> u64 {
    role.role.term.map_or(0, |term| LEAD.0.min(term.0 / 5))
}

/// Returns the Unix time from which the members should choose a holder's successor.
pub fn due_from(role: &RoleView, holder: &RoleHolder) -> Option<u64> {
    let until = holder
        .until
        .filter(|_| role.role.filling == Filling::Decision)?;
    let fifth = until.saturating_sub(holder.since) / 5;
    Some(until.saturating_sub(lead(role).min(fifth)))
}

/// Returns the holders whose places the next election should fill: those whose terms end first, at about the same time.
/// An election for a vacancy in the middle of those terms leaves them in office. A role that was made smaller needs
/// enough of them to free a place.
pub fn next_outgoing(role: &RoleView, now: u64) -> Vec<SeatId> {
    let end = |holder: &RoleHolder| holder.until.unwrap_or(u64::MAX);
    let mut ends: Vec<_> = role.holders.iter().map(end).collect();
    ends.sort_unstable();
    let surplus = ends.len().saturating_sub(role.role.places as usize);
    let first = ends.get(surplus).copied().unwrap_or(now).max(now);
    if role.vacancies > 0 && first > now.saturating_add(2 * lead(role)) {
        return Vec::new();
    }
    let last = first.saturating_add(lead(role));
    let outgoing = role.holders.iter().filter(|holder| end(holder) <= last);
    outgoing.map(|holder| holder.seat).collect()
}

/// Returns the most places that an election can fill, if this many holders' places are up for election.
pub fn places_to_fill(role: &RoleView, outgoing: usize) -> usize {
    (role.role.places as usize + outgoing).saturating_sub(role.holders.len())
}

/// Returns the holders who can't stand in an election, because they keep their places whatever its result.
pub fn staying(group: &Group, election: &Election, called_at: u64) -> Vec<SeatId> {
    let mut roles = group.state.about.roles.iter();
    let Some(view) = roles.find(|view| view.role.name == election.role) else {
        return Vec::new();
    };
    let gives_way = |holder: &RoleHolder| {
        let came_without_decision =
            view.role.filling != Filling::Decision && holder.since >= called_at;
        election.outgoing.contains(&holder.seat)
            || came_without_decision
            || is_co_opted(group, &election.role, holder)
    };
    let others = view.holders.iter().filter(|holder| !gives_way(holder));
    others.map(|holder| holder.seat).collect()
}

/// Whether the holder's latest appointment came from the role's own holders.
pub(crate) fn is_co_opted(group: &Group, name: &str, holder: &RoleHolder) -> bool {
    latest_appointment(group, name, holder).and_then(offices::office_of) == Some(name)
}

/// Returns the decision that gave a holder her current term, if a decision did.
pub(crate) fn latest_appointment<'g>(
    group: &'g Group,
    name: &str,
    holder: &RoleHolder,
) -> Option<&'g Proposal> {
    let has_seated = |proposal: &Proposal, action: &Action| match action {
        Action::Appoint { seat, role, .. } => *seat == holder.seat && role.as_deref() == Some(name),
        Action::Elect(election) if election.role == name => proposal
            .seating()
            .is_some_and(|seating| seating.seated.contains(&holder.seat)),
        _ => false,
    };
    group.changed_since(holder.since).rfind(|proposal| {
        let mut actions = proposal.content.actions.iter();
        proposal.view.status == Status::Executed
            && actions.any(|action| has_seated(proposal, action))
    })
}

/// Returns the latest unfinished election or appointment for a role.
pub fn pending_choice<'g>(group: &'g Group, name: &str) -> Option<&'g Proposal> {
    let fills_role = |action: &Action| match action {
        Action::Elect(election) => election.role == name,
        Action::Appoint {
            role, apprentice, ..
        } => !apprentice && role.as_deref() == Some(name),
        Action::AppointInvited { role, .. } => role == name,
        _ => false,
    };
    offices::pending(group).rfind(|proposal| proposal.content.actions.iter().any(fills_role))
}
