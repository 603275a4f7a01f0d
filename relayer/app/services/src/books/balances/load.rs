//! Loads a joint group's balances. It checks no permission.

use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::{Group, Model, Remote};
use serde::Deserialize;
use tokio::sync::OnceCell;

use super::facts::Facts;
use super::netting::Netting;
use super::types::Balances;
use super::upgrade;
use crate::base::context::Context;
use crate::base::register::Register;
use crate::books::bank_transfers::transfer_cache::{cached_transfers, transfers_of};
use crate::books::history::timeline::{Timeline, has_balances};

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
    let cache = transfers.derived.get::<BalancesCache>();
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

/// Belongs to one revision of the group's transfers.
#[derive(Default)]
pub struct BalancesCache {
    computed: Mutex<Computed>,
    pub(crate) upgraded_at: OnceCell<Option<u64>>,
}

#[derive(Default)]
struct Computed {
    chain: Weak<Model>,
    register: Weak<Register>,
    balances: Arc<Balances>,
}

impl BalancesCache {
    pub fn get(
        &self,
        chain: &Arc<Model>,
        register: &Arc<Register>,
        compute: impl FnOnce() -> Balances,
    ) -> Arc<Balances> {
        let chain = Arc::downgrade(chain);
        let register = Arc::downgrade(register);
        let mut known = self.computed.lock().unwrap_or_else(PoisonError::into_inner);
        if !known.chain.ptr_eq(&chain) || !known.register.ptr_eq(&register) {
            *known = Computed {
                chain,
                register,
                balances: Arc::new(compute()),
            };
        }
        Arc::clone(&known.balances)
    }
}
