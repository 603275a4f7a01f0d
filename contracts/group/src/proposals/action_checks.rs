//! Stateless checks that several actions share.

use folkmoot_api::changes::ChangeError;

use crate::action::{Action, ActionError};
use crate::error::{Because, BylawsError, ContractError, LinkError, TreasuryError};
use crate::limits::MAX_CYCLE_SECONDS;
use crate::optimistic_approval::veto;
use crate::state::checks::ValidationContext;
use crate::wallet::Holder;

/// Validates a holder and normalises its wallets. A group can't hold a seat in itself.
pub(crate) fn validate_holder(
    context: ValidationContext<'_>,
    holder: &Holder,
) -> Result<Holder, ContractError> {
    let holder = holder.clone().checked(context.api)?;
    if holder.keys().contains(&context.own_address) {
        return Err(LinkError::Itself.into());
    }
    Ok(holder)
}

/// Builds the error for a cycle end that is out of range.
pub(crate) const fn cycle_end_error(now: u64, ends_at: u64) -> TreasuryError {
    TreasuryError::CycleEnd {
        now,
        latest: now.saturating_add(MAX_CYCLE_SECONDS),
        ends_at,
    }
}

/// Rejects the actions that a group can't direct at itself.
pub(crate) fn check_action_may_target_own_group(action: &Action) -> Result<(), ContractError> {
    match action {
        Action::Spend { .. } | Action::Contribute { .. } | Action::PayShare { .. } => {
            Err(TreasuryError::PaysItself.into())
        }
        Action::Call { contract, .. } => Err(ActionError::CallTarget {
            contract: contract.clone(),
            why: Because::ThisGroup,
        }
        .into()),
        Action::Join { .. } => Err(LinkError::Itself.into()),
        Action::AppointHouse { .. } | Action::BecomeHouse { .. } => Err(LinkError::OwnHouse.into()),
        _ => Ok(()),
    }
}

/// Checks that a rescission, a veto or an election is the only action in its proposal, and that no action undoes
/// another's bylaws.
pub(crate) fn check_actions_can_be_combined(actions: &[Action]) -> Result<(), ContractError> {
    if actions.len() > 1 && actions.iter().any(|action| action.kind().is_none()) {
        return Err(ActionError::RescindAlone.into());
    }
    if actions
        .iter()
        .filter(|action| action.changes_bylaws())
        .count()
        > 1
    {
        return Err(ActionError::Change(ChangeError::BylawsTwice).into());
    }
    if actions.len() > 1 && veto::contains_veto(actions) {
        return Err(ActionError::VetoAlone.into());
    }
    if actions.len() > 1
        && actions
            .iter()
            .any(|action| matches!(action, Action::Elect(_)))
    {
        return Err(BylawsError::ElectionAlone.into());
    }
    Ok(crate::roles::invited::check_appointees_are_invited(
        actions,
    )?)
}
