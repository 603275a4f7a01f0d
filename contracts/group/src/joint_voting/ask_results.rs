//! Storage for which group seats were asked to vote, and with what result.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::msg::{ProposalId, SeatId};
use crate::state::table::Table;

const ASKS: Table<u64, AskResults> = Table::new("k");

/// The result of asking a group seat to vote.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub enum AskResult {
    /// The group opened a mirror.
    Asked {
        /// When the group was asked, in Unix seconds.
        at: u64,
    },
    /// The group refused or failed to answer.
    Failed {
        /// The error that the call returned, shortened.
        reason: String,
    },
}

/// The latest result for each group seat that was asked in a round, and the number of that round.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, Default)]
pub struct AskResults(Vec<(SeatId, AskResult)>, u32);

impl AskResults {
    /// Loads the asks of a round. Asks stored for an earlier round are ignored.
    pub(crate) fn load(storage: &dyn Storage, id: ProposalId, round_number: u32) -> Self {
        let stored = ASKS
            .may_load(storage, id.0)
            .filter(|asks| asks.1 == round_number);
        stored.unwrap_or_else(|| Self(Vec::new(), round_number))
    }

    pub(crate) fn save(&self, storage: &mut dyn Storage, id: ProposalId) {
        ASKS.save(storage, id.0, self);
    }

    pub(crate) fn result_for(&self, seat: SeatId) -> Option<&AskResult> {
        let entry = self.0.iter().find(|(asked, _)| *asked == seat);
        entry.map(|(_, ask)| ask)
    }

    /// Whether the group seat has opened a mirror.
    pub(crate) fn was_asked(&self, seat: SeatId) -> bool {
        matches!(self.result_for(seat), Some(AskResult::Asked { .. }))
    }

    pub(crate) fn set_result(&mut self, seat: SeatId, ask: AskResult) {
        self.0.retain(|(asked, _)| *asked != seat);
        self.0.push((seat, ask));
    }
}
