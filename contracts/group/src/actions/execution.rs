//! Executes a passed proposal at most once, and atomically.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, SubMsg};
use folkmoot_api::books::is_booked;
use folkmoot_rules::{Ended, Outcome, Status};

use crate::action::Action;
use crate::actions::amend_charter;
use crate::actions::apply;
use crate::actions::apply::execute_action;
use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, ProposalError, SpecialRuleError};
use crate::events::{About, Attention, Event};
use crate::joint_books::settlement;
use crate::msg::{Awaited, ExecuteMsg, Height, ProposalId};
use crate::proposals::early_finish::record_early_outcome;
use crate::proposals::newcomers::Newcomers;
use crate::proposals::outdated;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::appeals;
use crate::state::proposals::status::{assess, assess_with_terms};
use crate::state::response::Response;
use crate::state::seats::active::report_seat_gone;
use crate::state::special_rules::history::Step;
use crate::state::special_rules::{history, limits, powers, rules_store};
use crate::state::storage::shorten_error_text;
use crate::state::treasury::ledger;
use crate::treasury::funds;

/// Message: executes a passed proposal. It is marked as executed before the first action runs. If an action fails, all
/// are reverted, the reason is stored, and execution can be retried until the execution window ends. The submessage has
/// no gas limit, so a caller with too little gas fails the transaction and not the proposal.
///
/// # Errors
/// The proposal is a mirror, is undecided, delayed or under review, has ended, or did not pass.
#[inline(never)]
pub fn execute(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    if proposal.is_mirror() {
        return Err(ProposalError::Mirror { proposal: id }.into());
    }
    let by_group_account = finish_early_and_check_executable(&deps, env, info, id, &mut proposal)?;
    if appeals::is_overturned(deps.storage, env, &proposal)? {
        return Err(SpecialRuleError::Overturned.into());
    }
    proposal.progress.ended = Some(Ended::Executed);
    proposal.progress.height = Some(Height(env.block.height));
    proposal.progress.by_group_account = by_group_account;
    proposal_store::save_state(deps.storage, id, &proposal);
    let response = Response::new().add_event(Event::ProposalExecuted {
        proposal: id,
        by_group_account,
    });
    // An office's limits are checked with the actions, so even its statements and single payments take no shortcut.
    let has_limits = proposal.deciding_office().is_some();
    if !proposal.acts && !has_limits {
        return Ok(response);
    }
    let actions = proposal_store::actions(deps.storage, id);
    if !has_limits
        && let Some((payment, paid)) = pay_directly_if_single_spend(&mut deps, env, id, &actions)
    {
        return Ok(response.add_event(paid).add_submessage(payment));
    }
    let perform = ExecuteMsg::PerformActions { proposal: id };
    let msg = GroupClient::new(env.contract.address.as_str()).execute(&perform, vec![])?;
    let awaited = Awaited::Execution { proposal: id };
    Ok(response.add_submessage(SubMsg::reply_on_error(msg, 0).with_payload(awaited.payload())))
}

/// The fast path for a proposal that only pays one coin from the common fund. Such a transfer is already atomic, so it
/// needs no wrapping submessage: if the bank rejects it, the reply reverses the one ledger entry. Returns `None`
/// without writing anything for any other proposal, or if the payment fails its checks.
fn pay_directly_if_single_spend<'a>(
    deps: &mut DepsMut,
    env: &Env,
    id: ProposalId,
    actions: &'a [Action],
) -> Option<(SubMsg, Event<'a>)> {
    let [
        Action::Spend {
            to,
            amount,
            cycle: None,
        },
    ] = actions
    else {
        return None;
    };
    let coins = amount.as_slice();
    let [coin] = coins else {
        return None;
    };
    if is_booked(coin) {
        return None;
    }
    let transfer = funds::record_single_payment(deps, env, to, coin).ok()?;
    let awaited = Awaited::Payment {
        proposal: id,
        coin: coin.clone(),
    };
    let payment = SubMsg::reply_on_error(transfer, 0).with_payload(awaited.payload());
    Some((payment, Event::CoinsPaid { to, coins }))
}

/// Reply: the bank rejected a fast-path payment. Reverses the ledger entry and records the failure.
pub(crate) fn on_payment_refused(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    coin: &Coin,
    reason: String,
) -> Result<Response, ContractError> {
    ledger::reverse_payment(deps.storage, coin)?;
    on_execution_failed(deps, env, id, reason)
}

