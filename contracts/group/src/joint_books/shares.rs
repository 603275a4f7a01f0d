//! Starts a joint group's books, asks its partners for shares, and notes the shares that they approve.

use cosmwasm_std::{Deps, DepsMut, Env, MessageInfo, Storage, Uint128};
use folkmoot_api::accounts::Exit;
use folkmoot_api::books::Entry;
use folkmoot_api::changes::ChangeError;
use folkmoot_api::joint_books::{
    BooksTerms, JointBooks, ShareDue, ShareRequest, VentureStage, units,
};

use crate::action::ActionError;
use crate::error::{ContractError, VentureError};
use crate::events::VentureEvent;
use crate::joint_books::{handovers, settlement};
use crate::lifecycle::waiting;
use crate::limits::MAX_WAIT_SECONDS;
use crate::msg::ProposalId;
use crate::proposals::outdated;
use crate::state::bylaws::settings::check_range;
use crate::state::joint_books::books_store;
use crate::state::joint_books::venture::{Venture, ensure_accounts_exist};
use crate::state::lifecycle::group::Group;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::treasury::{books, budgets, ledger};

/// Sets the terms of a venture that is being founded. It starts once every partner has agreed to them.
pub(crate) fn create_forming_books(
    storage: &mut dyn Storage,
    env: &Env,
    terms: &BooksTerms,
    agree_by: u64,
) -> Result<Response, ContractError> {
    let seconds = agree_by.saturating_sub(env.block.time.seconds());
    check_range("the seconds to agree", seconds, 1, MAX_WAIT_SECONDS)?;
    let joint = new_books(storage, terms, VentureStage::Forming { agree_by })?;
    settlement::check_partner_count(&joint)?;
    Ok(save_and_add_started_event(storage, Response::new(), &joint))
}

/// Returns the books that a decision on these terms would start or change.
pub(crate) fn checked_new_or_existing_books(
    deps: Deps,
    env: &Env,
    terms: &BooksTerms,
) -> Result<JointBooks, ContractError> {
    if books_store::may_load(deps.storage).is_some() {
        return handovers::check_account_holder_change(deps, env, terms);
    }
    books_store::linked_seat(deps.storage, &terms.account_holder)?;
    new_books(deps.storage, terms, VentureStage::Running {})
}

/// Action: starts the books of an existing joint group, or gives running books another account holder.
pub(crate) fn start_books_or_change_holder(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    terms: &BooksTerms,
) -> Result<Response, ContractError> {
    let joint = checked_new_or_existing_books(deps.as_ref(), env, terms)?;
    let storage = &mut *deps.storage;
    if joint.account_holder != terms.account_holder {
        return handovers::change_account_holder(storage, env, response, &terms.account_holder);
    }
    let response = save_and_add_started_event(storage, response, &joint);
    ensure_accounts_exist(storage, env)?;
    Ok(response)
}

fn new_books(
    storage: &dyn Storage,
    terms: &BooksTerms,
    stage: VentureStage,
) -> Result<JointBooks, ContractError> {
    books::check_denom(&terms.denom)?;
    // The account holder would otherwise owe money that it has never confirmed.
    let has_books = books_store::may_load(storage).is_some()
        || !ledger::books_balance(storage, &terms.denom).is_zero()
        || !books::pending_entries(storage).is_empty()
        || budgets::own_budget(storage).is_some();
    if has_books {
        return Err(VentureError::HasBooks.into());
    }
    let mut joint = JointBooks::new(terms.denom.clone(), terms.account_holder.clone(), stage);
    set_requested_shares(storage, &mut joint, &terms.shares)?;
    books_store::partner_mut(&mut joint, &terms.account_holder)?;
    Ok(joint)
}

fn save_and_add_started_event(
    storage: &mut dyn Storage,
    response: Response,
    joint: &JointBooks,
) -> Response {
    books_store::save(storage, joint);
    response.add_event(VentureEvent::BooksStarted {
        denom: &joint.denom,
        account_holder: &joint.account_holder,
    })
}

fn set_requested_shares(
    storage: &dyn Storage,
    joint: &mut JointBooks,
    shares: &[ShareRequest],
) -> Result<(), ContractError> {
    books_store::add_new_partners(storage, joint);
    for partner in &mut joint.partners {
        partner.requested = Uint128::zero();
    }
    for share in shares {
        let partner = books_store::partner_mut(joint, &share.group)?;
        partner.requested = partner.requested.saturating_add(share.amount);
    }
    Ok(())
}

