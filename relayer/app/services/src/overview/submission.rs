//! Refuses a signed order that would count an entry or a result twice.
//!
//! The relayer asks here before it accepts an order, whether a page or a program has sent it. A page that was prepared
//! before the first copy took effect therefore can't add a second.

use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec};
use folkmoot_journal::Group;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books;
use crate::forum::meetings::room;

/// Returns a key for each thing that an action would do, and that may be done only once. Fails if the chain shows that one
/// is done or under way. Two orders conflict if they share a key, so the caller compares the keys with those of the orders
/// that aren't on the chain yet.
///
/// The caller is the order's signer. `address` is the group whose books get the entry, or that gets the proposal.
pub async fn check(cx: Context<'_>, address: &str, act: &ExecuteMsg) -> Result<Vec<String>, Error> {
    // A former partner can read only its own part of a venture's books.
    let former = cx
        .chain
        .group(address)
        .filter(|_| cx.readable.current_or_former(address).is_some());
    let Some(group) = cx.model.group(address).or(former) else {
        return Ok(Vec::new());
    };
    let upstream = act.upstream_proposal().map(|(_, spec)| spec);
    if let Some(spec) = act.proposal().or(upstream) {
        return Box::pin(check_proposal(cx, group, spec)).await;
    }
    match act {
        ExecuteMsg::RecordEntry(entry)
        | ExecuteMsg::JointEntry {
            step: EntryStep::Record,
            entry,
            ..
        } => Box::pin(books::check_new_entry(cx, group, entry)).await,
        _ => Ok(Vec::new()),
    }
}

/// The proposal is as it was signed, with references in place of private texts.
async fn check_proposal(
    cx: Context<'_>,
    group: &Group,
    spec: &ProposalSpec,
) -> Result<Vec<String>, Error> {
    let mut keys = room::check_confirmation(cx, group, spec).await?;
    keys.extend(books::check_new_payments(cx, group, &spec.actions).await?);
    Ok(keys)
}
