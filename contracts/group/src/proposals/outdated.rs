//! Stops a decision whose subject has changed since it was proposed. Anybody can execute a passed proposal, weeks after
//! the vote.

use cosmwasm_std::{Env, Storage};

use crate::action::Action;
use crate::error::{ContractError, RecoveryError};
use crate::msg::ProposalId;
use crate::seats::keys::{SeatKeys, last_recovered};

/// Covers the actions that name no version or revision of their own.
pub(super) fn check(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    for action in actions {
        let (cutoff, error): (_, ContractError) = match *action {
            // A settlement with a wallet must be younger than the contest, which is stricter.
            Action::SettleRecovery { seat, wallet: None } => {
                let keys = SeatKeys::load(storage, env.block.time.seconds(), seat)?;
                (keys.dispute.since, RecoveryError::Newer { seat }.into())
            }
            Action::RecoverSeat { seat, .. } => (
                last_recovered(storage, seat)?,
                RecoveryError::Newer { seat }.into(),
            ),
            _ => continue,
        };
        if cutoff.outdates(storage, id)? {
            return Err(error);
        }
    }
    Ok(())
}
