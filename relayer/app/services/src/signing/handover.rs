//! Predicts what a proposal does to a role's holders, as the contract's `roles/handover.rs` and `roles/appointments.rs`
//! decide it.
//!
//! A handover releases holders near the end of their terms, and appoints their successors. It counts as an election, and not
//! as a recall.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::Group;
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::{SeatId, Seconds};

use super::terms::{is_co_opted, latest_appointment};

/// How long before the end of a term a handover can open, if the rule for elections lacks [`Topic::Handover`].
const SHORT_LEAD: Seconds = Seconds::days(7);

/// Returns the seat and the role that an action appoints it to.
pub fn appointment(action: &Action) -> Option<(SeatId, &str)> {
    match action {
        Action::Appoint {
            seat,
            role: Some(role),
            apprentice: false,
        } => Some((*seat, role)),
        _ => None,
    }
}

/// Returns the role that an action fills, with a member or with somebody whom the same proposal invites.
pub fn filled_role(action: &Action) -> Option<&str> {
    match action {
        Action::AppointInvited { role, .. } => Some(role),
        _ => appointment(action).map(|(_, role)| role),
    }
}

/// Returns the seat and the role that an action releases it from.
pub fn release(action: &Action) -> Option<(SeatId, &str)> {
    match action {
        Action::Release {
            seat,
            role: Some(role),
        } => Some((*seat, role)),
        _ => None,
    }
}

pub(crate) fn role_named<'g>(group: &'g Group, name: &str) -> Option<&'g RoleView> {
    let mut roles = group.state.about.roles.iter();
    roles.find(|view| view.role.name == name)
}

/// Leaves out the holders whose terms have ended, unless they hold over.
pub(crate) fn holders<'g>(group: &Group, role: &'g RoleView, now: u64) -> Vec<&'g RoleHolder> {
    let current = group.holders_of(&role.role.name, now);
    let all = role.holders.iter();
    all.filter(|holder| current.contains(&holder.seat))
        .collect()
}

/// Whether the group's contract takes every release for a recall, and its rules have another vote for that.
pub(crate) fn needs_upgrade(group: &Group) -> bool {
    !group.has(Feature::Handovers) && has_own_vote(group)
}

/// Whether elections or recalls have a rule of their own, so that the two may take different votes.
fn has_own_vote(group: &Group) -> bool {
    let rules = group.special_rules();
    let has_own_rule = |topic: &Topic| rules.members_rule(topic).is_some();
    has_own_rule(&Topic::Elect) || has_own_rule(&Topic::Recall)
}

/// Returns the Unix time at which the last fifth of a holder's term begins, unless the term has no end.
pub(crate) fn last_fifth(group: &Group, role: &RoleView, holder: &RoleHolder) -> Option<u64> {
    let until = holder.until?;
    let mut term = role.role.term.map_or(0, |term| term.0);
    if group.has(Feature::HoldersOwnTerms) {
        term = term.min(until.saturating_sub(start_of_term(group, role, holder)));
    }
    Some(until.saturating_sub(term / 5))
}

/// Returns when a holder was last appointed, in Unix seconds. A renewal doesn't change the holder's `since`.
fn start_of_term(group: &Group, role: &RoleView, holder: &RoleHolder) -> u64 {
    let appointment = latest_appointment(group, &role.role.name, holder);
    let timeline = appointment.and_then(|proposal| group.timeline(proposal.view.proposal));
    let steps = timeline.into_iter().flat_map(|timeline| &timeline.steps);
    steps.map(|step| step.at).fold(holder.since, u64::max)
}

/// Returns the Unix time from which a handover can release a holder, if it ever can.
pub(crate) fn releasable_from(group: &Group, role: &RoleView, holder: &RoleHolder) -> Option<u64> {
    if needs_upgrade(group) {
        return None;
    }
    if is_co_opted(group, &role.role.name, holder) {
        return Some(0);
    }
    let earliest = last_fifth(group, role, holder)?;
    let electing = group.special_rules().members_rule(&Topic::Elect);
    if electing.is_none_or(|rule| rule.has(&Topic::Handover)) {
        return Some(earliest);
    }
    Some(earliest.max(holder.until?.saturating_sub(SHORT_LEAD.0)))
}

