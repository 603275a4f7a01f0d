//! When an elected role needs an election, and for which places.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Seconds};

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
    Some(until.saturating_sub(lead(role)))
}

/// Returns the holders whose places the next election should fill: those whose terms end first, at about the same time.
/// An election for a vacancy in the middle of those terms leaves them in office.
pub fn next_outgoing(role: &RoleView, now: u64) -> Vec<SeatId> {
    let end = |holder: &RoleHolder| holder.until.unwrap_or(u64::MAX);
    let first = role.holders.iter().map(end).min().unwrap_or(now).max(now);
    if role.vacancies > 0 && first > now.saturating_add(2 * lead(role)) {
        return Vec::new();
    }
    let last = first.saturating_add(lead(role));
    let outgoing = role.holders.iter().filter(|holder| end(holder) <= last);
    outgoing.map(|holder| holder.seat).collect()
}

/// Returns the latest unfinished election or appointment for a role.
pub fn pending_choice<'g>(group: &'g Group, name: &str) -> Option<&'g Proposal> {
    let fills_role = |action: &Action| match action {
        Action::Elect(election) => election.role == name,
        Action::Appoint {
            role, apprentice, ..
        } => !apprentice && role.as_deref() == Some(name),
        _ => false,
    };
    let mut unfinished = group.unfinished();
    unfinished.rfind(|proposal| proposal.content.actions.iter().any(fills_role))
}
