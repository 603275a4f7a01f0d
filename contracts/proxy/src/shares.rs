//! Remembers which shares this group has transferred, so that the joint group's host can't put them back in its books.

use cosmwasm_std::StdResult;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;

use crate::state::{Context, PAID};

/// Notes a step of this group's treasurer in the joint books. Recording or confirming a share says that it was paid.
pub(crate) fn note_step(cx: &mut Context, step: EntryStep, entry: &Entry) -> StdResult<()> {
    let is_own_share = entry.reference.starts_with(&cx.config.partner().proxy);
    if entry.reversal || !is_own_share {
        return Ok(());
    }
    match step {
        EntryStep::Record | EntryStep::Confirm => {
            PAID.save(cx.deps.storage, &entry.reference, &())?;
        }
        EntryStep::Discard => PAID.remove(cx.deps.storage, &entry.reference),
        _ => {}
    }
    Ok(())
}

/// Whether the share that this group promised with this entry has been paid.
pub(crate) fn is_paid(cx: &Context, promise: &Entry) -> bool {
    let reference = cx.config.terms.joint_reference(&promise.reference);
    reference.is_some_and(|reference| PAID.has(cx.storage(), &reference))
}
