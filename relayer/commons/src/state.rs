//! The in-memory store of all aggregates, with its indexes and queries.

use std::collections::{BTreeSet, HashMap};

use chrono_tz::Tz;
use uuid::Uuid;

use crate::error::not_found;
use crate::search::{Index, Listing, ReservedPeriod};
use crate::{
    Aggregate, Body, BookingRequest, Cooperative, Head, Kind, Period, Refusal, Resource, Status,
};

/// All aggregates that a server knows, in the order in which it first saw them.
#[derive(Debug, Default)]
pub struct State {
    all: Vec<Aggregate>,
    places: HashMap<Uuid, usize>,
    indexes: HashMap<IndexKey, BTreeSet<usize>>,
    pub(crate) search_index: Index,
}

/// The key of a secondary index over the aggregates.
#[derive(Debug, PartialEq, Eq, Hash)]
enum IndexKey {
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

fn index_keys(aggregate: &Aggregate) -> impl Iterator<Item = IndexKey> + use<> {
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
            head.status == Status::Resolved,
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

fn reserved_resource(aggregate: &Aggregate) -> Option<Uuid> {
    (aggregate.slot().map(|(id, _)| id)).or_else(|| aggregate.held_days().map(|(id, _)| id))
}

fn reserved_period(place: usize, aggregate: &Aggregate, zone: Tz) -> Option<ReservedPeriod> {
    let booked = aggregate.slot().map(|(_, period)| period);
    let approved = aggregate
        .exchange()
        .filter(|_| aggregate.head.status == Status::Approved);
    Some(ReservedPeriod {
        place,
        period: booked.or_else(|| aggregate.held_days()?.1.period(zone))?,
        is_exchange: aggregate.exchange().is_some(),
        held_for: approved.map(|it| it.proposal.requesting_cooperative),
    })
}

/// The data needed to reverse one [`State::put`].
#[derive(Debug)]
pub struct Undo(Option<Aggregate>);

impl State {
    /// Inserts an aggregate, or replaces its earlier version.
    pub fn put(&mut self, aggregate: Aggregate) -> Undo {
        let place = *self
            .places
            .entry(aggregate.head.id)
            .or_insert(self.all.len());
        self.remove_from_indexes(place);
        for key in index_keys(&aggregate) {
            self.indexes.entry(key).or_default().insert(place);
        }
        self.add_to_search_index(place, &aggregate);
        match self.all.get_mut(place) {
            Some(kept) => Undo(Some(std::mem::replace(kept, aggregate))),
            None => {
                self.all.push(aggregate);
                Undo(None)
            }
        }
    }

    /// Reverses the latest calls to [`State::put`]. Pass their results in the order of the calls.
    pub fn undo(&mut self, puts: Vec<Undo>) {
        for Undo(before) in puts.into_iter().rev() {
            match before {
                Some(before) => drop(self.put(before)),
                None => {
                    self.remove_from_indexes(self.all.len().saturating_sub(1));
                    if let Some(last) = self.all.pop() {
                        self.places.remove(&last.head.id);
                    }
                }
            }
        }
    }

    fn add_to_search_index(&mut self, place: usize, aggregate: &Aggregate) {
        if let Some(resource) = aggregate
            .resource()
            .filter(|_| aggregate.head.status == Status::Active)
        {
            let zone = resource.zone();
            let calendar = self.indexes.get(&IndexKey::Calendar(aggregate.head.id));
            let taken = (calendar.into_iter().flatten())
                .filter_map(|place| reserved_period(*place, self.all.get(*place)?, zone))
                .collect();
            self.search_index
                .insert(place, aggregate.head.home, resource, taken);
        } else if let Some(listing) =
            reserved_resource(aggregate).and_then(|id| self.listing_mut(id))
        {
            listing
                .taken
                .extend(reserved_period(place, aggregate, listing.zone));
        }
    }

    fn listing(&self, resource: Uuid) -> Option<&Listing> {
        self.search_index.get(self.place(resource)?)
    }

    fn listing_mut(&mut self, resource: Uuid) -> Option<&mut Listing> {
        let place = self.place(resource)?;
        self.search_index.get_mut(place)
    }

    fn remove_from_indexes(&mut self, place: usize) {
        self.search_index.remove(place);
        let resource = self.all.get(place).and_then(reserved_resource);
        if let Some(listing) = resource.and_then(|id| self.listing_mut(id)) {
            listing.taken.retain(|taken| taken.place != place);
        }
        for key in self.all.get(place).into_iter().flat_map(index_keys) {
            self.indexes.entry(key).or_default().remove(&place);
        }
    }

    fn indexed(&self, key: IndexKey) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.indexes
            .get(&key)
            .into_iter()
            .flatten()
            .filter_map(|place| self.all.get(*place))
    }

    /// Returns all aggregates, oldest first.
    pub fn all(&self) -> &[Aggregate] {
        &self.all
    }

    /// Returns the aggregates of a kind, oldest first.
    pub fn of(&self, kind: Kind) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.indexed(IndexKey::Kind(kind))
    }

