//! Connects the admitted people to their seats, and counts them.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;

use super::admitted::{Admitted, Person};
use super::counts::{Counts, DayCounts};
use super::endings::{self, Gaps};
use super::entry::{Entry, Status};
use super::record::ListedFigures;
use super::stored::FOUNDER_LIST;
use crate::base::people::invited;
use crate::base::people::succession::Succession;

/// Has no names of seats, so all readers share it.
#[derive(Default)]
pub(crate) struct ListIndex {
    pub(super) admitted: Arc<Admitted>,
    pub(super) counts: Counts,
    pub(crate) day_counts: DayCounts,
    /// The entries without seats, in the order of their names.
    pub(crate) members: Vec<SeatId>,
    /// For each of `members`, the position of the batch with her latest place.
    pub(super) latest_batches: Vec<Option<usize>>,
    pub(crate) former: Vec<SeatId>,
    /// The members without seats who have no address, or have stopped their mail.
    pub(crate) on_paper: Vec<SeatId>,
    /// The invited and unconfirmed people whose names are known.
    pub(super) candidates: Vec<SeatId>,
    /// The invited and unconfirmed people whose names have expired.
    pub(crate) nameless: Vec<SeatId>,
    /// The accounts that are neither a current member's nor an ended seat's, with or without names.
    pub(crate) outsiders: Vec<SeatId>,
    /// The entry from which each wrong person's seat has been detached.
    pub(crate) detached: BTreeMap<SeatId, SeatId>,
    /// The seats of former members that the group has yet to remove, in order.
    pub(super) awaiting_removal: Vec<SeatId>,
    pub(super) gaps: Gaps,
    pub(super) succession: Succession,
    seat_of_entry: HashMap<SeatId, SeatId>,
    place_of_seat: HashMap<SeatId, SeatId>,
    /// The seats that have passed to another person, in order.
    handed_over: Vec<SeatId>,
}

/// Returns the number of each claimed place, with its seat.
fn claims(group: &Group, admitted: &Admitted) -> BTreeMap<SeatId, SeatId> {
    let mut all = BTreeMap::new();
    let mut is_complete = true;
    for batch in group.batches().iter().filter(|batch| batch.claimed > 0) {
        let claims = group.claims(batch.batch);
        is_complete &= claims.len() >= batch.claimed as usize;
        for (index, seat) in claims {
            all.extend(invited::number(batch.batch, index).map(|place| (place, seat)));
        }
    }
    if is_complete {
        return all;
    }
    // The journal lacks some history. A seat's private name still shows which place created it.
    let named = group
        .state
        .seats
        .iter()
        .filter_map(|seat| Some((Reference::parse(&seat.name)?, seat.seat)));
    let by_name: HashMap<Reference, SeatId> = named.collect();
    for place in admitted.people.values().flat_map(|person| &person.places) {
        if let Some(seat) = place.name.and_then(|name| by_name.get(&name)) {
            all.entry(place.number).or_insert(*seat);
        }
    }
    all
}

impl ListIndex {
    /// `group` must be as the chain has it.
    pub(super) fn new(group: &Group, admitted: &Arc<Admitted>) -> Self {
        let mut index = Self {
            admitted: Arc::clone(admitted),
            gaps: endings::gaps(group, admitted),
            succession: Succession::of(group),
            handed_over: group.successions().into_keys().collect(),
            ..Self::default()
        };
        for (place, seat) in claims(group, admitted) {
            index.add_claim(group, place, seat);
        }
        let seats = &group.state.seats;
        index.counts.signed_in = seats.held_count();
        index.counts.signed_in_voters = seats.held().filter(|seat| seat.standing.is_core()).count();
        index.counts.voters = index.counts.signed_in_voters;
        for seat in index.gaps.keys().filter_map(|seat| seats.get(*seat)) {
            if seat.left_at.is_none() && index.ended_at(seat.seat).is_some() {
                index.counts.signed_in -= 1;
                index.counts.voters -= usize::from(seat.standing.is_core());
                index.awaiting_removal.push(seat.seat);
                index.outsiders.push(seat.seat);
            }
        }
        for (_, number) in &admitted.by_name {
            if index.lacks_seat(*number) {
                index.add_without_seat(*number, &admitted.people[number]);
            }
        }
        index.counts.members = index.counts.signed_in + index.members.len();
        index
    }

    fn add_claim(&mut self, group: &Group, place: SeatId, seat: SeatId) {
        let entry = self.admitted.entry_of(place);
        let left_at = group.state.seats.get(seat).and_then(|seat| seat.left_at);
        let detached_at = self.admitted.detached_at.get(&seat);
        // If the group refuses the removal, leaving much later still ends the membership.
        let is_detached = left_at
            .zip(detached_at)
            .is_some_and(|(left_at, at)| left_at <= at.saturating_add(BATCH_SECONDS));
        if is_detached {
            self.detached.insert(seat, entry);
        } else if entry >= invited::FIRST && !self.seat_of_entry.contains_key(&entry) {
            self.seat_of_entry.insert(entry, seat);
            self.place_of_seat.insert(seat, place);
        }
    }

    /// Returns the Unix time at which the list ended a seat's membership, unless that has been undone.
    fn ended_at(&self, seat: SeatId) -> Option<u64> {
        let last = self.gaps.get(&seat)?.last()?;
        (last.end == u64::MAX).then_some(last.start)
    }

