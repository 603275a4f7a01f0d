//! While a seat is being recovered, nobody can move its money or change its keys. The seat can still vote and propose.

use cosmwasm_std::{Env, Storage};

use crate::cells::ended::has_ended;
use crate::error::{ContractError, RecoveryError};
use crate::msg::{ExecuteMsg, Initiator, SeatId};
use crate::seats::keys::SeatKeys;

/// Whether this message is forbidden for a frozen seat.
pub(crate) const fn blocks(msg: &ExecuteMsg) -> bool {
    // Cancelling a pledge only protects the stake.
    if let ExecuteMsg::Pledge { amount } = msg {
        return !amount.amount.is_zero();
    }
    matches!(
        msg,
        ExecuteMsg::TakeStake { .. }
            | ExecuteMsg::SpendAllowance { .. }
            | ExecuteMsg::NamePayOut { .. }
            | ExecuteMsg::Leave {}
            | ExecuteMsg::AddWallet { .. }
            | ExecuteMsg::DropWallet { .. }
            | ExecuteMsg::SetRecoveryPlan { .. }
            | ExecuteMsg::Resign { .. }
            | ExecuteMsg::Invite(_)
            | ExecuteMsg::IssueInvitations { .. }
            | ExecuteMsg::RecordEntry(_)
            | ExecuteMsg::ConfirmEntry(_)
            | ExecuteMsg::RecordStake { .. }
            | ExecuteMsg::ConfirmStake(_)
            | ExecuteMsg::DiscardStake { .. }
            | ExecuteMsg::JointEntry { .. }
            | ExecuteMsg::Delegate { to: Some(_), .. }
    )
}

/// Fails if the seat is frozen. A contest stops freezing it once the group has ended, because no decision can follow.
pub(crate) fn check(storage: &dyn Storage, env: &Env, seat: SeatId) -> Result<(), ContractError> {
    match SeatKeys::load(storage, env.block.time.seconds(), seat)?.recovery {
        None => Ok(()),
        Some(recovery) if recovery.initiator == Initiator::AllOthers => Ok(()),
        Some(recovery) if recovery.is_contested() && has_ended(storage, env)? => Ok(()),
        Some(_) => Err(RecoveryError::Frozen { seat }.into()),
    }
}
