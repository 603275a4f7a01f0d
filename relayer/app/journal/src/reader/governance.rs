//! Reads a group's special rules, offices and founding officers.

use std::sync::Arc;

use folkmoot_api::msg::ProposalView;
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;

use super::seats::or_empty;
use super::stale::Stale;
use crate::model::state::{Governance, Proposal, State};

/// Returns the current governance. It changes only together with the rules and roles, so a ballot causes no query.
pub(super) async fn current(
    contract: GroupReader<'_>,
    before: Option<&State>,
    stale: &Stale,
) -> Result<Option<Arc<Governance>>, ChainError> {
    match before {
        Some(state) if !stale.about => Ok(state.governance.clone()),
        _ => Ok(read(contract).await?.map(Arc::new)),
    }
}

async fn read(contract: GroupReader<'_>) -> Result<Option<Governance>, ChainError> {
    let special_rules = or_empty(contract.special_rules().await)?;
    let offices = if special_rules.rules.iter().any(|rule| rule.office.is_some()) {
        contract.offices().await?
    } else {
        Vec::new()
    };
    let founding = or_empty(contract.founding().await)?;
    let governance = Governance {
        special_rules,
        offices,
        founding,
    };
    Ok((governance != Governance::default()).then_some(governance))
}

/// Returns how special rules apply to a proposal. That doesn't change while members vote.
pub(super) async fn applied_rule(
    contract: GroupReader<'_>,
    view: &ProposalView,
    known: Option<&Proposal>,
) -> Result<Option<Box<AppliedRule>>, ChainError> {
    if let Some(known) = known
        && known.view.version == view.version
        && !known.awaits_first_ballot()
        && !view.electorate_kind.is_office()
    {
        return Ok(known.rule.clone());
    }
    let Some(mut applied) = or_empty(contract.applied_rule(view.proposal).await)? else {
        return Ok(None);
    };
    // A finished proposal is never read again, so it must not depend on later changes to the office.
    applied.is_outdated &= !view.status.is_final();
    Ok(Some(Box::new(applied)))
}
