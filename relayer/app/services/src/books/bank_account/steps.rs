//! Enters, signs, disputes and withdraws an account. `view` says who may take which step.

use folkmoot_api::msg::WalletSignature;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use serde_json::json;

use super::state::{Account, Change, State, normalise};
use super::view::{AccountStep, require_step};
use super::vote;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::access::require_statement;
use crate::books::common::decisions::propose;
use crate::books::common::input::{check_bank_details, invalid};
use crate::books::common::second_member::{self, require_session};
use crate::books::common::types::Order;

/// Sets the first account, or requests a change. Returns the ID for the caller to sign.
pub async fn request(cx: Context<'_>, group: &Group, details: &str) -> Result<String, Error> {
    require_statement(cx, group)?;
    require_session(cx)?;
    let details = normalise(details);
    if details.is_empty() {
        return Err(invalid(detail!("bank-details-empty")));
    }
    let mut state = State::load(cx, group).await?;
    if is_current(&state, &details) {
        return Err(Error::conflict("same-bank-account"));
    }
    let id = enter(cx, group, &mut state, details).await?;
    state.save(cx.db, group).await?;
    Ok(id)
}

/// Like [`request`], for the details that come with the dues. Empty details leave the account alone.
pub(in crate::books) async fn set_with_dues(
    cx: Context<'_>,
    group: &Group,
    details: &str,
) -> Result<(), Error> {
    let details = normalise(details);
    let mut state = State::load(cx, group).await?;
    if details.is_empty() || is_current(&state, &details) {
        return Ok(());
    }
    enter(cx, group, &mut state, details).await?;
    state.save(cx.db, group).await
}

fn is_current(state: &State, details: &str) -> bool {
    state
        .current
        .as_ref()
        .is_some_and(|account| account.details == details)
}

async fn enter(
    cx: Context<'_>,
    group: &Group,
    state: &mut State,
    details: String,
) -> Result<String, Error> {
    check_bank_details(cx, &details)?;
    if let Some(change) = &state.change {
        if change.account.details == details {
            return Ok(change.account.id.clone());
        }
        let signatures = change.account.signatures(cx, group).await?;
        if change.objection.is_some() || !signatures.is_empty() {
            return Err(Error::conflict("bank-account-changing"));
        }
    }
    let mut account = Account::new(details, Some(cx.member_of(group)?.seat), cx.now());
    let id = account.id.clone();
    if state.is_new() {
        account.is_vouched_for = require_session(cx).is_ok();
        state.current = Some(account);
    } else {
        state.change = Some(Change::new(group, account));
    }
    Ok(id)
}

/// Returns the details of an account that the caller can sign.
pub async fn to_sign(cx: Context<'_>, group: &Group, id: &str) -> Result<String, Error> {
    let (_, account) = require_step(cx, group, id, AccountStep::Sign).await?;
    Ok(account.details)
}

/// Stores the caller's signatures, which must have been verified.
pub async fn sign(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    text: &str,
    signatures: &[WalletSignature],
) -> Result<(), Error> {
    let (state, account) = require_step(cx, group, id, AccountStep::Sign).await?;
    let keys = cx.member_of(group)?.holder.keys();
    let is_own = signatures
        .iter()
        .all(|signature| keys.contains(&signature.wallet.key()));
    if signatures.is_empty() || !is_own {
        return Err(Error::forbidden("signer-only"));
    }
    state.save(cx.db, group).await?;
    let proof = json!({ "text": text, "signatures": signatures }).to_string();
    second_member::endorse_with_proof(cx, group, &account.subject(), &proof).await
}

/// Leaves a change to a vote. An unconfirmed account also stops being shown to payers.
pub async fn object(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    let (mut state, account) = require_step(cx, group, id, AccountStep::Object).await?;
    state.current = state.current.take().filter(|current| current.id != id);
    let change = state
        .change
        .get_or_insert_with(|| Change::new(group, account));
    if change.account.id == id {
        change.objection = Some((cx.member_of(group)?.seat, cx.now()));
    }
    state.save(cx.db, group).await
}

/// Drops a change that hasn't taken effect.
pub async fn withdraw(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    let (mut state, _) = require_step(cx, group, id, AccountStep::Withdraw).await?;
    state.change = None;
    state.save(cx.db, group).await
}

pub async fn put_to_vote(cx: Context<'_>, group: &Group, id: &str) -> Result<Order, Error> {
    let (_, account) = require_step(cx, group, id, AccountStep::Propose).await?;
    propose(cx, group, vote::motion(cx.words, &account))
}

/// Starts the notice period of a change that the group has voted for.
pub async fn apply_decision(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    let (mut state, _) = require_step(cx, group, id, AccountStep::Apply).await?;
    if let Some(change) = &mut state.change {
        change.decided_at = Some(cx.now());
    }
    state.save(cx.db, group).await
}
