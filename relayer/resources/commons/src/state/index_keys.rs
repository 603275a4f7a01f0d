//! Chooses the secondary indexes in which an aggregate appears.

use uuid::Uuid;

use crate::{Aggregate, Body, Kind, Status};

/// The key of a secondary index over the aggregates.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) enum IndexKey {
    Kind(Kind),
    /// Bookings and exchanges that reserve this resource.
    Calendar(Uuid),
    /// Bookings on this resource's waiting list.
    Waiting(Uuid),
    /// Disputes about this aggregate.
    Disputes(Uuid),
    /// Aggregates that a server may have to advance by itself.
    Pending,
}

pub(super) fn index_keys(aggregate: &Aggregate) -> impl Iterator<Item = IndexKey> + use<> {
    let head = &aggregate.head;
    let (own, is_pending) = match &aggregate.body {
        Body::Booking(booking) if head.status == Status::Waiting => {
            (Some(IndexKey::Waiting(booking.request.resource_id)), false)
        }
        Body::Booking(booking) if aggregate.slot().is_some() => {
            (Some(IndexKey::Calendar(booking.request.resource_id)), false)
        }
        Body::Dispute(dispute) => (
            Some(IndexKey::Disputes(dispute.complaint.about)),
            head.status == Status::Resolved
                && dispute.resolution.as_ref().is_some_and(|one| one.annul),
        ),
        Body::Exchange(_) => (
            aggregate.held_days().map(|(id, _)| IndexKey::Calendar(id)),
            matches!(head.status, Status::Approved | Status::Executed),
        ),
        _ => (None, false),
    };
    let is_pending = is_pending || head.motion.is_some() || head.lapses_at.is_some();
    [
        Some(IndexKey::Kind(aggregate.kind())),
        own,
        is_pending.then_some(IndexKey::Pending),
    ]
    .into_iter()
    .flatten()
}