    /// False for the invitation of a co-op's next delegate, because the co-op has an entry already.
    pub(super) fn lacks_seat(&self, number: SeatId) -> bool {
        !self.seat_of_entry.contains_key(&number)
            && !self.succession.has_moved(number)
            && invited::invitation(number)
                .is_some_and(|(batch, _)| !self.succession.is_replacement(batch))
    }

    fn add_without_seat(&mut self, number: SeatId, person: &Person) {
        let status = person.status();
        match status {
            Status::Member => {
                self.counts.voters += usize::from(person.standing.is_core());
                let has_stopped_mail = self.admitted.stored.without_mail.contains_key(&number);
                if person.email.is_empty() || has_stopped_mail {
                    self.on_paper.push(number);
                }
                let latest = person.places.last().map(|place| place.position);
                self.latest_batches.push(latest);
                return self.members.push(number);
            }
            Status::Former => self.former.push(number),
            _ if person.is_erased => {}
            _ if person.name.is_empty() => self.nameless.push(number),
            Status::Invited | Status::Unconfirmed => {
                self.counts.unconfirmed += usize::from(status == Status::Unconfirmed);
                self.candidates.push(number);
            }
        }
        self.outsiders.push(number);
    }

    pub(crate) const fn counts(&self) -> Counts {
        self.counts
    }

    /// Whether the two differ at most in their seats.
    pub(crate) fn has_same_people(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.admitted, &other.admitted) && self.gaps == other.gaps
    }

    /// Returns the lasting number of the entry that any number belongs to.
    pub(crate) fn lasting(&self, number: SeatId) -> SeatId {
        let place = self
            .place_of_seat
            .get(&number)
            .or_else(|| self.detached.get(&number));
        self.admitted.entry_of(place.copied().unwrap_or(number))
    }

    /// Returns an entry's seat, or else its lasting number.
    pub(crate) fn current(&self, number: SeatId) -> SeatId {
        let lasting = self.lasting(number);
        self.seat_of_entry.get(&lasting).copied().unwrap_or(lasting)
    }

    /// A seat's name is as `group` has it.
    pub(crate) fn entry<'a>(&'a self, group: &'a Group, number: SeatId) -> Option<Entry<'a>> {
        let number = self.lasting(number);
        let person = self.admitted.people.get(&number);
        let seat = group.state.seats.get(self.current(number));
        let stored = &self.admitted.stored;
        let periods = person.map_or(&[][..], |person| &person.periods);
        let places = person.map_or(&[][..], |person| &person.places);
        let listed_at = periods.first().map(|period| period.start);
        let invited_at = places.first().map(|place| place.approved_at);
        let mail_stopped_by = stored.without_mail.get(&number).copied();
        // An account that was joined to this one may have had the date.
        let joined_date = || {
            let dates = places.iter().map(|place| self.joining_date(place.number));
            dates.flatten().min()
        };
        let entry = Entry {
            number,
            account: number,
            name: person.map_or("", |person| &person.name),
            email: person.map_or("", |person| &person.email),
            standing: person.map(|person| person.standing).unwrap_or_default(),
            seat,
            status: person.map_or(Status::Invited, Person::status),
            since: listed_at.or(seat.map(|seat| seat.since)).or(invited_at)?,
            left_at: person.and_then(Person::left_at),
            member_since: self.joining_date(number).or_else(joined_date),
            has_stopped_mail: mail_stopped_by.is_some(),
            mail_stopped_by,
            is_erased: person.is_some_and(|person| person.is_erased),
            is_from_older_list: person.is_some_and(|person| person.is_from_older_list),
            periods,
            gaps: &[],
            places,
        };
        Some(seat.map_or(entry, |seat| self.with_seat(group, entry, seat)))
    }

    /// An empty correction removes the date that a later list gave.
    fn joining_date(&self, number: SeatId) -> Option<&str> {
        let listed = || self.admitted.figures.get(&number)?.joined_on.as_ref();
        let day = self
            .admitted
            .stored
            .joining_dates
            .get(&number.0)
            .or_else(listed)?;
        (!day.is_empty()).then_some(day.as_str())
    }

    pub(crate) fn figures(&self) -> &BTreeMap<SeatId, ListedFigures> {
        &self.admitted.figures
    }

    fn with_seat<'a>(&'a self, group: &Group, entry: Entry<'a>, seat: &'a SeatView) -> Entry<'a> {
        // The address and the date belong to the seat's first holder.
        let is_first_holder = self.handed_over.binary_search(&seat.seat).is_err();
        let own_date = self.joining_date(seat.seat);
        let email = self.email_of_seat(group, &entry, seat.seat);
        let left_at = self.ended_at(seat.seat).or(seat.left_at);
        Entry {
            account: seat.seat,
            name: &seat.name,
            email: email.filter(|_| is_first_holder).unwrap_or_default(),
            standing: seat.standing,
            status: left_at.map_or(Status::Member, |_| Status::Former),
            left_at,
            gaps: self.gaps.get(&seat.seat).map_or(&[], Vec::as_slice),
            member_since: entry.member_since.or(own_date).filter(|_| is_first_holder),
            ..entry
        }
    }

    /// Returns the address in the invitation that created a seat.
    fn email_of_seat(&self, group: &Group, entry: &Entry<'_>, seat: SeatId) -> Option<&str> {
        let stored = &self.admitted.stored;
        let Some(claimed) = self.place_of_seat.get(&seat) else {
            return Some(&stored.row(FOUNDER_LIST, seat.0)?.email);
        };
        let place = entry.places.iter().find(|place| place.number == *claimed)?;
        Some(&stored.row(&place.list(group), place.index)?.email)
    }
}