    /// Returns the aggregates of a kind that come after an index in [`State::all`], oldest first.
    pub fn of_after(&self, kind: Kind, place: Option<usize>) -> impl Iterator<Item = &Aggregate> {
        let index = self.indexes.get(&IndexKey::Kind(kind)).into_iter();
        index
            .flat_map(move |places| places.range(place.map_or(0, |place| place + 1)..))
            .filter_map(|place| self.all.get(*place))
    }

    /// Looks up an aggregate by id, without checking who may read it.
    pub fn get(&self, id: Uuid) -> Option<&Aggregate> {
        self.all.get(self.place(id)?)
    }

    /// Returns an aggregate's index in [`State::all`].
    pub fn place(&self, id: Uuid) -> Option<usize> {
        self.places.get(&id).copied()
    }

    /// Returns the aggregates that have a motion, may lapse, or may be ready for the server to conclude.
    pub fn pending(&self) -> impl Iterator<Item = &Aggregate> {
        self.indexed(IndexKey::Pending)
    }

    /// Returns the cooperatives whose registration was adopted.
    pub fn cooperatives(&self) -> impl Iterator<Item = (Uuid, &Cooperative)> {
        self.of(Kind::Cooperative)
            .filter(|one| one.head.status == Status::Active)
            .filter_map(|one| Some((one.head.id, one.cooperative()?)))
    }

    /// Looks up a registered cooperative.
    ///
    /// # Errors
    /// No registered cooperative has this id.
    pub fn cooperative(&self, id: Uuid) -> Result<&Cooperative, Refusal> {
        let found = self
            .get(id)
            .filter(|one| one.head.status == Status::Active)
            .and_then(Aggregate::cooperative);
        found.ok_or_else(|| not_found("registered cooperative", id))
    }

    /// Returns the address of a cooperative's group, even while it is still voting on its registration.
    pub fn group_of(&self, cooperative: Uuid) -> Option<&str> {
        Some(&self.get(cooperative)?.cooperative()?.registration.group)
    }

    /// Looks up a resource that is currently offered to the cooperative `to`.
    pub(crate) fn resource(&self, id: Uuid, to: Uuid) -> Result<(&Head, &Resource), Refusal> {
        let found = self
            .get(id)
            .filter(|one| one.head.public || one.head.home == to)
            .and_then(|one| Some((&one.head, one.resource()?)));
        let (head, resource) = found.ok_or_else(|| not_found("resource", id))?;
        crate::ensure!(
            head.status == Status::Active,
            Closed,
            "{} is no longer offered",
            head.title
        );
        Ok((head, resource))
    }

