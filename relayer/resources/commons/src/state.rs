//! All aggregates that a server knows, with their indexes and queries.

pub(crate) mod aggregates;
mod eviction;
mod holds;
mod index_keys;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use chrono_tz::Tz;
use folkmoot_detail::detail;
use uuid::Uuid;

use self::aggregates::{Aggregates, Archive};
use self::index_keys::{IndexKey, index_keys};
use crate::schedule::{Opening, OpeningHours};
use crate::search::{Index, Listing, ReservedPeriod};
use crate::{
    Aggregate, BookingRequest, Cooperative, Head, Kind, Period, Refusal, Resource, Rule, Status,
};

/// All aggregates that a server knows, in the order in which it first saw them.
///
/// By default they are all in memory. With an [`Archive`], idle ones can be [evicted](Self::evict), and are then fetched on
/// demand.
#[derive(Debug, Default)]
pub struct State {
    aggregates: Aggregates,
    /// Indexes the aggregates that are in memory.
    indexes: HashMap<IndexKey, BTreeSet<usize>>,
    /// The aggregates in memory that were [retired](Self::retire) and haven't changed since.
    retired: HashSet<Uuid>,
    /// The proposed exchanges that don't hold their days.
    released: HashSet<Uuid>,
    /// The kinds of which any aggregate has been evicted.
    evicted_kinds: BTreeSet<Kind>,
    pub(crate) search_index: Index,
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
pub struct Undo(Option<(usize, Aggregate)>);

impl State {
    /// Creates an empty state whose idle aggregates can be evicted.
    pub fn with_archive(archive: Arc<dyn Archive>) -> Self {
        Self {
            aggregates: Aggregates::with_archive(archive),
            ..Self::default()
        }
    }

    /// Inserts an aggregate, or replaces its earlier version.
    pub fn put(&mut self, aggregate: Aggregate) -> Undo {
        let Head { id, version, .. } = aggregate.head;
        let (place, archived) = match self.aggregates.known_place(id) {
            Some(place) if self.in_memory_at(place).is_some() => (place, None),
            None if version == 1 => (self.len(), None),
            _ => (self.aggregates.find(id)).map_or((self.len(), None), |(place, one)| {
                (place, Some(one.clone()))
            }),
        };
        let before = self.replace(place, aggregate).or(archived);
        Undo(before.map(|before| (place, before)))
    }

    /// Like [`State::put`], for a stored aggregate whose index in [`State::all`] is known. It never reads the archive.
    pub fn load(&mut self, place: usize, aggregate: Aggregate) {
        self.replace(place.min(self.len()), aggregate);
    }

    fn replace(&mut self, place: usize, aggregate: Aggregate) -> Option<Aggregate> {
        self.retired.remove(&aggregate.head.id);
        self.remove_from_indexes(place);
        for key in index_keys(&aggregate) {
            self.indexes.entry(key).or_default().insert(place);
        }
        self.add_to_search_index(place, &aggregate);
        self.aggregates.set(place, aggregate)
    }

    /// Reverses the latest calls to [`State::put`]. Pass their results in the order of the calls.
    pub fn undo(&mut self, puts: Vec<Undo>) {
        for Undo(before) in puts.into_iter().rev() {
            match before {
                Some((place, before)) => self.load(place, before),
                None => {
                    self.remove_from_indexes(self.len().saturating_sub(1));
                    self.aggregates.pop();
                }
            }
        }
    }

    /// Fetches evicted aggregates in one query, ahead of their lookups.
    pub fn prefetch(&self, ids: impl IntoIterator<Item = Uuid>) {
        self.aggregates.fetch(ids);
    }

    /// Returns copies of the aggregates that exist, in no particular order. Unlike [`State::get`], it doesn't cache the
    /// evicted ones, so it suits a job that reads many aggregates once.
    pub fn read_uncached(&self, ids: impl IntoIterator<Item = Uuid>) -> Vec<Aggregate> {
        self.aggregates.read_uncached(ids)
    }

    /// Saves lookups in the archive for aggregates that the caller knows not to exist, until the next eviction.
    pub fn assume_absent(&self, ids: impl IntoIterator<Item = Uuid>) {
        self.aggregates.assume_absent(ids);
    }

    /// Counts the archive's failures. If the number rises during a lookup, the lookup may have missed aggregates that exist.
    pub fn archive_failures(&self) -> u64 {
        self.aggregates.failures()
    }

    /// Whether all aggregates of a kind are in memory, so that [`State::of`] is cheap.
    pub fn has_all_in_memory(&self, kind: Kind) -> bool {
        !self.evicted_kinds.contains(&kind)
    }

    fn add_to_search_index(&mut self, place: usize, aggregate: &Aggregate) {
        if let Some(resource) = aggregate
            .resource()
            .filter(|_| aggregate.head.status == Status::Active)
        {
            let zone = resource.zone();
            let calendar = self.indexes.get(&IndexKey::Calendar(aggregate.head.id));
            let taken = (calendar.into_iter().flatten())
                .filter_map(|place| Some((*place, self.in_memory_at(*place)?)))
                .filter(|(_, one)| !self.is_released(one))
                .filter_map(|(place, one)| reserved_period(place, one, zone))
                .collect();
            self.search_index.insert(
                place,
                (aggregate.head.id, aggregate.head.home),
                resource,
                taken,
            );
        } else if !self.is_released(aggregate)
            && let Some(listing) = reserved_resource(aggregate).and_then(|id| self.listing_mut(id))
        {
            listing
                .taken
                .extend(reserved_period(place, aggregate, listing.zone));
        }
    }

    fn is_released(&self, aggregate: &Aggregate) -> bool {
        aggregate.head.status == Status::Proposed && self.released.contains(&aggregate.head.id)
    }

