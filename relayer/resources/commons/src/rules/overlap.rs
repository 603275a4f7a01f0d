//! Checks that a new booking or exchange doesn't overlap a period that is already reserved.
//!
//! The owner's server writes all bookings of a resource, so two servers can't grant the same period.

use folkmoot_detail::detail;
use uuid::Uuid;

use super::context::Context;
use crate::search::ReservedPeriod;
use crate::{Aggregate, Body, Command, Fact, Period, Refusal, Rule, State, Status};

/// Refuses a period that overlaps another booking of the resource. Replayed events are checked too.
pub(super) fn check_bookings(
    ctx: &Context<'_>,
    resource_id: Uuid,
    period: Period,
) -> Result<(), Refusal> {
    if let Some(booked) = ctx
        .state
        .booked(resource_id)
        .find(|booked| booked.overlaps(period))
    {
        return Err(Rule::Taken.because(detail!(
            "already-booked",
            title = ctx.head.title,
            booked = booked.in_zone(ctx.zone_of(resource_id))
        )));
    }
    Ok(())
}

/// Refuses a booking on days that an exchange reserves, and an exchange on days that are already reserved.
///
/// Only new commands are checked, because only the owner's server has all reservations. `state` is from before the
/// command, and `after` is the command's aggregate afterwards.
pub(super) fn check_exchanges(
    state: &State,
    command: &Command,
    after: &Aggregate,
) -> Result<(), Refusal> {
    match (&command.fact, &after.body) {
        (Fact::BookingRequested(_) | Fact::BookingOffered(_), Body::Booking(booking)) => {
            let request = &booking.request;
            let held = state.conflicting_exchange(request);
            let booker = after.head.initiator.cooperative;
            held.map_or(Ok(()), |held| {
                Err(reserved_error(
                    state,
                    request.resource_id,
                    held,
                    Some(booker),
                ))
            })
        }
        (Fact::ExchangeProposed(proposal), _) => {
            let id = proposal.resource_id;
            let days = after
                .held_days()
                .and_then(|(_, days)| days.period(state.zone(id)));
            let mut all = state.taken(id).iter();
            match days.and_then(|days| all.find(|one| one.period.overlaps(days))) {
                Some(one) => Err(reserved_error(state, id, one, None)),
                None => Ok(()),
            }
        }
        // The days may have been given away while the owner hadn't taken the exchange up.
        (Fact::ExchangeApproved(_), Body::Exchange(exchange)) => match state.rival_of(after) {
            Some(rival) => Err(reserved_error(
                state,
                exchange.proposal.resource_id,
                rival,
                None,
            )),
            None => Ok(()),
        },
        _ => Ok(()),
    }
}

/// Suggests only what the booker can do, and names an exchange only to its participants. A new exchange has no booker.
fn reserved_error(
    state: &State,
    resource: Uuid,
    taken: &ReservedPeriod,
    booker: Option<Uuid>,
) -> Refusal {
    let title = state.get(resource).map_or("", |one| &one.head.title);
    let period = taken.period.in_zone(state.zone(resource));
    let head = state.in_memory_at(taken.place).map(|one| &one.head);
    let own = head.filter(|head| booker.is_some_and(|id| head.participants.contains(&id)));
    Rule::Taken.because(match own.map(|head| (head.id, head.status)) {
        Some((id, Status::Proposed)) => detail!("reserved-not-approved", title, period, id),
        Some(_) if taken.held_for == booker => detail!("reserved-for-own-exchange", title, period),
        _ => detail!("reserved-for-others", title, period),
    })
}
