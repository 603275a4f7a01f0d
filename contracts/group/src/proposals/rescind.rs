//! The action that cancels a passed proposal before it is executed, or a motion that is waiting for its meeting.

use cosmwasm_std::{DepsMut, Env, Storage};
use folkmoot_api::amendment::is_recall_or_election;
use folkmoot_rules::{Ended, Moved, Status, outcome};

use crate::action::ActionError;
use crate::error::{BylawsError, ContractError};
use crate::events::Event;
use crate::msg::{Height, ProposalId};
use crate::optimistic_approval::outgoing_requests;
use crate::state::proposals::motions::{records, schedule};
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::response::Response;

/// The kind of proposal that a rescission would cancel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Target {
    Decision,
    /// A motion that hasn't been decided.
    Motion,
}

/// `is_in_time` says whether the rescission was proposed before voting on a motion opened.
pub(crate) fn check_rescindable(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    target: &Proposal,
    is_in_time: bool,
) -> Result<Target, ContractError> {
    let status = assess(storage, env, target)?.status;
    match status {
        Status::Passed
        | Status::Delayed { .. }
        | Status::Referred { .. }
        | Status::ExecutionFailed => Ok(Target::Decision),
        Status::Open | Status::Resolving { .. }
            if is_in_time && records::load_motion(storage, id).is_some() =>
        {
            if is_recall_or_election(&proposal_store::actions(storage, id)) {
                Err(BylawsError::Unrescindable.into())
            } else {
                Ok(Target::Motion)
            }
        }
        _ => Err(ActionError::NotRescindable {
            proposal: id,
            status: status.as_str(),
        }
        .into()),
    }
}

pub(crate) fn rescind(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut target = proposal_store::load(deps.storage, id)?;
    if check_rescindable(deps.storage, env, id, &target, true)? == Target::Motion {
        // Clients expect every rescinded proposal to have a receipt, whose outcome follows from its tally.
        let vote = assess(deps.storage, env, &target)?;
        let moved = Moved {
            at: env.block.time.seconds(),
            outcome: outcome(&vote.rule, target.electorate(), &vote.tally),
        };
        target.record_outcome(moved, Height(env.block.height), false);
        response = schedule::withdraw_amendments(deps.storage, env, response, id)?;
    }
    target.end(Ended::Rescinded, Height(env.block.height));
    proposal_store::save_state(deps.storage, id, &target);
    let response = response.add_event(Event::ProposalRescinded { proposal: id });
    outgoing_requests::notify_overseers_of_end(deps.storage, response, id, &target)
}
