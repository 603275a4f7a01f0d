//! The overseer's side of a veto: a proposal that stops a reviewed group's decision on a stated ground. The decision is on
//! hold from the moment the veto opens, so nobody can execute it before the vote ends.

use cosmwasm_std::{DepsMut, Env, Storage};
use folkmoot_rules::ReviewMode;

use crate::action::{Action, Ground};
use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, LinkError};
use crate::events::HouseEvent;
use crate::msg::{ExecuteMsg, HouseSays, ProposalId};
use crate::optimistic_approval::incoming_requests::{check_window_open, require_request};
use crate::state::charter::charter_store::charter_with_current_accounts_and_sunset;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::ReviewRequest;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::response::Response;

/// Whether one of this group's proposals is a veto.
pub(crate) fn is_veto(storage: &dyn Storage, id: ProposalId) -> bool {
    matches!(
        proposal_store::actions(storage, id).as_slice(),
        [Action::Veto { .. }]
    )
}

/// Whether any of the actions is a veto.
pub(crate) fn contains_veto(actions: &[Action]) -> bool {
    actions
        .iter()
        .any(|action| matches!(action, Action::Veto { .. }))
}

/// Puts the target decision on hold if a new proposal is a veto. The veto opens only if the hold succeeds.
pub(crate) fn hold_target_decision_if_veto(
    deps: &mut DepsMut,
    env: &Env,
    id: ProposalId,
    veto: &Proposal,
    actions: &[Action],
) -> Result<Response, ContractError> {
    let [
        Action::Veto {
            group, proposal, ..
        },
    ] = actions
    else {
        return Ok(Response::new());
    };
    check_reviews_group(deps.storage, group)?;
    let mut request = require_request(deps.storage, group, *proposal)?;
    if request.mode != ReviewMode::Optimistic {
        return Err(HouseError::Ratified {
            group: group.clone(),
            proposal: *proposal,
        }
        .into());
    }
    check_window_open(&request, env, group, *proposal)?;
    if let Some(other) = request.veto
        && is_unfinished(deps.storage, env, other)?
    {
        return Err(HouseError::VetoOpen {
            veto: other,
            proposal: *proposal,
        }
        .into());
    }
    request.veto = Some(id);
    review_store::save_request(deps.storage, group, *proposal, &request);
    let (charter, ..) =
        charter_with_current_accounts_and_sunset(deps.storage, veto.charter_version())?;
    let whole_time = charter
        .spec()
        .veto_procedure()
        .map(|veto| veto.whole_time());
    let until = whole_time.unwrap_or_default().after(veto.opened_at());
    let says = HouseSays::Hold { until };
    send_to_reviewed_group(Response::new(), group, *proposal, says)
}

fn is_unfinished(storage: &dyn Storage, env: &Env, id: ProposalId) -> Result<bool, ContractError> {
    let veto = proposal_store::load(storage, id)?;
    Ok(!assess(storage, env, &veto)?.status.is_final())
}

fn check_reviews_group(storage: &dyn Storage, group: &str) -> Result<(), ContractError> {
    if review_store::load_agreed_reviewed(storage, group).is_some() {
        return Ok(());
    }
    Err(LinkError::None {
        group: group.into(),
    }
    .into())
}

fn send_to_reviewed_group(
    response: Response,
    group: &str,
    proposal: ProposalId,
    says: HouseSays,
) -> Result<Response, ContractError> {
    let msg = ExecuteMsg::HearHouse { proposal, says };
    Ok(response.add_message(GroupClient::new(group).execute(&msg, vec![])?))
}

/// Action: stops the decision. The same content is then refused for the length of one review window.
pub(crate) fn send_veto_and_bar_content(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    proposal: ProposalId,
    ground: Ground,
) -> Result<Response, ContractError> {
    let Some(mut reviewed) = review_store::load_agreed_reviewed(deps.storage, group) else {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    };
    let mut request = require_request(deps.storage, group, proposal)?;
    let window = request.ends.at.saturating_sub(request.taken.at);
    let until = env.block.time.seconds().saturating_add(window);
    reviewed.bar_vetoed_content(request.content_hash, until);
    request.closed = true;
    review_store::save_request(deps.storage, group, proposal, &request);
    review_store::save_reviewed(deps.storage, group, &reviewed);
    let event = HouseEvent::VetoDelivered {
        group,
        proposal,
        ground: ground.as_str(),
    };
    send_to_reviewed_group(
        response.add_event(event),
        group,
        proposal,
        HouseSays::Veto { ground },
    )
}

/// Message: notifies the reviewed group that a veto has failed. A repeated call changes nothing.
///
/// # Errors
/// The proposal is not a veto, or has not failed.
#[inline(never)]
pub fn report_failed_veto(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let veto = proposal_store::load(deps.storage, id)?;
    let actions = proposal_store::actions(deps.storage, id);
    let [
        Action::Veto {
            group, proposal, ..
        },
    ] = actions.as_slice()
    else {
        return Err(HouseError::NoVeto { proposal: id }.into());
    };
    let request = require_request(deps.storage, group, *proposal)?;
    let status = assess(deps.storage, env, &veto)?.status;
    if request.closed || !status.is_final() {
        return Err(HouseError::NotFailed {
            proposal: id,
            status: status.as_str(),
        }
        .into());
    }
    if request.veto != Some(id) {
        return Ok(Response::new());
    }
    let without_veto = ReviewRequest {
        veto: None,
        ..request
    };
    review_store::save_request(deps.storage, group, *proposal, &without_veto);
    let event = HouseEvent::VetoFailed {
        group,
        proposal: *proposal,
        veto: id,
    };
    send_to_reviewed_group(
        Response::new().add_event(event),
        group,
        *proposal,
        HouseSays::Release {},
    )
}
