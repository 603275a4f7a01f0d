//! Decides whether a delivered statement is the partner's next one.

use cosmwasm_std::{Addr, HexBinary};
use folkmoot_api::msg::ExecuteMsg;

use crate::error::ProxyError;
use crate::limits::MAX_CLOCK_SKEW;
use crate::msg::{Conflict, Head, Stage};
use crate::state::{ACCEPTED, CONFLICTS, Context, RECEIVED};
use crate::statement::{Body, SignedStatement, Statement, check_hash, hash};
use crate::{events, incoming, link, signatures};

pub(crate) fn deliver(
    cx: &mut Context,
    sender: &Addr,
    signed: SignedStatement,
) -> Result<(), ProxyError> {
    cx.refuse_contract(sender)?;
    let statement = Statement::parse(&signed.statement)?;
    let hash = hash(&signed.statement);
    if RECEIVED.has(cx.storage(), &hash) {
        return Ok(());
    }
    authenticate(cx, &signed)?;
    let number = statement.number;
    let last = cx.state.position.accepted.clone();
    let out_of_order = ProxyError::OutOfOrder {
        number,
        last: last.number,
    };
    if signed.epoch > last.epoch {
        let previous = match &statement.previous {
            Some(previous) => RECEIVED
                .may_load(cx.storage(), previous)?
                .map(|found| found.number),
            None => Some(0),
        };
        if previous.is_none() || previous != number.checked_sub(1) {
            return Err(out_of_order);
        }
        enter_epoch(cx, signed.epoch)?;
    } else if cx.state.position.halted {
        return Err(ProxyError::Halted { epoch: last.epoch });
    } else if number == 0 || number > last.number.saturating_add(1) {
        return Err(out_of_order);
    } else if number <= last.number || statement.previous != last.hash {
        let accepted = ACCEPTED.may_load(cx.storage(), number.min(last.number))?;
        return halt(cx, number, &hash, accepted.ok_or(out_of_order)?, signed);
    }
    // A mirror's voters are those at the start of its block, when the link must already exist.
    if cx.state.linked_height == Some(cx.env.block.height)
        && matches!(&statement.body, Some(Body::Message(msg)) if matches!(**msg, ExecuteMsg::OpenMirror(_)))
    {
        return Err(ProxyError::NextBlock);
    }
    let now = cx.now();
    let position = &mut cx.state.position;
    position.accepted = Head {
        epoch: signed.epoch,
        number,
        hash: Some(hash.clone()),
    };
    position.last_heard = Some(now);
    position.unanswered_since = None;
    ACCEPTED.save(cx.deps.storage, number, &hash)?;
    cx.emit(events::about(events::ACCEPTED, number, &hash));
    incoming::handle(cx, &hash, statement, signed)
}

fn authenticate(cx: &Context, signed: &SignedStatement) -> Result<(), ProxyError> {
    check_hash(&signed.block_hash)?;
    let partner = cx.config.partner();
    let text = signed.signed_text(&cx.config.link_id, &partner.proxy);
    signatures::check(
        cx.deps.api,
        &cx.state.partner_accounts,
        partner.threshold,
        &text,
        &signed.signatures,
    )?;
    let epoch = signed.epoch;
    let current = cx.state.position.accepted.epoch;
    let now = cx.now();
    if epoch < current {
        return Err(ProxyError::OldEpoch { epoch, current });
    }
    if epoch > MAX_CLOCK_SKEW.after(now) {
        return Err(ProxyError::FutureEpoch { epoch, now });
    }
    Ok(())
}

fn enter_epoch(cx: &mut Context, epoch: u64) -> Result<(), ProxyError> {
    let position = &mut cx.state.position;
    position.halted = false;
    position.partner_restores = position.partner_restores.saturating_add(1);
    cx.emit(events::epoch(events::PARTNER_RESTORED, epoch));
    // The partner may have lost its own farewell.
    if cx.state.stage == Stage::Ended {
        link::send_farewell(cx)?;
    }
    Ok(())
}

/// Stores the evidence. The transaction succeeds, because an error would revert that.
fn halt(
    cx: &mut Context,
    number: u64,
    hash: &HexBinary,
    accepted: HexBinary,
    refused: SignedStatement,
) -> Result<(), ProxyError> {
    cx.state.position.halted = true;
    cx.emit(events::about(events::CONFLICT, number, hash));
    Ok(CONFLICTS.save(
        cx.deps.storage,
        refused.epoch,
        &Conflict { accepted, refused },
    )?)
}
