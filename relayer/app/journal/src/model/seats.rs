//! A group's seats, with their keys and pending departures.

use cosmwasm_std::Coin;
use folkmoot_api::accounts::Accounts;
use folkmoot_api::action::Action;
use folkmoot_api::founding::FoundingView;
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{KeysView, SeatView};
use folkmoot_api::silence::Silence;
use folkmoot_api::special_rules::{AppliedRule, OfficeView, SpecialRules};
use folkmoot_protocol::seats::SeatTable;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::bylaws::{FormalVote, GroupBylaws};
use super::funding::Funding;
use super::seat_keys::SeatKeys;

/// All seats, including ended ones, indexed by number and by wallet. Cloning it is cheap.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "SeatsRow", into = "SeatsRow")]
pub struct Seats {
    pub(crate) table: SeatTable,
    pub(crate) keys: SeatKeys,
    pub(crate) departures: Vec<Departure>,
    pub(crate) batches: Vec<Batch>,
    pub(crate) silent: Vec<Silence>,
    /// Kept here because `State` and `About` are released with public fields only, and so can't gain one.
    pub(crate) bylaws: Option<Box<GroupBylaws>>,
    /// The partners' shares, which change together with their seats.
    pub(crate) joint_books: Option<Box<JointBooks>>,
    pub(crate) accounts: Option<Box<Accounts>>,
    pub(crate) funding: Option<Box<Funding>>,
    pub(crate) governance: Option<Box<Governance>>,
}

/// The rules and offices that the contract stores beside the charter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Governance {
    pub special_rules: SpecialRules,
    pub offices: Vec<OfficeView>,
    pub founding: FoundingView,
}

/// The serialized form of a group's seats. It stays a plain list, as earlier releases wrote it, while there is nothing to add.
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
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        silent: Vec<Silence>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bylaws: Option<Box<GroupBylaws>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        joint_books: Option<Box<JointBooks>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        accounts: Option<Box<Accounts>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        funding: Option<Box<Funding>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        governance: Option<Box<Governance>>,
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
                silent,
                bylaws,
                joint_books,
                accounts,
                funding,
                governance,
            } => Self {
                keys: keys.into_iter().collect(),
                departures,
                batches,
                silent,
                bylaws,
                joint_books,
                accounts,
                funding,
                governance,
                ..all.into()
            },
        }
    }
}

impl From<Seats> for SeatsRow {
    fn from(seats: Seats) -> Self {
        let all = seats.iter().cloned().collect();
        let keys: Vec<_> = seats.keys.map().iter().cloned().collect();
        let has_no_lists = keys.is_empty()
            && seats.departures.is_empty()
            && seats.batches.is_empty()
            && seats.silent.is_empty();
        let has_no_books = seats.joint_books.is_none() && seats.funding.is_none();
        if has_no_lists && has_no_books && seats.bylaws.is_none() && seats.governance.is_none() {
            Self::Plain(all)
        } else {
            Self::Full {
                all,
                keys,
                departures: seats.departures,
                batches: seats.batches,
                silent: seats.silent,
                bylaws: seats.bylaws,
                joint_books: seats.joint_books,
                accounts: seats.accounts,
                funding: seats.funding,
                governance: seats.governance,
            }
        }
    }
}

impl From<Vec<SeatView>> for Seats {
    fn from(all: Vec<SeatView>) -> Self {
        Self {
            table: all.into_iter().collect(),
            keys: SeatKeys::default(),
            departures: Vec::new(),
            batches: Vec::new(),
            silent: Vec::new(),
            bylaws: None,
            joint_books: None,
            accounts: None,
            funding: None,
            governance: None,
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
            bylaws: self.bylaws.clone(),
            joint_books: self.joint_books.clone(),
            accounts: self.accounts.clone(),
            funding: self.funding.clone(),
            governance: self.governance.clone(),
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
#[serde(from = "SeatSetRow", into = "SeatSetRow")]
pub struct SeatSet {
    /// The first and last seat of each range, in ascending order.
    pub(crate) ranges: Vec<(u32, u32)>,
    /// How an electorate votes under bylaws. Kept here because `Proposal` is released with public fields only.
    pub(crate) vote: Option<Box<FormalVote>>,
    /// The special rules under which it votes.
    pub(crate) rule: Option<Box<AppliedRule>>,
}

/// The stored form of a set. Without bylaws or special rules it is a plain list, as earlier releases wrote it.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum SeatSetRow {
    Plain(Vec<(u32, u32)>),
    Full {
        ranges: Vec<(u32, u32)>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        vote: Option<Box<FormalVote>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        rule: Option<Box<AppliedRule>>,
    },
}

impl From<SeatSetRow> for SeatSet {
    fn from(row: SeatSetRow) -> Self {
        match row {
            SeatSetRow::Plain(ranges) => Self {
                ranges,
                vote: None,
                rule: None,
            },
            SeatSetRow::Full { ranges, vote, rule } => Self { ranges, vote, rule },
        }
    }
}

impl From<SeatSet> for SeatSetRow {
    fn from(SeatSet { ranges, vote, rule }: SeatSet) -> Self {
        if vote.is_none() && rule.is_none() {
            Self::Plain(ranges)
        } else {
            Self::Full { ranges, vote, rule }
        }
    }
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
            vote: None,
            rule: None,
        }
    }
}
