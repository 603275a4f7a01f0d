//! A member group's side of joint books: it pays shares, gets cancelled ones back, and sends its treasurer's entries.

use cosmwasm_std::{Coin, Deps, DepsMut, Env, MessageInfo};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{EntryStep, payment_reference};

use crate::client::GroupClient;
use crate::error::{ContractError, VentureError};
use crate::events::VentureEvent;
use crate::msg::{ExecuteMsg, ProposalId};
use crate::state::joint_books::books_store;
use crate::state::links::trust::{check_trusted, has_parent_or_review_link};
use crate::state::permission::Caller;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::table::Table;
use crate::state::treasury::{books, budgets, ledger};
use crate::treasury::funds;

/// The shares that this group has paid, by joint group and reference. A joint group can return only these, each once.
const PAID_SHARES: Table<(&str, &str), Coin> = Table::new("5");

/// Checks that the joint group would accept this share now.
pub(crate) fn check_joint_group_accepts_share(
    deps: Deps,
    env: &Env,
    group: &str,
    amount: &Coin,
) -> Result<(), VentureError> {
    let mut joint =
        querier::joint_books(&deps.querier, group).map_err(|_| VentureError::NoBooks)?;
    let own = env.contract.address.as_str();
    books_store::deduct_from_requested_share(&mut joint, env.block.time.seconds(), own, amount)
}

/// Action: pays a share from this group's books. The whole decision fails if the joint group refuses it.
pub(crate) fn pay_share(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    proposal: ProposalId,
    group: &str,
    amount: Coin,
) -> Result<Response, ContractError> {
    budgets::check_not_a_committee(deps.storage)?;
    let own = env.contract.address.as_str();
    let reference = payment_reference(own, env.block.height, Some(proposal));
    PAID_SHARES.save(deps.storage, (group, &reference), &amount);
    let response =
        funds::spend_from_fund_or_pool(deps, env, response, group, vec![amount.clone()], None)?;
    let promise = ExecuteMsg::PromiseShare(Entry {
        amount,
        reference,
        reversal: false,
    });
    Ok(response.add_message(GroupClient::new(group).execute(&promise, vec![])?))
}

/// Message from a joint group: puts a cancelled share back into this group's books.
#[inline(never)]
pub(crate) fn return_share_to_own_books(
    deps: DepsMut,
    info: &MessageInfo,
    reference: &str,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    let paid = PAID_SHARES.may_load(deps.storage, (group, reference));
    let amount = &paid.ok_or(VentureError::NoShare)?;
    PAID_SHARES.remove(deps.storage, (group, reference));
    ledger::reverse_payment(deps.storage, amount)?;
    Ok(Response::new().add_event(VentureEvent::ShareReturned {
        group,
        amount,
        reference,
    }))
}

/// Message: takes a step in a joint group's books on this group's behalf.
#[inline(never)]
pub(crate) fn forward_joint_entry(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    path: &[String],
    step: EntryStep,
    entry: Entry,
) -> Result<Response, ContractError> {
    books::require_treasurer(deps.storage, env, info, caller)?;
    budgets::check_not_a_committee(deps.storage)?;
    send_step_to_joint_group(deps.as_ref(), env, path, step, entry)
}

/// Sends a step to the first group of the path. A former partner may still have a handover to accept, so trusted code
/// can take the place of a link.
pub(super) fn send_step_to_joint_group(
    deps: Deps,
    env: &Env,
    path: &[String],
    step: EntryStep,
    entry: Entry,
) -> Result<Response, ContractError> {
    let (group, rest) = path.split_first().ok_or(VentureError::NoPath)?;
    if !has_parent_or_review_link(deps.storage, group) {
        check_trusted(deps, env, group)?;
    }
    let path = rest.to_vec();
    let msg = ExecuteMsg::PartnerEntry { path, step, entry };
    Ok(Response::new().add_message(GroupClient::new(group.as_str()).execute(&msg, vec![])?))
}