/// Returns the appointments that follow the releases, if the actions are a handover.
pub(crate) fn appointments_if_handover<'a>(
    group: &Group,
    actions: &'a [Action],
    now: u64,
) -> Option<&'a [Action]> {
    let first = actions
        .iter()
        .position(|action| release(action).is_none())?;
    let (releases, rest) = actions.split_at(first);
    let may_invite = group.has(Feature::DelegateSuccession);
    let appointments = rest
        .iter()
        .filter(|action| !(may_invite && matches!(action, Action::Invite(_))));
    let filled: Vec<_> = appointments.map(filled_role).collect::<Option<_>>()?;
    for (seat, name) in releases.iter().filter_map(release) {
        let role = role_named(group, name)?;
        let holder = role.holders.iter().find(|holder| holder.seat == seat);
        let is_due = holder
            .is_none_or(|holder| releasable_from(group, role, holder).is_some_and(|at| at <= now));
        if !is_due || !filled.contains(&name) {
            return None;
        }
    }
    Some(rest)
}

/// The holders of one role, once a proposal has been executed.
#[derive(Default)]
pub struct RoleChange {
    pub role: String,
    pub leaving: Vec<SeatId>,
    /// Includes the holders whose terms are renewed.
    pub staying: Vec<SeatId>,
    pub joining: Vec<SeatId>,
    /// The list and the index of each invitation for which a place is reserved.
    pub invited: Vec<(HexBinary, u32)>,
    /// The appointees for whom no place is free, so that the proposal would fail.
    pub without_place: Vec<SeatId>,
}

/// Returns a change for each role to which the actions appoint somebody.
pub fn changes(group: &Group, actions: &[Action], now: u64) -> Vec<RoleChange> {
    let is_filled = |role: &&RoleView| {
        let mut filled = actions.iter().filter_map(filled_role);
        filled.any(|name| name == role.role.name)
    };
    let roles = group.state.about.roles.iter().filter(is_filled);
    roles
        .map(|role| change(group, role, actions, now))
        .collect()
}

fn change(group: &Group, role: &RoleView, actions: &[Action], now: u64) -> RoleChange {
    let name = role.role.name.as_str();
    let before = holders(group, role, now);
    let mut waiting = before.clone();
    let mut appointed = Vec::new();
    let mut invited = Vec::new();
    let mut without_place = Vec::new();
    for action in actions {
        if let Some((seat, _)) = release(action).filter(|(_, from)| *from == name) {
            waiting.retain(|holder| holder.seat != seat);
        }
        if filled_role(action) != Some(name) {
            continue;
        }
        let seat = appointment(action).map(|(seat, _)| seat);
        waiting.retain(|holder| Some(holder.seat) != seat);
        appointed.retain(|other| Some(*other) != seat);
        let taken = appointed.len() + invited.len();
        let is_full = |others: &[&RoleHolder]| others.len() + taken >= role.role.places as usize;
        while is_full(&waiting)
            && let Some(displaced) = next_displaced(group, name, &waiting, now)
        {
            waiting.retain(|holder| holder.seat != displaced);
        }
        if let Action::AppointInvited { list, index, .. } = action {
            invited.push((list.clone(), *index));
        } else if is_full(&waiting) {
            without_place.extend(seat);
        } else {
            appointed.extend(seat);
        }
    }
    let stays = |seat: &SeatId| {
        appointed.contains(seat) || waiting.iter().any(|holder| holder.seat == *seat)
    };
    let (staying, leaving): (Vec<_>, Vec<_>) =
        before.iter().map(|holder| holder.seat).partition(stays);
    appointed.retain(|seat| !staying.contains(seat));
    RoleChange {
        role: name.to_owned(),
        leaving,
        staying,
        joining: appointed,
        invited,
        without_place,
    }
}

/// An appointment to a full role removes the latest co-opted holder, or else the one who is longest overdue.
fn next_displaced(group: &Group, role: &str, holders: &[&RoleHolder], now: u64) -> Option<SeatId> {
    let co_opted = holders
        .iter()
        .rfind(|holder| is_co_opted(group, role, holder));
    let overdue = holders
        .iter()
        .filter(|holder| holder.until.is_some_and(|until| until <= now));
    let displaced = co_opted.or_else(|| overdue.min_by_key(|holder| holder.until));
    displaced.map(|holder| holder.seat)
}
