//! The last known members of each followed group, so that rejecting a non-member needs no query.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_api::msg::{GroupView, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{ProposalId, SeatId};
use serde::{Deserialize, Serialize};

/// A group's name, seats and newest proposal.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Roster {
    /// The group's name.
    pub name: String,
    /// The highest proposal number seen.
    pub newest: ProposalId,
    seats: Vec<SeatView>,
    /// Indexes into `seats`, by wallet or contract address.
    #[serde(skip)]
    index: BTreeMap<String, usize>,
}

impl Roster {
    /// Builds a group's roster, omitting seats that have left.
    pub fn of(view: &GroupView, mut seats: Vec<SeatView>) -> Self {
        seats.retain(|seat| seat.left_at.is_none());
        let roster = Self {
            name: view.name.clone(),
            newest: ProposalId(view.proposals),
            seats,
            index: BTreeMap::new(),
        };
        roster.indexed()
    }

    /// Rebuilds the index by wallet, which isn't serialized.
    pub(crate) fn indexed(mut self) -> Self {
        self.index.clear();
        for (position, seat) in self.seats.iter().enumerate() {
            match &seat.holder {
                Holder::Keys { wallets, .. } => {
                    let keys = wallets.iter().map(|wallet| wallet.key());
                    let keys = keys.map(|key| (key.to_ascii_lowercase(), position));
                    self.index.extend(keys);
                }
                Holder::Group { address, .. } | Holder::Contract { address } => {
                    self.index.insert(address.clone(), position);
                }
            }
        }
        self
    }

    /// Finds a seat by its number.
    pub fn seat(&self, seat: SeatId) -> Option<&SeatView> {
        self.seats.iter().find(|found| found.seat == seat)
    }

    /// Returns the numbers of all seats.
    pub fn seat_ids(&self) -> impl Iterator<Item = SeatId> {
        self.seats.iter().map(|seat| seat.seat)
    }

    /// Finds the seat that a wallet or contract holds, ignoring case.
    pub fn seat_of(&self, holder: &str) -> Option<&SeatView> {
        let position = self.index.get(&holder.to_ascii_lowercase())?;
        self.seats.get(*position)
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
