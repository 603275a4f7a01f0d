//! Checks that a group could execute its pending edits, on top of what it has changed itself.

use std::collections::BTreeSet;

use folkmoot_api::charter::{AgreedFigures, CharterSpec};
use folkmoot_api::limits::{
    MAX_GROUP_SEATS, MAX_HOUSES, MAX_REPRESENTATIVES, MAX_REVIEWED, MAX_REWEIGHED_SEATS,
    MAX_UPLINKS,
};
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;

use super::chain_state::GroupState;
use super::edit::{Detail, Edit, Key, Value};
use super::limits::at_most;
use super::rules;
use super::snapshot::Snapshot;
use crate::CliError;

/// Returns the group's rules after these edits.
pub fn next_rules(
    edits: &[&Edit],
    file: &Snapshot,
    state: &GroupState,
) -> Result<CharterSpec, CliError> {
    let keys = edits.iter().filter_map(|edit| match &edit.key {
        Key::Rules(key) => Some(key),
        _ => None,
    });
    let keys: BTreeSet<_> = keys.collect();
    rules::copy(&state.charter.charter, &file.rules, &keys)
}

pub fn check(edits: &[&Edit], file: &Snapshot, state: &GroupState) -> Result<(), CliError> {
    for edit in edits {
        check_possible(edit, file)?;
    }
    let next = next_rules(edits, file, state)?;
    let seats = seats_after(edits, file, state);
    let lead_times = seats.iter().filter_map(|seat| match seat.holder {
        Holder::Group { lead_time, .. } => Some(lead_time),
        _ => None,
    });
    let agreed = AgreedFigures {
        max_lead_time_below: lead_times.max().max(state.view.max_lead_time),
        shortest_lead_above: state.uplinks.iter().map(|link| link.lead_time).min(),
        houses: state
            .houses
            .iter()
            .map(|link| (link.group.clone(), link.response_time))
            .collect(),
        shortest_response: state.reviewed.iter().map(|link| link.response_time).min(),
    };
    let checked = next.check_consistency().and_then(|()| next.fits(&agreed));
    checked.map_err(|error| {
        CliError::refused(format!(
            "with the edits, its current rules aren't valid: {error}"
        ))
    })?;

    if next.weighting != state.charter.charter.weighting {
        at_most(
            MAX_REWEIGHED_SEATS as usize,
            state.seats.len(),
            "members to give new weights",
        )?;
    }
    if let Some(limit) = next.core_limit {
        let voters = seats.iter().filter(|seat| seat.standing.is_core());
        at_most(limit as usize, voters.count(), "voting members")?;
    }
    let groups = seats.iter().filter(|seat| seat.holder.is_group());
    at_most(MAX_GROUP_SEATS as usize, groups.count(), "member groups")?;
    let mut representatives = state.representatives.len();
    let mut houses = state.houses.len();
    for edit in edits {
        let count = match edit.key {
            Key::Member {
                detail: Detail::Representative,
                ..
            } => &mut representatives,
            Key::Overseer(_) => &mut houses,
            _ => continue,
        };
        *count = count.saturating_add_signed(if edit.to.is_some() { 1 } else { -1 });
    }
    at_most(MAX_REPRESENTATIVES, representatives, "representatives")?;
    at_most(MAX_HOUSES, houses, "oversight groups")
}

/// Checks that an existing group has room for the links that it is asked to accept.
pub fn check_new_links(edits: &[&Edit], state: &GroupState) -> Result<(), CliError> {
    let added = edits.iter().filter(|edit| edit.to.is_some());
    let reviews = added
        .clone()
        .filter(|edit| matches!(edit.key, Key::Acceptance(_)));
    at_most(
        MAX_REVIEWED,
        state.reviewed.len() + reviews.count(),
        "groups to oversee",
    )?;
    let joins = added.filter(|edit| {
        matches!(
            edit.key,
            Key::Member {
                detail: Detail::Join,
                ..
            }
        )
    });
    at_most(
        MAX_UPLINKS,
        state.uplinks.len() + joins.count(),
        "joint groups",
    )
}

/// Refuses an edit that no proposal can make.
fn check_possible(edit: &Edit, file: &Snapshot) -> Result<(), CliError> {
    let reason = match (&edit.key, edit.current(), &edit.to) {
        (Key::Bylaws, _, None) => {
            "election rules can't be removed: restore `bylaws = true`".to_owned()
        }
        (Key::Overseer(_) | Key::Acceptance(_), Some(Value::ResponseTime(agreed)), Some(_)) => {
            format!(
                "the response time of {agreed} is part of the agreement with its oversight group: restore it, or first \
             remove `house`, and add it again once the oversight has ended"
            )
        }
        (Key::Member { id, .. }, Some(Value::Holder(Holder::Group { lead_time, .. })), _) => {
            let Some(member) = file.member(*id).filter(|member| member.seat.is_some()) else {
                return Ok(());
            };
            format!(
                "the lead time of {lead_time} is part of the membership of {}: restore it, or first remove the member, \
                 and add it again once it has left",
                member.spec.name
            )
        }
        _ => return Ok(()),
    };
    Err(CliError::refused(reason))
}

/// Returns the seats after these edits. Only their holders and standings are up to date.
fn seats_after(edits: &[&Edit], file: &Snapshot, state: &GroupState) -> Vec<SeatSpec> {
    let edited: BTreeSet<&Key> = edits.iter().map(|edit| &edit.key).collect();
    let mut seats = Vec::new();
    for member in &file.members {
        let is_edited = |detail| edited.contains(&Key::member(member.id, detail));
        let current = member.seat.and_then(|seat| state.seats.get(&seat));
        // An edit of the seat admits a member who has none, and removes one who has.
        if current.is_some() == is_edited(Detail::Seat) {
            continue;
        }
        let mut seat = member.spec.clone();
        if let Some(current) = current.filter(|_| !is_edited(Detail::Standing)) {
            seat.standing = current.standing;
        }
        seats.push(seat);
    }
    seats
}
