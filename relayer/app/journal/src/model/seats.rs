//! A group's seats, with their keys and pending departures.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::{KeysView, SeatView};
use folkmoot_api::silence::Silence;
use folkmoot_protocol::seats::SeatTable;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::seat_keys::SeatKeys;

/// All seats, including ended ones, indexed by number and by wallet. Cloning it is cheap.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Seats {
    pub(crate) table: SeatTable,
    pub(crate) keys: SeatKeys,
    pub(crate) departures: Vec<Departure>,
    pub(crate) batches: Vec<Batch>,
    pub(crate) silent: Vec<Silence>,
}

impl From<Vec<SeatView>> for Seats {
    fn from(all: Vec<SeatView>) -> Self {
        Self {
            table: all.into_iter().collect(),
            keys: SeatKeys::default(),
            departures: Vec::new(),
            batches: Vec::new(),
            silent: Vec::new(),
        }
    }
}

impl From<Seats> for Vec<SeatView> {
    fn from(seats: Seats) -> Self {
        seats.iter().cloned().collect()
    }
}

impl Seats {
    /// Returns all seats, including ended ones, in order of their numbers. In a large group, the first call after a
    /// change copies them all.
    pub fn all(&self) -> &[SeatView] {
        self.table.map().as_slice()
    }

    /// Iterates over the same seats as [`Seats::all`], without copying them.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        self.table.map().iter()
    }

    /// Iterates over this seat and all later ones, including ended ones.
    pub fn starting_at(&self, first: SeatId) -> impl Iterator<Item = &SeatView> + Clone {
        self.table.map().starting_at(first)
    }

    /// Returns the seats that have not ended.
    pub fn held(&self) -> impl Iterator<Item = &SeatView> + Clone {
        self.iter().filter(|seat| seat.left_at.is_none())
    }

    /// Counts the seats that have not ended, without going through them.
    pub fn held_count(&self) -> usize {
        self.table.held_count()
    }

    /// Returns the seats that ended at this Unix time or later, earliest first, from an index.
    pub fn ended_since(&self, at: u64) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        self.table.ended_since(at)
    }

    /// Returns the seats that a group holds, has held or has been offered, from an index.
    pub fn of_groups(&self) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        self.table.of_groups()
    }

    /// Returns the seats of [`Seats::of_groups`] that have not ended.
    pub fn held_by_groups(&self) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        self.of_groups().filter(|seat| seat.left_at.is_none())
    }

    /// Returns every seat that has a wallet or contract, or had it when it ended, in order of their numbers.
    pub fn with_key(&self, key: &str) -> Vec<&SeatView> {
        let mut seats = self.table.with_key(key);
        seats.retain(|seat| seat.holder.keys().contains(&key));
        seats
    }

    /// Looks up a seat by its number.
    pub fn get(&self, seat: SeatId) -> Option<&SeatView> {
        self.table.map().get(seat)
    }

    /// Returns a seat's recovery plan and pending changes, or `None` if it never had any.
    pub fn keys(&self, seat: SeatId) -> Option<&KeysView> {
        self.keys.map().get(seat)
    }

    /// Returns the plans and pending changes of all seats that have had any. In a large group, the first call after a
    /// change copies them all.
    pub fn all_keys(&self) -> &[KeysView] {
        self.keys.map().as_slice()
    }

    /// Iterates over the same keys as [`Seats::all_keys`], without copying them.
    pub fn iter_keys(&self) -> impl Iterator<Item = &KeysView> {
        self.keys.map().iter()
    }

    /// Returns the keys of the seats that have a recovery, or approvals for one, from an index.
    pub fn recovering(&self) -> impl Iterator<Item = &KeysView> {
        self.keys.recovering()
    }

    /// Returns the member groups that are ignoring joint votes.
    pub fn silent_groups(&self) -> &[Silence] {
        &self.silent
    }

    /// Returns a copy without the seats and their keys.
    pub(crate) fn without_members(&self) -> Self {
        Self {
            table: SeatTable::default(),
            keys: SeatKeys::default(),
            departures: self.departures.clone(),
            batches: self.batches.clone(),
            silent: self.silent.clone(),
        }
    }

    /// Returns the money that would leave with a member if this action of an unfinished proposal were done.
    pub fn departure(&self, action: &Action) -> Option<&Departure> {
        let seat = departing_seat(action)?;
        let mut all = self.departures.iter();
        all.find(|one| one.seat == seat && !one.coins.is_empty())
    }

    /// Returns the seat that a wallet or a contract holds, or otherwise the one that it held last.
    pub fn last_of(&self, key: &str) -> Option<&SeatView> {
        let seats = self.with_key(key).into_iter();
        seats.max_by_key(|seat| (seat.left_at.is_none(), seat.seat))
    }

    /// Returns the seat that a wallet or a contract currently holds.
    pub fn of(&self, key: &str) -> Option<&SeatView> {
        self.last_of(key).filter(|seat| seat.left_at.is_none())
    }
}

/// The money of a seat that an unfinished proposal would remove or hand to another person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Departure {
    /// The seat that the proposal names.
    pub seat: SeatId,
    /// Free stakes, shares of cycles and claims, summed by denomination.
    pub coins: Vec<Coin>,
    /// Where they would be paid. Without an address they would be locked.
    pub address: Option<String>,
}

/// Returns the seat whose current holder an action removes or replaces.
pub(crate) const fn departing_seat(action: &Action) -> Option<SeatId> {
    match action {
        Action::RemoveSeat { seat }
        | Action::ChangeSeat {
            seat,
            holder: Some(_),
            ..
        } => Some(*seat),
        _ => None,
    }
}

/// A set of seats, stored as ranges of numbers. An electorate of thousands is usually a single range.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SeatSet {
    /// The first and last seat of each range, in ascending order.
    pub(crate) ranges: Vec<(u32, u32)>,
}

impl SeatSet {
    /// Whether the seat is in the set.
    pub fn contains(&self, seat: SeatId) -> bool {
        let place = self.ranges.partition_point(|(_, last)| *last < seat.0);
        let range = self.ranges.get(place);
        range.is_some_and(|(first, _)| *first <= seat.0)
    }

    /// Counts the seats that aren't in a sorted list, a range at a time.
    pub fn count_except(&self, sorted: &[SeatId]) -> usize {
        let counts = self.ranges.iter().map(|(first, last)| {
            let start = sorted.partition_point(|seat| seat.0 < *first);
            let end = sorted.partition_point(|seat| seat.0 <= *last);
            (last - first) as usize + 1 - (end - start)
        });
        counts.sum()
    }

    /// Iterates over the seats in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = SeatId> {
        self.ranges
            .iter()
            .flat_map(|(first, last)| *first..=*last)
            .map(SeatId)
    }
}

impl From<Vec<SeatId>> for SeatSet {
    fn from(mut seats: Vec<SeatId>) -> Self {
        // The list usually consists of a few sorted runs, which a stable sort merges quickly.
        seats.sort();
        let runs = seats.chunk_by(|one, next| one.next() == *next);
        Self {
            ranges: runs
                .filter_map(|run| Some((run.first()?.0, run.last()?.0)))
                .collect(),
        }
    }
}
