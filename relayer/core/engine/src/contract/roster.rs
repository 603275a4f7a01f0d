//! The last known members of each followed group, so that rejecting a non-member needs no query.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_api::msg::{GroupView, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_protocol::seats::SeatTable;
use folkmoot_rules::{ProposalId, SeatId};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A group's name, seats and newest proposal.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Roster {
    /// The group's name.
    pub name: String,
    /// The highest proposal number seen.
    pub newest: ProposalId,
    /// Shared with the group cache, which also needs the seats that have left. The roster's methods skip those.
    #[serde(serialize_with = "write_seats", deserialize_with = "read_seats")]
    seats: SeatTable,
}

fn is_held(seat: &&SeatView) -> bool {
    seat.left_at.is_none()
}

fn write_seats<S: Serializer>(seats: &SeatTable, serializer: S) -> Result<S::Ok, S::Error> {
    seats
        .map()
        .iter()
        .filter(is_held)
        .collect::<Vec<_>>()
        .serialize(serializer)
}

fn read_seats<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SeatTable, D::Error> {
    Vec::<SeatView>::deserialize(deserializer).map(SeatTable::from_iter)
}

impl Roster {
    /// Builds a group's roster, omitting seats that have left.
    pub fn of(view: &GroupView, seats: Vec<SeatView>) -> Self {
        let seats = SeatTable::from_iter(seats);
        Self::new(view.name.clone(), ProposalId(view.proposals), seats)
    }

    pub(crate) fn new(name: String, newest: ProposalId, seats: SeatTable) -> Self {
        Self {
            name,
            newest,
            seats,
        }
    }

    /// Finds a seat by its number.
    pub fn seat(&self, seat: SeatId) -> Option<&SeatView> {
        self.seats.map().get(seat).filter(is_held)
    }

    /// Returns the numbers of the seats from this one on.
    pub(crate) fn seat_ids_from(&self, first: SeatId) -> impl Iterator<Item = SeatId> {
        let seats = self.seats.map().starting_at(first);
        seats.filter(is_held).map(|seat| seat.seat)
    }

    /// Returns the seats and addresses of the member groups.
    pub(crate) fn partners(&self) -> impl Iterator<Item = (SeatId, &str)> {
        let held = self.seats.of_groups().filter(is_held);
        held.filter_map(|seat| match &seat.holder {
            Holder::Group { address, .. } => Some((seat.seat, address.as_str())),
            Holder::Keys { .. } | Holder::Contract { .. } => None,
        })
    }

    /// Finds the seat that a wallet or contract holds, ignoring case.
    pub fn seat_of(&self, holder: &str) -> Option<&SeatView> {
        self.seats.with_key(holder).into_iter().rfind(is_held)
    }
}

/// The rosters of all groups that have been read. Clones share them.
#[derive(Debug, Clone, Default)]
pub struct Rosters(Arc<RwLock<BTreeMap<String, Arc<Roster>>>>);

impl Rosters {
    /// Returns a group's roster, or `None` if the group hasn't been read yet.
    pub fn of(&self, group: &str) -> Option<Arc<Roster>> {
        let rosters = self.0.read().unwrap_or_else(PoisonError::into_inner);
        rosters.get(group).cloned()
    }

    pub(crate) fn insert(&self, group: &str, roster: Roster) {
        let mut rosters = self.0.write().unwrap_or_else(PoisonError::into_inner);
        rosters.insert(group.to_owned(), Arc::new(roster));
    }

    /// Raises the group's highest proposal number.
    pub(crate) fn note_proposal(&self, group: &str, proposal: ProposalId) {
        let mut rosters = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if let Some(roster) = rosters.get_mut(group)
            && roster.newest < proposal
        {
            Arc::make_mut(roster).newest = proposal;
        }
    }
}
