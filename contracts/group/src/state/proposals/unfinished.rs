//! Finds the proposals that may still be executed, before money that they need is given away.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::{Ended, Outcome};

use crate::error::ContractError;
use crate::msg::ProposalId;
use crate::state::charter::charter_store::{charter_version, load_replaced_version};
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{assess_with_terms, terms_under_charter};

/// Returns the unfinished proposals with actions among the latest 100, newest first, each with its outcome so far.
pub(crate) fn unfinished_proposals(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Vec<(ProposalId, Outcome)>, ContractError> {
    unfinished_among(
        storage,
        env,
        proposal_store::list(storage, None, Some(u32::MAX), true),
    )
}

/// Like [`unfinished_proposals`], for any proposals. Consecutive ones share one copy of their charter, because the wasm
/// never frees memory.
pub(crate) fn unfinished_among(
    storage: &dyn Storage,
    env: &Env,
    proposals: Vec<(ProposalId, Box<Proposal>)>,
) -> Result<Vec<(ProposalId, Outcome)>, ContractError> {
    if proposals.is_empty() {
        return Ok(Vec::new());
    }
    let in_force = charter_version(storage, None)?;
    let sunset = in_force.charter.spec().sunset;
    let mut earlier = in_force.clone();
    let mut unfinished = Vec::new();
    for (id, proposal) in proposals {
        if !proposal.has_actions() || proposal.progress.ended.is_some() {
            continue;
        }
        let is_current = proposal.charter == in_force.number;
        if !is_current && proposal.charter != earlier.number {
            earlier = load_replaced_version(storage, proposal.charter)?;
        }
        let version = if is_current { &in_force } else { &earlier };
        let terms = terms_under_charter(&version.charter, Vec::new(), sunset, &proposal)?;
        let assessment = assess_with_terms(terms, env, &proposal)?;
        if !assessment.status.is_final() {
            unfinished.push((id, assessment.outcome));
        }
    }
    Ok(unfinished)
}

/// Whether a proposal has been executed, or is being executed now.
pub(crate) fn is_executed(storage: &dyn Storage, id: ProposalId) -> Result<bool, ContractError> {
    Ok(proposal_store::load(storage, id)?.progress.ended == Some(Ended::Executed))
}
