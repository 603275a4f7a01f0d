//! While a seat is being recovered, nobody can move its money or change its keys. The seat can still propose, and vote
//! as a member.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::Choice;

use crate::error::{ContractError, RecoveryError};
use crate::msg::{ExecuteMsg, Initiator, SeatId};
use crate::state::lifecycle::ended::has_ended;
use crate::state::permission::Permission;
use crate::state::proposals::proposal::Proposal;
use crate::state::seats::keys::KeyChanges;

/// Whether this message is forbidden for a frozen seat. Every message is, unless it is listed here.
pub(crate) const fn is_forbidden_while_frozen(msg: &ExecuteMsg) -> bool {
    // Cancelling a pledge only protects the stake.
    if let ExecuteMsg::Pledge { amount } = msg {
        return !amount.amount.is_zero();
    }
    let votes_or_proposes = matches!(
        msg,
        ExecuteMsg::Vote { .. }
            | ExecuteMsg::BallotBox { .. }
            | ExecuteMsg::ResolveObjection { .. }
            | ExecuteMsg::Propose { .. }
            | ExecuteMsg::ProposeMotion { .. }
            | ExecuteMsg::ProposeUnder(_)
            | ExecuteMsg::ProposeUpstream { .. }
            | ExecuteMsg::Amend { .. }
            | ExecuteMsg::Withdraw { .. }
            | ExecuteMsg::Nominate { .. }
    );
    // A majority can freeze any seat, which must not disarm the member, or those whose guardian she is.
    let defends = matches!(
        msg,
        ExecuteMsg::ContestRecovery {}
            | ExecuteMsg::ApproveRecovery { .. }
            | ExecuteMsg::ContestStake { .. }
            | ExecuteMsg::ObjectNomination { .. }
            | ExecuteMsg::RaiseConcern { .. }
            | ExecuteMsg::CancelOrder { .. }
            | ExecuteMsg::KeepWallet { .. }
            | ExecuteMsg::KeepPayOut {}
            | ExecuteMsg::KeepRecoveryPlan {}
            | ExecuteMsg::Delegate { to: None, .. }
    );
    let is_harmless =
        matches!(msg, ExecuteMsg::Stake {}) || matches!(msg.permission(), Permission::Anybody);
    !(votes_or_proposes || defends || is_harmless)
}

/// Fails if the seat is frozen. A contest stops freezing it once the group has ended, because no decision can follow.
pub(crate) fn check_not_frozen(
    storage: &dyn Storage,
    env: &Env,
    seat: SeatId,
) -> Result<(), ContractError> {
    match KeyChanges::load_as_of(storage, env.block.time.seconds(), seat).recovery {
        None => Ok(()),
        Some(recovery) if recovery.initiator == Initiator::AllOthers => Ok(()),
        Some(recovery) if recovery.is_contested() && has_ended(storage, env) => Ok(()),
        Some(_) => Err(RecoveryError::Frozen { seat }.into()),
    }
}

/// Fails if a frozen seat's ballot could help an office's decision to pass, as even an abstention can. Its opposition
/// counts, so that freezing a director removes no obstacle.
pub(crate) fn check_frozen_officer_only_opposes(
    storage: &dyn Storage,
    env: &Env,
    proposal: &Proposal,
    seat: SeatId,
    choice: Choice,
) -> Result<(), ContractError> {
    if !proposal.is_decided_by_officers() || matches!(choice, Choice::No | Choice::Block) {
        return Ok(());
    }
    check_not_frozen(storage, env, seat)
}
