//! Whose turn it is in a rotating role, and the ends of terms that a group should hear of.
//!
//! A turn never starts by itself. An absent member would otherwise become treasurer, and nobody else could make payments.

use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};

use crate::base::context::Context;

/// How long before its end a term is announced. It is capped at half of the term, like the holder's own reminder.
const NOTICE: Seconds = Seconds::days(7);
/// How long a successor has to start their turn before the whole group hears that the role is vacant.
const GRACE: Seconds = Seconds::days(3);

/// A term that ends soon.
pub struct Ending {
    pub holder: SeatId,
    /// When the term ends, in Unix seconds.
    pub until: u64,
    /// When the notice began, in Unix seconds.
    pub announced_at: u64,
}

/// A place that was held and is now free.
pub struct Vacancy {
    pub former_holder: SeatId,
    /// When the term ended, in Unix seconds.
    pub since: u64,
    /// When the whole group should hear of it, in Unix seconds. This may be in the future.
    pub announced_at: u64,
}

/// Returns the member who is next in a rotating role. Nobody gets a second role while invited people have yet to join.
pub fn successor(group: &Group, role: &RoleView, now: u64) -> Option<SeatId> {
    role.next
        .filter(|_| !group.awaits_voters() && !waits_for_members(group, role, now))
}

/// Whether a role's first turn would go to a member with another role, although more members are expected.
pub fn waits_for_members(group: &Group, role: &RoleView, now: u64) -> bool {
    let Some(next) = role.next else {
        return false;
    };
    let mut batches = group.batches().iter();
    let expects_members =
        batches.any(|batch| group.is_open(batch, now) && batch.claimed < batch.spec.count);
    let has_begun =
        !role.holders.is_empty() || group.last_ended_term(&role.role.name, now).is_some();
    expects_members && !has_begun && has_other_role(group, role, next)
}

/// Counts the vacant roles that come earlier in the rules, because the member is offered those first.
fn has_other_role(group: &Group, role: &RoleView, seat: SeatId) -> bool {
    let roles = &group.state.about.roles;
    let holds_one = roles
        .iter()
        .filter(|other| other.role.filling == Filling::Rotation)
        .flat_map(|other| &other.holders)
        .any(|holder| holder.seat == seat);
    let is_offered_one = roles
        .iter()
        .take_while(|other| other.role.name != role.role.name)
        .any(|other| other.vacancies > 0 && other.next == Some(seat));
    holds_one || is_offered_one
}

/// Returns the terms in a role whose notice has begun, earliest end first.
pub fn endings(cx: Context<'_>, role: &RoleView) -> Vec<Ending> {
    let mut all: Vec<_> = role.holders.iter().filter_map(ending).collect();
    all.retain(|ending| cx.has_reached(ending.announced_at) && cx.now() < ending.until);
    all.sort_by_key(|ending| ending.until);
    all
}

fn ending(holder: &RoleHolder) -> Option<Ending> {
    let until = holder.until?;
    let notice = NOTICE.0.min(until.saturating_sub(holder.since) / 2);
    Some(Ending {
        holder: holder.seat,
        until,
        announced_at: until - notice,
    })
}

/// Returns `None` for a role that is full, or has never been held.
pub fn vacancy(group: &Group, role: &RoleView, now: u64) -> Option<Vacancy> {
    if role.vacancies == 0 {
        return None;
    }
    let (former_holder, since) = group.last_ended_term(&role.role.name, now)?;
    Some(Vacancy {
        former_holder,
        since,
        announced_at: role.next.map_or(since, |_| GRACE.after(since)),
    })
}
