//! Remembers which shares this group has transferred, so that the joint group's host can't put them back in its books.

use cosmwasm_std::StdResult;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;

use crate::group;
use crate::state::{Context, HELD_RETURNS, PAID};

/// Notes a step of this group's treasurer in the joint books. Recording or confirming a share says that it was paid,
/// and discarding or reversing it takes that back.
pub(crate) fn note_step(cx: &mut Context, step: EntryStep, entry: &Entry) -> StdResult<()> {
    if !entry.reference.starts_with(&cx.config.partner().proxy) {
        return Ok(());
    }
    let is_paid = match step {
        EntryStep::Record | EntryStep::Confirm => !entry.reversal,
        EntryStep::Discard => entry.reversal,
        _ => return Ok(()),
    };
    if is_paid {
        return PAID.save(cx.deps.storage, &entry.reference, &());
    }
    PAID.remove(cx.deps.storage, &entry.reference);
    let Some(reference) = HELD_RETURNS.may_load(cx.storage(), &entry.reference)? else {
        return Ok(());
    };
    // The group takes each share back only once, so a repeat does no harm.
    group::notify(cx, &ExecuteMsg::ReturnShare { reference })
}

/// Returns true if the share of this promise has been paid. Its return then waits until the treasurer takes that back.
pub(crate) fn hold_return(cx: &mut Context, promise: &Entry) -> StdResult<bool> {
    let reference = cx.config.terms.joint_reference(&promise.reference);
    let Some(reference) = reference.filter(|reference| PAID.has(cx.storage(), reference)) else {
        return Ok(false);
    };
    HELD_RETURNS.save(cx.deps.storage, &reference, &promise.reference)?;
    Ok(true)
}
