//! Loads a joint group's balances. It checks no permission.

use std::sync::Arc;

use folkmoot_journal::{Group, Remote};
use serde::Deserialize;

use super::facts::Facts;
use super::netting::Netting;
use super::timeline::{Timeline, has_balances};
use super::types::Balances;
use super::upgrade;
use crate::base::context::Context;
use crate::books::obligations::transfer_cache::{cached_transfers, transfers_of};

/// A former partner can't read later records, so the joint group's own site calculates for everybody.
fn received(remote: &Remote) -> Balances {
    let sent = remote.balances.as_ref();
    sent.and_then(|json| Balances::deserialize(json).ok())
        .unwrap_or_default()
}

/// Returns empty balances for any other group.
pub(crate) async fn balances_of(cx: Context<'_>, joint: &Group) -> sqlx::Result<Arc<Balances>> {
    let joint = cx.chain.group(joint.address()).unwrap_or(joint);
    match joint.remote() {
        Some(remote) => Ok(Arc::new(received(remote))),
        None if has_balances(joint) => Box::pin(calculate(cx, joint)).await,
        None => Ok(Arc::default()),
    }
}

async fn calculate(cx: Context<'_>, joint: &Group) -> sqlx::Result<Arc<Balances>> {
    let transfers = transfers_of(cx, joint).await?;
    let register = cx.registers.load(cx.db, joint.address()).await?;
    let cache = &transfers.balances;
    let upgraded_at = *cache
        .upgraded_at
        .get_or_try_init(|| upgrade::time(cx))
        .await?;
    Ok(cache.get(cx.chain, &register, || {
        let timeline = Timeline::of(joint);
        let facts = Facts::read(cx.chain, joint, &timeline, &register, &transfers);
        let netting = Netting::new(cx, &facts);
        match upgraded_at {
            Some(since) => upgrade::finish(cx, &facts, netting, since),
            None => netting.finish(),
        }
    }))
}

/// Returns the fair periods and their items without a query, for describing a proposal.
///
/// A higher invoice is stored with the transfers, so it counts here only after [`balances_of`] has read those.
pub(crate) fn preview(cx: Context<'_>, joint: &Group) -> Balances {
    let joint = cx.chain.group(joint.address()).unwrap_or(joint);
    if let Some(remote) = joint.remote() {
        return received(remote);
    }
    let Some(register) = cx
        .readable
        .get(joint.address())
        .filter(|_| has_balances(joint))
    else {
        return Balances::default();
    };
    let transfers = cached_transfers(cx, joint).unwrap_or_default();
    let timeline = Timeline::of(joint);
    let facts = Facts::read(cx.chain, joint, &timeline, register, &transfers);
    Netting::new(cx, &facts).finish()
}
