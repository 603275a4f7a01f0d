//! Tracks the proposals that this group opened in a parent group by a decision. A representative may withdraw what a
//! representative proposed, but never what the group decided to propose.
//!
//! The group isn't notified when such a proposal ends, so its record stays until a decision withdraws the proposal.
//! There is one record per decision, which is small compared with the decision's own records.

use cosmwasm_std::{DepsMut, Storage};
use cw_storage_plus::Map;

use crate::error::{ContractError, LinkError};
use crate::msg::ProposalId;
use crate::state::abort::OrAbort;
use crate::state::querier;
use crate::state::response::Response;

const DECIDED: Map<(&str, u64), ()> = Map::new("E");

/// Reply: records the proposal that a parent group has just opened for this group. It must be the parent's newest
/// proposal, because a reply runs before any other call.
pub(crate) fn on_opened_in_parent(deps: DepsMut, group: &str) -> Result<Response, ContractError> {
    let proposal = querier::proposal_count(&deps.querier, group)?;
    DECIDED
        .save(deps.storage, (group, proposal.0), &())
        .or_abort();
    Ok(Response::new())
}

/// Removes the record of a proposal that a decision withdraws.
pub(crate) fn remove(storage: &mut dyn Storage, group: &str, proposal: ProposalId) {
    DECIDED.remove(storage, (group, proposal.0));
}

/// Checks that the parent group's proposal was not opened by a decision of this group.
pub(crate) fn check_not_by_decision(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
) -> Result<(), LinkError> {
    if DECIDED.has(storage, (group, proposal.0)) {
        return Err(LinkError::Decided {
            group: group.into(),
            proposal,
        });
    }
    Ok(())
}
