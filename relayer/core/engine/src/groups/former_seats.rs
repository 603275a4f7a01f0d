//! Remembers which former members had no vote on a proposal, so that each is queried once and not after every ballot.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_api::msg::SeatView;
use folkmoot_rules::{ProposalId, SeatId};

type NonVoters = BTreeMap<ProposalId, BTreeSet<SeatId>>;

/// The ended seats of one group that are outside its open proposals' electorates. Clones share them.
#[derive(Debug, Clone, Default)]
pub(super) struct FormerSeats(Arc<Mutex<NonVoters>>);

impl FormerSeats {
    fn non_voters(&self) -> MutexGuard<'_, NonVoters> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn add_non_voter(&self, proposal: ProposalId, seat: SeatId) {
        self.non_voters().entry(proposal).or_default().insert(seat);
    }

    pub(super) fn retain_possible_voters(&self, proposal: ProposalId, seats: &mut Vec<&SeatView>) {
        if let Some(non_voters) = self.non_voters().get(&proposal) {
            seats.retain(|seat| !non_voters.contains(&seat.seat));
        }
    }

    pub(super) fn forget(&self, proposal: ProposalId) {
        self.non_voters().remove(&proposal);
    }
}