/// Fixes the outcome of a proposal that is decided early, and checks that it can be executed now. Returns whether the
/// sender is a group account.
fn finish_early_and_check_executable(
    deps: &DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<bool, ContractError> {
    let mut assessment = assess(deps.storage, env, proposal)?;
    let by_group_account = assessment.terms.is_group_account(&info.sender);
    if assessment.status == Status::Open {
        record_early_outcome(env, id, proposal, &assessment, by_group_account)?;
        if assessment.outcome != Outcome::Passed {
            return Err(ProposalError::Decided {
                proposal: id,
                outcome: assessment.outcome.as_str(),
            }
            .into());
        }
        assessment = assess_with_terms(assessment.terms, env, proposal)?;
    }
    match assessment.status {
        Status::Passed | Status::ExecutionFailed => Ok(by_group_account),
        Status::Referred { until } => Err(HouseError::Referred {
            proposal: id,
            until,
            now: env.block.time.seconds(),
        }
        .into()),
        Status::Delayed { until } => Err(ProposalError::Resting {
            proposal: id,
            until,
            now: env.block.time.seconds(),
        }
        .into()),
        status => Err(ProposalError::NotExecutable {
            proposal: id,
            status: status.as_str(),
        }
        .into()),
    }
}

/// Reply: an action failed, so all were reverted. The chain reduces the error to a code, so this checks the actions
/// again to find a readable reason.
pub(crate) fn on_execution_failed(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    reason: String,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let actions = proposal_store::actions(deps.storage, id);
    let checked = powers::recheck_office_decision(deps.storage, env, id, &proposal, &actions)
        .and_then(|_| outdated::check_not_outdated(deps.as_ref(), env, id, &actions));
    let explanation = match checked {
        Ok(()) => apply::describe_first_obstacle(deps.as_ref(), env, &proposal.parties, &actions),
        Err(error) => Some(error.to_string()),
    };
    let reason = shorten_error_text(&explanation.unwrap_or(reason));
    proposal.progress.ended = None;
    proposal.progress.failed_attempts = proposal.progress.failed_attempts.saturating_add(1);
    proposal_store::save_state(deps.storage, id, &proposal);
    proposal_store::save_failure(deps.storage, id, &reason);
    Ok(Response::new().add_event(Event::AttentionNeeded {
        what: Attention::ExecutionFailed,
        subject: About::Proposal(id),
        reason: &reason,
    }))
}

/// Message from the contract itself: runs all actions in order.
///
/// # Errors
/// An action fails, which reverts them all, or an overseer that guards the rules or the code has not reviewed the change.
#[inline(never)]
pub fn perform_actions(
    mut deps: DepsMut,
    env: &Env,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let actions = proposal_store::actions(deps.storage, id);
    let now = env.block.time.seconds();
    let proposal = proposal_store::load_without_tally(deps.storage, id)?;
    if let Some(rule) = powers::recheck_office_decision(deps.storage, env, id, &proposal, &actions)?
    {
        limits::record_usage(deps.storage, now, &rule, &actions);
    }
    outdated::check_not_outdated(deps.as_ref(), env, id, &actions)?;
    outdated::check_and_record_replaced_settings(deps.storage, env, id, &actions)?;
    amend_charter::check_overseers_reviewed_change(deps.storage, id, &actions)?;
    let denoms = funds::denoms_needing_final_check(deps.storage, &actions)?;
    let mut newcomers = Newcomers::for_execution(deps.storage, id, &actions)?;
    let exit = settlement::exit_if_settlement_needed(&actions);
    let mut response = Response::new();
    // The later actions about a seat that this decision itself gives away are meant for its new holder.
    let mut given_away = Vec::new();
    for (index, mut action) in (0..).zip(actions) {
        newcomers.resolve_seat_ids(deps.storage, &mut action);
        if let Action::ChangeSeat {
            seat,
            holder: Some(_),
            ..
        } = action
        {
            given_away.push(seat);
        }
        if let Some(seat) =
            outdated::seat_with_new_holder(deps.storage, proposal.opened_height, &action)
            && !given_away.contains(&seat)
        {
            response = report_seat_gone(response, seat);
            continue;
        }
        // A holder who leaves in a handover isn't recalled.
        let retires = proposal.is_handover && matches!(action, Action::Release { .. });
        if proposal.deciding_office().is_none() && !retires {
            history::record_if_role_holders_change(deps.storage, env, &action, Step::Executing)?;
        }
        let special_rules = rules_store::checked_rules_after_action(deps.storage, &action)?;
        response = execute_action(&mut deps, env, response, id, index, action)?;
        if let Some(rules) = &special_rules {
            response =
                rules_store::check_and_save_with_holdover(deps.storage, env, response, rules)?;
        }
    }
    if let Some(exit) = exit {
        response = settlement::settle_or_cancel_venture(&mut deps, env, response, exit)?;
    }
    if denoms.is_empty() {
        return Ok(response);
    }
    let check = ExecuteMsg::CheckFunds { denoms };
    let check = GroupClient::new(env.contract.address.as_str()).execute(&check, vec![])?;
    Ok(response.add_message(check))
}