    fn listing(&self, resource: Uuid) -> Option<&Listing> {
        self.search_index
            .get(self.aggregates.known_place(resource)?)
    }

    fn hours(&self, resource: Uuid) -> Option<OpeningHours<&[Opening]>> {
        let place = self.aggregates.known_place(resource)?;
        self.search_index.hours(place)
    }

    fn listing_mut(&mut self, resource: Uuid) -> Option<&mut Listing> {
        let place = self.aggregates.known_place(resource)?;
        self.search_index.get_mut(place)
    }

    fn remove_from_indexes(&mut self, place: usize) {
        self.search_index.remove(place);
        let resource = self.in_memory_at(place).and_then(reserved_resource);
        if let Some(listing) = resource.and_then(|id| self.listing_mut(id)) {
            listing.taken.retain(|taken| taken.place != place);
            listing.taken.shrink_to(2 * listing.taken.len());
        }
        for key in self
            .in_memory_at(place)
            .map(index_keys)
            .into_iter()
            .flatten()
        {
            self.unindex(key, place);
        }
    }

    fn unindex(&mut self, key: IndexKey, place: usize) {
        if let Some(places) = self.indexes.get_mut(&key)
            && places.remove(&place)
            && places.is_empty()
        {
            self.indexes.remove(&key);
        }
    }

    fn indexed(&self, key: IndexKey) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.indexes
            .get(&key)
            .into_iter()
            .flatten()
            .filter_map(|place| self.in_memory_at(*place))
    }

    /// Returns the number of aggregates, including evicted ones.
    #[expect(clippy::len_without_is_empty, reason = "it is used as the next index")]
    pub fn len(&self) -> usize {
        self.aggregates.len()
    }

    /// Returns all aggregates, oldest first. If any have been evicted, this reads the whole archive, and omits them if
    /// that [fails](State::archive_failures).
    pub fn all(&self) -> &[Aggregate] {
        self.aggregates.all()
    }

    /// Returns the aggregates in memory, oldest first. They include all that wait for a decision, a confirmation, a payment
    /// or a deadline, and all that reserve a resource.
    pub fn in_memory(&self) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.aggregates.in_memory()
    }

    /// Returns the aggregates of a kind that are in memory, oldest first. They include all open disputes, and all
    /// members who haven't been [retired](Self::retire).
    pub fn in_memory_of(&self, kind: Kind) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.indexed(IndexKey::Kind(kind))
    }

    /// Like [`State::get`], but never reads the archive.
    pub fn get_in_memory(&self, id: Uuid) -> Option<&Aggregate> {
        Some(self.aggregates.find_in_memory(id)?.1)
    }

    pub(crate) fn in_memory_at(&self, place: usize) -> Option<&Aggregate> {
        self.aggregates.at(place)
    }

    /// Returns the aggregates of a kind, oldest first. This is as expensive as [`State::all`] unless the state
    /// [has them all in memory](State::has_all_in_memory).
    pub fn of(&self, kind: Kind) -> impl DoubleEndedIterator<Item = &Aggregate> {
        self.of_after(kind, None)
    }

    /// Like [`State::of`], for the aggregates that come after an index in [`State::all`].
    pub fn of_after(
        &self,
        kind: Kind,
        place: Option<usize>,
    ) -> impl DoubleEndedIterator<Item = &Aggregate> {
        let from = place.map_or(0, |place| place + 1);
        let (index, all) = if self.has_all_in_memory(kind) {
            (self.indexes.get(&IndexKey::Kind(kind)), None)
        } else {
            (None, self.all().get(from..))
        };
        (index
            .into_iter()
            .flat_map(move |places| places.range(from..)))
        .filter_map(|place| self.in_memory_at(*place))
        .chain(
            all.into_iter()
                .flatten()
                .filter(move |one| one.kind() == kind),
        )
    }

    /// Looks up an aggregate by id, without checking who may read it.
    pub fn get(&self, id: Uuid) -> Option<&Aggregate> {
        Some(self.aggregates.find(id)?.1)
    }

    /// Returns an aggregate's index in [`State::all`].
    pub fn place(&self, id: Uuid) -> Option<usize> {
        (self.aggregates.known_place(id)).or_else(|| Some(self.aggregates.find(id)?.0))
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
        found.ok_or_else(|| Rule::Unknown.because(detail!("no-registered-cooperative", id)))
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
        let (head, resource) =
            found.ok_or_else(|| Rule::Unknown.because(detail!("no-resource", id)))?;
        crate::ensure!(
            head.status == Status::Active,
            Closed,
            "no-longer-offered",
            title = head.title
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
        self.hours(resource)
            .is_some_and(|hours| hours.cover(period))
    }

    pub(crate) fn next_opening(&self, resource: Uuid, period: Period) -> Option<Period> {
        self.hours(resource)?.next_opening(period.start)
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
        let places = self.indexes.get(&IndexKey::Disputes(about));
        let mut all: Vec<_> = (places.into_iter().flatten())
            .filter_map(|place| Some((*place, self.in_memory_at(*place)?)))
            .collect();
        if !self.has_all_in_memory(Kind::Dispute) {
            all.extend(self.aggregates.evicted_disputes(about));
            all.sort_unstable_by_key(|(place, _)| *place);
        }
        all.into_iter().map(|(_, one)| one)
    }

    /// Returns the dispute that suspends an agreement: an unresolved one that a participant raised.
    pub fn held_by(&self, agreement: &Aggregate) -> Option<Uuid> {
        self.indexed(IndexKey::Disputes(agreement.head.id))
            .find(|one| {
                one.is_open_dispute() && agreement.head.participants.contains(&one.head.home)
            })
            .filter(|_| agreement.kind().is_dealing())
            .map(|dispute| dispute.head.id)
    }
}
