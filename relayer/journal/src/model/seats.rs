//! A group's seats, with their keys and pending departures.

use std::collections::BTreeMap;

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{KeysView, SeatView};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::bylaws::{FormalVote, GroupBylaws};

/// All seats, including ended ones, indexed by number and by wallet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "SeatsRow", into = "SeatsRow")]
pub struct Seats {
    all: Vec<SeatView>,
    by_key: BTreeMap<String, SeatId>,
    /// Sorted by seat.
    pub(crate) keys: Vec<KeysView>,
    pub(crate) departures: Vec<Departure>,
    pub(crate) batches: Vec<Batch>,
    /// Kept here because `State` and `About` are released with public fields only, and so can't gain one.
    pub(crate) bylaws: Option<Box<GroupBylaws>>,
    /// The partners' shares, which change together with their seats.
    pub(crate) joint_books: Option<Box<JointBooks>>,
}

/// The stored row of a group's seats. It stays a plain list, as earlier releases wrote it, while there is nothing to add.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum SeatsRow {
    Plain(Vec<SeatView>),
    Full {
        all: Vec<SeatView>,
        keys: Vec<KeysView>,
        departures: Vec<Departure>,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        batches: Vec<Batch>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bylaws: Option<Box<GroupBylaws>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        joint_books: Option<Box<JointBooks>>,
    },
}

impl From<SeatsRow> for Seats {
    fn from(row: SeatsRow) -> Self {
        match row {
            SeatsRow::Plain(all) => all.into(),
            SeatsRow::Full {
                all,
                keys,
                departures,
                batches,
                bylaws,
                joint_books,
            } => Self {
                keys,
                departures,
                batches,
                bylaws,
                joint_books,
                ..all.into()
            },
        }
    }
}

impl From<Seats> for SeatsRow {
    fn from(seats: Seats) -> Self {
        let has_no_lists =
            seats.keys.is_empty() && seats.departures.is_empty() && seats.batches.is_empty();
        match has_no_lists && seats.bylaws.is_none() && seats.joint_books.is_none() {
            true => Self::Plain(seats.all),
            false => Self::Full {
                all: seats.all,
                keys: seats.keys,
                departures: seats.departures,
                batches: seats.batches,
                bylaws: seats.bylaws,
                joint_books: seats.joint_books,
            },
        }
    }
}

impl From<Vec<SeatView>> for Seats {
    fn from(all: Vec<SeatView>) -> Self {
        let (held, ended): (Vec<_>, Vec<_>) = all.iter().partition(|seat| seat.left_at.is_none());
        let keys = |seat: &SeatView| {
            seat.holder
                .keys()
                .into_iter()
                .map(|key| (key.to_owned(), seat.seat))
                .collect::<Vec<_>>()
        };
        let mut by_key = BTreeMap::new();
        by_key.extend(ended.into_iter().chain(held).flat_map(keys));
        Self {
            all,
            by_key,
            keys: Vec::new(),
            departures: Vec::new(),
            batches: Vec::new(),
            bylaws: None,
            joint_books: None,
        }
    }
}

impl From<Seats> for Vec<SeatView> {
    fn from(seats: Seats) -> Self {
        seats.all
    }
}

impl Seats {
    /// Returns all seats, including ended ones, in order of their numbers.
    pub fn all(&self) -> &[SeatView] {
        &self.all
    }

    /// Replaces the name of each seat for which `name` returns one.
    pub(crate) fn rename(&mut self, name: impl Fn(&SeatView) -> Option<String>) {
        for seat in &mut self.all {
            if let Some(name) = name(seat) {
                seat.name = name;
            }
        }
    }

    /// Returns the seats that have not ended.
    pub fn held(&self) -> impl Iterator<Item = &SeatView> + Clone {
        self.all.iter().filter(|seat| seat.left_at.is_none())
    }

    /// Looks up a seat by its number.
    pub fn get(&self, seat: SeatId) -> Option<&SeatView> {
        self.all
            .get(self.all.binary_search_by_key(&seat, |one| one.seat).ok()?)
    }

    /// Returns a seat's recovery plan and pending changes, or `None` if it never had any.
    pub fn keys(&self, seat: SeatId) -> Option<&KeysView> {
        let place = self.keys.binary_search_by_key(&seat, |one| one.seat);
        self.keys.get(place.ok()?)
    }

    /// Returns the plans and pending changes of all seats that have had any.
    pub fn all_keys(&self) -> &[KeysView] {
        &self.keys
    }

    /// Returns the money that would leave with a member if this action of an unfinished proposal were done.
    pub fn departure(&self, action: &Action) -> Option<&Departure> {
        let seat = departing_seat(action)?;
        let mut all = self.departures.iter();
        all.find(|one| one.seat == seat && !one.coins.is_empty())
    }

    /// Returns the seat that a wallet or a contract holds, or otherwise the one that it held last.
    pub fn last_of(&self, key: &str) -> Option<&SeatView> {
        self.get(*self.by_key.get(key)?)
    }

    /// Returns the seat that a wallet or a contract currently holds.
    pub fn of(&self, key: &str) -> Option<&SeatView> {
        self.last_of(key).filter(|seat| seat.left_at.is_none())
    }
}

/// The money of a seat that an unfinished proposal would remove or hand to another person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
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
#[serde(from = "SeatSetRow", into = "SeatSetRow")]
pub struct SeatSet {
    ranges: Vec<(u32, u32)>,
    /// How an electorate votes under bylaws. Kept here because `Proposal` is released with public fields only.
    pub(crate) vote: Option<Box<FormalVote>>,
}

/// The stored form of a set. Without bylaws it is a plain list, as earlier releases wrote it.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum SeatSetRow {
    Plain(Vec<(u32, u32)>),
    Full {
        ranges: Vec<(u32, u32)>,
        vote: Box<FormalVote>,
    },
}

impl From<SeatSetRow> for SeatSet {
    fn from(row: SeatSetRow) -> Self {
        match row {
            SeatSetRow::Plain(ranges) => Self { ranges, vote: None },
            SeatSetRow::Full { ranges, vote } => Self {
                ranges,
                vote: Some(vote),
            },
        }
    }
}

impl From<SeatSet> for SeatSetRow {
    fn from(SeatSet { ranges, vote }: SeatSet) -> Self {
        match vote {
            None => Self::Plain(ranges),
            Some(vote) => Self::Full { ranges, vote },
        }
    }
}

impl SeatSet {
    /// Whether the seat is in the set.
    pub fn contains(&self, seat: SeatId) -> bool {
        self.ranges
            .iter()
            .any(|(first, last)| (first..=last).contains(&&seat.0))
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
        seats.sort_unstable();
        let runs = seats.chunk_by(|one, next| one.next() == *next);
        Self {
            ranges: runs
                .filter_map(|run| Some((run.first()?.0, run.last()?.0)))
                .collect(),
            vote: None,
        }
    }
}
