//! Tells whether a proposal was written before an event, so that an old decision can't act on a newer state.

use cosmwasm_std::{Env, Storage};
use folkmoot_wire::{Decode, Encode};

use crate::error::ContractError;
use crate::msg::ProposalId;
use crate::state::proposals::proposal_store;

/// The position of an event among the group's proposals, which is exact even within a block. The default is earlier
/// than every proposal.
#[derive(Encode, Decode, Clone, Copy, Debug, Default)]
pub(crate) struct Cutoff {
    last_proposal: ProposalId,
    /// In Unix seconds.
    pub at: u64,
}

impl Cutoff {
    pub(crate) fn now(storage: &dyn Storage, env: &Env) -> Self {
        Self {
            last_proposal: proposal_store::last_id(storage),
            at: env.block.time.seconds(),
        }
    }

    /// Whether the proposal's current version is older than the event.
    pub(crate) fn is_after_proposal_opened(
        self,
        storage: &dyn Storage,
        id: ProposalId,
    ) -> Result<bool, ContractError> {
        Ok(id <= self.last_proposal
            && proposal_store::load_without_tally(storage, id)?.opened_at <= self.at)
    }
}
