//! Stops an owner from changing or withdrawing a resource that bookings and exchanges rely on.
//!
//! These checks apply to new commands only. They need all bookings, which only the owner's server has.

use chrono::{DateTime, Utc};
use folkmoot_detail::{Detail, detail};
use uuid::Uuid;

use crate::schedule::{OpeningHours, without};
use crate::{
    Aggregate, Body, Command, Fact, Location, Period, Refusal, Resource, Rule, State, Status,
};

/// A resource that moves by less than this has only had its coordinates corrected.
const MOVED_KM: u32 = 1;
/// The most bookings and exchanges that an error lists.
const MAX_NAMED: usize = 5;

/// Refuses a change that breaks a promise, and the approval of an exchange whose resource was withdrawn.
///
/// `state` is from before the command, and `after` is the command's aggregate afterwards.
pub(crate) fn check(
    state: &State,
    command: &Command,
    after: &Aggregate,
    now: DateTime<Utc>,
) -> Result<(), Refusal> {
    match (&command.fact, &after.body) {
        (Fact::ExchangeApproved(_), Body::Exchange(exchange)) => state
            .resource(exchange.proposal.resource_id, after.head.home)
            .map(drop),
        (Fact::Withdrawn(_), Body::Resource(_)) => check_change(state, after.head.id, None, now),
        (Fact::ResourceRevised(revised), _) => {
            check_change(state, after.head.id, Some(revised), now)
        }
        _ => Ok(()),
    }
}

/// Refuses a change that takes away something that a booking or an exchange needs. `revised` is `None` for a withdrawal.
fn check_change(
    state: &State,
    id: Uuid,
    revised: Option<&Resource>,
    now: DateTime<Utc>,
) -> Result<(), Refusal> {
    let Some(old) = state.get(id).and_then(Aggregate::resource) else {
        return Ok(());
    };
    let mut broken = losing_time(state, id, old, revised, now);
    if revised.is_none() {
        broken.extend(undated_exchanges(state, id));
    }
    // An approved exchange is the hardest to end, so the owner hears of it before cancelling anything.
    broken.sort_by_key(|one| one.head.status != Status::Approved);
    let Some(first) = broken.first() else {
        return Ok(());
    };
    let named = broken.iter().take(MAX_NAMED);
    let named: Vec<_> = named.map(|one| one.head.id.to_string()).collect();
    Err(Rule::Taken.because(detail!(
        "change-affects-bookings",
        name = old.name,
        count = broken.len(),
        ids = named.join(", "),
        remedy = how_to_end(first)
    )))
}

/// Returns the bookings and exchanges whose reserved time a change takes away, soonest first.
fn losing_time<'s>(
    state: &'s State,
    id: Uuid,
    old: &Resource,
    revised: Option<&Resource>,
    now: DateTime<Utc>,
) -> Vec<&'s Aggregate> {
    let promised = promised(state, id, revised.is_some(), now);
    let Some(end) = promised.iter().map(|(_, period)| period.end).max() else {
        return Vec::new();
    };
    let ahead = Period { start: now, end };
    let open =
        |resource: &Resource| OpeningHours::of(&resource.availability_schedule).within(ahead);
    let lost = match revised {
        Some(new) if !has_moved(old, new) => without(open(old), open(new)),
        _ => vec![ahead],
    };
    let is_lost = |period: Period| {
        let next = lost.partition_point(|lost| lost.end <= period.start);
        lost.get(next).is_some_and(|lost| lost.overlaps(period))
    };
    // An exchange holds local days, which cover different hours in another time zone.
    let is_shifted = |one: &Aggregate| {
        let days = one.held_days().zip(revised);
        days.is_some_and(|((_, days), new)| days.period(old.zone()) != days.period(new.zone()))
    };
    let broken = promised
        .into_iter()
        .filter(|(one, period)| is_lost(*period) || is_shifted(one));
    broken.map(|(one, _)| one).collect()
}

/// Returns the approved exchanges that need a resource but reserve no days.
///
/// Disputed exchanges are left out. These exchanges never expire, so the other cooperative could otherwise block a
/// withdrawal permanently by not responding.
fn undated_exchanges(state: &State, id: Uuid) -> impl Iterator<Item = &Aggregate> {
    state.pending().filter(move |one| {
        one.head.status == Status::Approved
            && one
                .exchange()
                .is_some_and(|exchange| exchange.proposal.resource_id == id)
            && one.held_days().is_none()
            && state.held_by(one).is_none()
    })
}

/// Returns the step by which the owner ends a booking or an exchange.
fn how_to_end(one: &Aggregate) -> Detail {
    let id = one.head.id;
    match one.held_days() {
        Some((_, days)) if one.head.status == Status::Approved => detail!(
            "end-approved-exchange",
            id,
            last = days.end_date,
            exchange = id
        ),
        Some(_) => detail!("end-proposed-exchange", id),
        None if one.exchange().is_some() => detail!("end-undated-exchange", id, exchange = id),
        None => detail!("end-booking", id),
    }
}

/// Returns the bookings and exchanges that still rely on a resource, soonest first.
fn promised(
    state: &State,
    id: Uuid,
    stays_offered: bool,
    now: DateTime<Utc>,
) -> Vec<(&Aggregate, Period)> {
    let relies = |one: &Aggregate| match one.head.status {
        Status::InUse => false,
        // After a withdrawal, a held booking can't be confirmed and lapses within a day.
        Status::Held => stays_offered,
        _ => true,
    };
    let mut all: Vec<_> = (state.taken(id).iter())
        .filter_map(|taken| Some((state.in_memory_at(taken.place)?, taken.period)))
        .filter(|(one, period)| period.end > now && relies(one))
        .collect();
    all.sort_by_key(|(_, period)| period.start);
    all
}

/// Removing the location counts as a move. Otherwise a second revision could put the resource anywhere.
fn has_moved(old: &Resource, new: &Resource) -> bool {
    match (&old.location, &new.location) {
        (Some(old), Some(new)) => {
            !Location::is_within(old.direction(), new.direction(), Location::chord(MOVED_KM))
        }
        (Some(_), None) => true,
        (None, _) => false,
    }
}
