//! Resolves references to seats that the same proposal admits. A proposal names them by the ids that were next when it
//! opened. Other admissions may take those ids before it executes, so they are mapped, in order, to the seats that it
//! admits.

use cosmwasm_std::Storage;

use crate::action::Action;
use crate::error::ContractError;
use crate::msg::{ProposalId, SeatId};
use crate::state::proposals::proposal_store;
use crate::state::seats::registry;

/// Returns the next seat id if the proposal admits a seat and has other actions.
pub(crate) fn first_expected_seat_id(storage: &dyn Storage, actions: &[Action]) -> Option<SeatId> {
    if admits_and_has_other_actions(actions) {
        Some(registry::totals(storage).next_seat())
    } else {
        None
    }
}

fn admits_and_has_other_actions(actions: &[Action]) -> bool {
    let admits = |action: &Action| matches!(action, Action::AdmitSeat { .. });
    actions.len() > 1 && actions.iter().any(admits)
}

/// The seats that an execution has admitted so far.
pub(crate) struct Newcomers {
    /// The id that the first new seat was expected to get. `None` if no other action could refer to it.
    numbered_from: Option<SeatId>,
    admitted: Vec<SeatId>,
}

impl Newcomers {
    /// Starts tracking an execution, before any seat is admitted.
    pub(crate) fn for_execution(
        storage: &dyn Storage,
        id: ProposalId,
        actions: &[Action],
    ) -> Result<Self, ContractError> {
        Ok(Self {
            numbered_from: if admits_and_has_other_actions(actions) {
                proposal_store::load(storage, id)?.newcomers_from
            } else {
                None
            },
            admitted: Vec::new(),
        })
    }

    /// Prepares the next action. An admission records its seat's id, and any other action has an expected id replaced
    /// by the actual one.
    pub(crate) fn resolve_seat_ids(&mut self, storage: &dyn Storage, action: &mut Action) {
        let Some(first) = self.numbered_from else {
            return;
        };
        if let Action::AdmitSeat { .. } = action {
            self.admitted.push(registry::totals(storage).next_seat());
            return;
        }
        if let Some(seat) = action.seat_mut()
            && let Some(Ok(index)) = seat.0.checked_sub(first.0).map(usize::try_from)
            && let Some(admitted) = self.admitted.get(index)
        {
            *seat = *admitted;
        }
    }
}
