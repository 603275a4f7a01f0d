//! Reads a group's special rules, offices and founding officers.

use std::sync::Arc;

use folkmoot_api::msg::ProposalView;
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;

use super::seats::or_empty;
use super::stale::Stale;
use crate::model::seats::{Governance, Seats};
use crate::model::state::{Proposal, State};

/// Brings the governance in `seats` up to date. It changes only together with the rules and roles, so a ballot causes no query.
pub(super) async fn refresh(
    contract: GroupReader<'_>,
    seats: &mut Arc<Seats>,
    before: Option<&State>,
    stale: &Stale,
) -> Result<(), ChainError> {
    let governance = match before {
        Some(state) if !stale.about => state.seats.governance.clone(),
        _ => read(contract).await?,
    };
    if seats.governance != governance {
        Arc::make_mut(seats).governance = governance;
    }
    Ok(())
}

async fn read(contract: GroupReader<'_>) -> Result<Option<Box<Governance>>, ChainError> {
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
    Ok((governance != Governance::default()).then(|| Box::new(governance)))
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
        return Ok(known.electorate.rule.clone());
    }
    let Some(mut applied) = or_empty(contract.applied_rule(view.proposal).await)? else {
        return Ok(None);
    };
    // A finished proposal is never read again, so it must not depend on later changes to the office.
    applied.is_outdated &= !view.status.is_final();
    Ok(Some(Box::new(applied)))
}
