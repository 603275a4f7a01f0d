//! Who sits in the followed groups, as they were read last: so that a stranger costs no question to the node.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_group::msg::{GroupView, SeatView};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{ProposalId, SeatId};
use serde::{Deserialize, Serialize};

/// A group's name, seats and newest proposal.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Roll {
    /// Its name.
    pub name: String,
    /// The newest proposal that was read.
    pub newest: ProposalId,
    seats: Vec<SeatView>,
    /// Places among the seats, by wallet or contract.
    #[serde(skip)]
    places: BTreeMap<String, usize>,
}

impl Roll {
    /// The roll of a group with these seats; those that left are none of it.
    pub fn of(view: &GroupView, mut seats: Vec<SeatView>) -> Self {
        seats.retain(|seat| seat.left_at.is_none());
        let roll = Self {
            name: view.name.clone(),
            newest: ProposalId(view.proposals),
            seats,
            places: BTreeMap::new(),
        };
        roll.sorted()
    }

    /// The same, in which seats are found by their wallets, also where it was read without that.
    pub(super) fn sorted(mut self) -> Self {
        self.places.clear();
        for (place, seat) in self.seats.iter().enumerate() {
            match &seat.holder {
                Holder::Keys { wallets, .. } => {
                    let keys = wallets.iter().map(|wallet| wallet.key());
                    let keys = keys.map(|key| (key.to_ascii_lowercase(), place));
                    self.places.extend(keys);
                }
                Holder::Group { address, .. } | Holder::Contract { address } => {
                    self.places.insert(address.clone(), place);
                }
            }
        }
        self
    }

    /// A seat by its number.
    pub fn seat(&self, seat: SeatId) -> Option<&SeatView> {
        self.seats.iter().find(|found| found.seat == seat)
    }

    /// The numbers of all seats.
    pub(crate) fn seat_ids(&self) -> impl Iterator<Item = SeatId> {
        self.seats.iter().map(|seat| seat.seat)
    }

    /// The seat that a wallet or contract holds.
    pub fn seat_of(&self, holder: &str) -> Option<&SeatView> {
        let place = self.places.get(&holder.to_ascii_lowercase())?;
        self.seats.get(*place)
    }
}

/// The rolls of all groups that were read. Cloning it shares them.
#[derive(Debug, Clone, Default)]
pub struct Rolls(Arc<RwLock<BTreeMap<String, Arc<Roll>>>>);

impl Rolls {
    /// A group's roll, once it was read.
    pub fn of(&self, group: &str) -> Option<Arc<Roll>> {
        let rolls = self.0.read().unwrap_or_else(PoisonError::into_inner);
        rolls.get(group).cloned()
    }

    /// Takes what was read of a group.
    pub(super) fn learn(&self, group: &str, roll: Roll) {
        let mut rolls = self.0.write().unwrap_or_else(PoisonError::into_inner);
        rolls.insert(group.to_owned(), Arc::new(roll));
    }

    /// Notes a proposal that was read.
    pub(super) fn saw(&self, group: &str, proposal: ProposalId) {
        let mut rolls = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if let Some(roll) = rolls.get_mut(group)
            && roll.newest < proposal
        {
            Arc::make_mut(roll).newest = proposal;
        }
    }
}
