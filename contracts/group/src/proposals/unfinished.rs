//! Finds the proposals that may still be executed, before money that they need is given away.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::Outcome;

use crate::charter::charters::{charter_version, replaced};
use crate::error::ContractError;
use crate::msg::ProposalId;
use crate::proposals::book;
use crate::proposals::decision::{judge, terms_under};

/// Returns the unfinished proposals with actions among the latest 100, newest first, each with its outcome so far.
/// Consecutive proposals share one copy of their charter, because the wasm never frees memory.
pub(crate) fn unfinished(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Vec<(ProposalId, Outcome)>, ContractError> {
    let in_force = charter_version(storage, None)?;
    let sunset = in_force.charter.spec().sunset;
    let mut earlier = in_force.clone();
    let mut found = Vec::new();
    for (id, proposal) in book::list(storage, None, Some(u32::MAX), true)? {
        if !proposal.acts() || proposal.progress.ended.is_some() {
            continue;
        }
        let is_current = proposal.charter == in_force.number;
        if !is_current && proposal.charter != earlier.number {
            earlier = replaced(storage, proposal.charter)?;
        }
        let version = if is_current { &in_force } else { &earlier };
        let terms = terms_under(&version.charter, Vec::new(), sunset, &proposal)?;
        let now = judge(terms, env, &proposal)?;
        if !now.status.is_final() {
            found.push((id, now.outcome));
        }
    }
    Ok(found)
}
