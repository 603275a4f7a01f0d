//! Acts in a parent group through this group's seat there.

use cosmwasm_std::{Deps, DepsMut, ReplyOn, SubMsg, WasmMsg};
use folkmoot_rules::Status;

use crate::client::GroupClient;
use crate::error::{ContractError, LinkError, ProposalError, SpecialRuleError};
use crate::joint_voting::upstream_proposals;
use crate::json::binary;
use crate::msg::{Awaited, ExecuteMsg, ProposalId, ProposalSpec, ProposeUnder, Resolution};
use crate::state::checks::check_title;
use crate::state::links::uplinks;
use crate::state::proposals::proposal::StoredOrigin;
use crate::state::proposals::proposal_store;
use crate::state::querier;
use crate::state::response::Response;
use crate::wallet::written;

/// Message from a representative: opens a proposal in a parent group.
///
/// # Errors
/// There is no link with that group.
pub(crate) fn propose_upstream_msg(
    deps: Deps,
    group: &str,
    proposal: ProposalSpec,
) -> Result<SubMsg, ContractError> {
    check_title(&proposal.title)?;
    parent_msg(deps, group, &ExecuteMsg::Propose { proposal })
}

/// Like [`propose_upstream_msg`], under one of the parent group's special rules.
pub(crate) fn propose_under_rule_in_parent(
    deps: Deps,
    mut msg: ProposeUnder,
) -> Result<Response, ContractError> {
    check_title(&msg.proposal.title)?;
    if msg.meeting.is_some() {
        return Err(SpecialRuleError::UpstreamMotion.into());
    }
    let group = msg.group.take().unwrap_or_default();
    Ok(Response::new().add_message(WasmMsg::Execute {
        contract_addr: require_parent(deps, &group)?,
        msg: binary(&ExecuteMsg::ProposeUnder(msg)),
        funds: Vec::new(),
    }))
}

/// Action: works like [`propose_upstream_msg`], and also records that the group decided on the proposal.
///
/// # Errors
/// There is no link with that group.
pub(crate) fn propose_by_decision(
    deps: Deps,
    group: &str,
    proposal: ProposalSpec,
) -> Result<SubMsg, ContractError> {
    let mut msg = propose_upstream_msg(deps, group, proposal)?;
    let group = group.to_owned();
    msg.reply_on = ReplyOn::Success;
    msg.payload = Awaited::ProposedUpstream { group }.payload();
    Ok(msg)
}

/// Message from a representative: amends a proposal that a representative opened in a parent group.
///
/// # Errors
/// There is no link with that group, or a decision opened the proposal.
pub(crate) fn amend_upstream_msg(
    deps: Deps,
    group: &str,
    proposal: ProposalId,
    spec: ProposalSpec,
) -> Result<SubMsg, ContractError> {
    upstream_proposals::check_not_by_decision(deps.storage, group, proposal)?;
    parent_msg(deps, group, &ExecuteMsg::Amend { proposal, spec })
}

/// Message from a representative: withdraws a proposal that a representative opened in a parent group.
///
/// # Errors
/// There is no link with that group, or a decision opened the proposal.
pub(crate) fn withdraw_upstream_msg(
    deps: Deps,
    group: &str,
    proposal: ProposalId,
) -> Result<SubMsg, ContractError> {
    upstream_proposals::check_not_by_decision(deps.storage, group, proposal)?;
    parent_msg(deps, group, &ExecuteMsg::Withdraw { proposal })
}

/// Action: withdraws any proposal that this group opened in a parent group. Returns no message if the proposal has
/// already ended without being executed.
///
/// # Errors
/// There is no link with that group.
pub(crate) fn withdraw_by_decision(
    deps: &mut DepsMut,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<SubMsg>, ContractError> {
    upstream_proposals::remove(deps.storage, group, proposal);
    unless_undone(
        deps.as_ref(),
        group,
        proposal,
        &ExecuteMsg::Withdraw { proposal },
    )
}

/// Action: withdraws the block that a mirror's result cast. A later mirror means that this block has lapsed, and the decision
/// says nothing about the next one.
///
/// # Errors
/// The proposal is no mirror, or there is no link with its group.
#[inline(never)]
pub(crate) fn withdraw_objection(
    deps: Deps,
    mirror: ProposalId,
) -> Result<Option<SubMsg>, ContractError> {
    let vote = proposal_store::load(deps.storage, mirror)?;
    let &StoredOrigin::Mirror {
        ref group,
        proposal,
        ..
    } = vote.origin()
    else {
        return Err(ProposalError::NotAMirror { proposal: mirror }.into());
    };
    let group = written(group, deps.api)?;
    if proposal_store::mirror_of(deps.storage, &group, proposal) != Some(mirror) {
        return Ok(None);
    }
    let resolution = Resolution::Withdrawn;
    unless_undone(
        deps,
        &group,
        proposal,
        &ExecuteMsg::ResolveObjection {
            proposal,
            resolution,
        },
    )
}

/// Returns no message if the parent group's proposal has ended without being executed.
#[inline(never)]
fn unless_undone(
    deps: Deps,
    group: &str,
    proposal: ProposalId,
    msg: &ExecuteMsg,
) -> Result<Option<SubMsg>, ContractError> {
    let msg = parent_msg(deps, group, msg)?;
    let undone = querier::proposal_status(&deps.querier, group, proposal)
        .is_ok_and(|status| status.is_final() && status != Status::Executed);
    Ok((!undone).then_some(msg))
}

/// Builds a message that this group sends to a parent group as the holder of a seat there.
///
/// # Errors
/// There is no link with that group.
pub(crate) fn parent_msg(
    deps: Deps,
    group: &str,
    msg: &ExecuteMsg,
) -> Result<SubMsg, ContractError> {
    let group = require_parent(deps, group)?;
    Ok(SubMsg::new(GroupClient::new(group).execute(msg, vec![])?))
}

pub(crate) fn require_parent(deps: Deps, group: &str) -> Result<String, ContractError> {
    let group = deps.api.addr_validate(group)?;
    let linked = uplinks::load(deps.storage, group.as_str())
        .is_some_and(|uplink| uplink.since_height.is_some());
    if linked {
        return Ok(group.into());
    }
    Err(LinkError::None {
        group: group.into(),
    }
    .into())
}