    /// Returns the periods in which a resource is booked. Only its owner's server knows all of them.
    pub fn booked(&self, resource: Uuid) -> impl Iterator<Item = Period> {
        self.indexed(IndexKey::Calendar(resource))
            .filter_map(|one| Some(one.slot()?.1))
    }

    /// Returns the times that a cooperative can't book: all bookings, and the days of exchanges other than its own approved ones.
    pub fn unavailable(&self, resource: Uuid, to: Option<Uuid>) -> impl Iterator<Item = Period> {
        let taken = self.taken(resource).iter();
        (taken.filter(move |taken| taken.excludes(to))).map(|taken| taken.period)
    }

    pub(crate) fn taken(&self, resource: Uuid) -> &[ReservedPeriod] {
        self.listing(resource).map_or(&[], |one| &one.taken)
    }

    /// Returns an exchange's reservation that conflicts with a booking request.
    pub(crate) fn conflicting_exchange(&self, request: &BookingRequest) -> Option<&ReservedPeriod> {
        // Exchanges from earlier releases can overlap, and then each can book its own days.
        let own = request.exchange_id.and_then(|id| self.get(id)?.held_days());
        let mut held = self.taken(request.resource_id).iter();
        held.find(|one| own.is_none() && one.is_exchange && one.period.overlaps(request.period))
    }

    /// Whether a resource is offered, and its opening hours cover a period.
    pub(crate) fn is_open(&self, resource: Uuid, period: Period) -> bool {
        self.listing(resource)
            .is_some_and(|one| one.hours.cover(period))
    }

    pub(crate) fn next_opening(&self, resource: Uuid, period: Period) -> Option<Period> {
        self.listing(resource)?.hours.next_opening(period.start)
    }

    pub(crate) fn zone(&self, resource: Uuid) -> Tz {
        let found = self.get(resource).and_then(Aggregate::resource);
        found.map_or(Tz::UTC, Resource::zone)
    }

    /// Returns the bookings of a series that hold a period or are waiting for one.
    pub(crate) fn series(&self, resource: Uuid, series: Uuid) -> impl Iterator<Item = &Head> {
        self.indexed(IndexKey::Calendar(resource))
            .chain(self.indexed(IndexKey::Waiting(resource)))
            .filter(move |one| {
                one.booking()
                    .is_some_and(|it| it.request.series_id == Some(series))
            })
            .map(|one| &one.head)
    }

    /// Returns a resource's waiting list, in order.
    pub(crate) fn waiting(&self, resource: Uuid) -> impl Iterator<Item = (Uuid, &BookingRequest)> {
        self.indexed(IndexKey::Waiting(resource))
            .filter_map(|one| Some((one.head.id, &one.booking()?.request)))
    }

    /// Returns the first waiting booking that overlaps `time` and could be granted now.
    pub(crate) fn next_in_line(&self, resource: Uuid, time: Period) -> Option<Uuid> {
        let booked = std::cell::LazyCell::new(|| self.booked(resource).collect::<Vec<_>>());
        self.waiting(resource)
            .find(|(_, wanted)| {
                wanted.period.overlaps(time)
                    && !booked.iter().any(|booked| booked.overlaps(wanted.period))
                    && self.conflicting_exchange(wanted).is_none()
                    && self.is_open(resource, wanted.period)
            })
            .map(|(id, _)| id)
    }

    /// Returns all disputes about an aggregate, including those that have ended.
    pub fn disputes(&self, about: Uuid) -> impl Iterator<Item = &Aggregate> {
        self.indexed(IndexKey::Disputes(about))
    }

    /// Returns the dispute that suspends an agreement: an unresolved one that a participant raised.
    pub fn held_by(&self, agreement: &Aggregate) -> Option<Uuid> {
        self.disputes(agreement.head.id)
            .find(|one| {
                one.is_open_dispute() && agreement.head.participants.contains(&one.head.home)
            })
            .filter(|_| agreement.kind().is_dealing())
            .map(|dispute| dispute.head.id)
    }
}