/// Returns the books with these requests, and no others.
pub(crate) fn books_with_requests(
    storage: &dyn Storage,
    denom: &str,
    shares: &[ShareRequest],
) -> Result<JointBooks, ContractError> {
    let mut joint = books_store::load_running(storage)?;
    books_store::check_denom(&joint, denom)?;
    set_requested_shares(storage, &mut joint, shares)?;
    Ok(joint)
}

/// Action: asks partners to put in more. It moves no money.
///
/// The requests to established partners are replaced together, and a request for a first share on its own. An invitation
/// therefore neither undoes another decision, nor is undone by one. An empty list replaces all requests.
pub(crate) fn request_shares(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    id: ProposalId,
    denom: &str,
    shares: &[ShareRequest],
) -> Result<Response, ContractError> {
    let mut joint = books_with_requests(storage, denom, shares)?;
    let mut before = Venture::load_for_update(storage, env, Response::new())?;
    let period = &before.accounts.current;
    let is_established = |group: &str| {
        period
            .partner(group)
            .is_some_and(|account| !account.awaits_first_share)
    };
    let names_established =
        shares.is_empty() || shares.iter().any(|share| is_established(&share.group));
    let replaces_established =
        names_established && outdated::record_replacement_unless_superseded(storage, "shares", id);
    let mut has_effect = false;
    for partner in &mut joint.partners {
        let is_replaced = if is_established(&partner.group) {
            replaces_established
        } else {
            shares.is_empty() || shares.iter().any(|share| share.group == partner.group)
        };
        if is_replaced
            && outdated::record_replacement_unless_superseded(storage, &partner.group, id)
        {
            has_effect = true;
        } else if let Ok(earlier) = books_store::partner_mut(&mut before.books, &partner.group) {
            partner.requested = earlier.requested;
        }
    }
    if !has_effect {
        return Err(ActionError::Change(ChangeError::Superseded).into());
    }
    books_store::save(storage, &joint);
    let amounts = shares.iter().map(|share| share.amount.u128());
    let amount = &joint.coin(amounts.fold(0, u128::saturating_add));
    Ok(response.add_event(VentureEvent::SharesRequested { amount }))
}

/// Message from a partner: a share has left its books, and is now due.
#[inline(never)]
pub(crate) fn promise_share_and_record_due(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    entry: Entry,
) -> Result<Response, ContractError> {
    Group::require_founded_and_seal(&mut deps, env)?;
    let group = info.sender.as_str();
    books_store::linked_seat(deps.storage, group)?;
    let mut joint = books_store::load(deps.storage)?;
    books_store::deduct_from_requested_share(
        &mut joint,
        env.block.time.seconds(),
        group,
        &entry.amount,
    )?;
    let response = Response::new().add_event(VentureEvent::SharePromised {
        group,
        amount: &entry.amount,
        reference: &entry.reference,
    });
    let amount = units(&entry.amount);
    let share = ShareDue::new(group.into(), entry);
    books_store::save_share(deps.storage, &share);
    joint.due.push(share);
    if joint.stage != (VentureStage::Running {}) {
        books_store::save(deps.storage, &joint);
        return open_account_or_start_venture(&mut deps, env, response);
    }
    let mut venture = Venture::load_for_update(deps.storage, env, response)?;
    let is_last_part = books_store::partner_mut(&mut joint, group)?
        .requested
        .is_zero();
    venture.books = joint;
    let waiting = venture.accounts.waiting.len();
    venture
        .accounts
        .approve_part(group, amount, is_last_part, env.block.time.seconds());
    if venture.accounts.waiting.len() > waiting {
        venture.add_period_ended_event();
    }
    venture.settle_due_periods_and_save(&mut deps, env)
}

/// Opens an account for a partner that has joined. A venture that is forming starts instead, if every partner has joined
/// and approved its whole share in time.
pub(crate) fn open_account_or_start_venture(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
) -> Result<Response, ContractError> {
    let Some(mut joint) = books_store::may_load(deps.storage) else {
        return Ok(response);
    };
    let VentureStage::Forming { agree_by } = joint.stage else {
        return settlement::settle_or_cancel_venture(deps, env, response, Exit::Left);
    };
    let storage = &mut *deps.storage;
    if env.block.time.seconds() >= agree_by {
        return Err(VentureError::Ended.into());
    }
    for partner in &joint.partners {
        if !partner.requested.is_zero() || !registry::load(storage, partner.seat)?.has_joined() {
            return Ok(response);
        }
    }
    joint.stage = VentureStage::Running {};
    books_store::save(storage, &joint);
    waiting::end_if_enough_joined(storage, env, None);
    ensure_accounts_exist(storage, env)?;
    let account_holder = &joint.account_holder;
    Ok(response.add_event(VentureEvent::VentureStarted { account_holder }))
}
