//! Records a roll-up that shared its transaction with a batch of ballots, and so had no job of its own.
//!
//! The blocks are the source, because they also show a batch whose job was interrupted by a crash.

use std::time::Duration;

use folkmoot_chain::{BlockView, Event, TxResult};
use folkmoot_plan::{JobTracker, Key, Kind, Progress};
use folkmoot_store::{JobState, NewJob, Planned, StoreError};
use tracing::{Instrument, warn};

use super::attempt::span;
use crate::context::Context;
use crate::jobs::UpstreamVote;

/// Lists, logs and counts each roll-up in a block that this relayer sent with ballots.
pub(super) async fn record(context: &Context, tracker: &mut JobTracker, block: &BlockView) {
    for tx in &block.txs {
        for event in &tx.events {
            let Some(key) = key_of(context, event).filter(|_| tx.code == 0) else {
                continue;
            };
            match record_one(context, &key, tx).await {
                Ok(true) => tracker.note(key, Progress::Done { height: tx.height }),
                Ok(false) => {}
                Err(error) => warn!(%key, %error, "can't record a roll-up"),
            }
        }
    }
}

/// Returns the key of the roll-up that an event reports, if this relayer signs for its group.
fn key_of(context: &Context, event: &Event) -> Option<Key> {
    if event.kind != "wasm-rolled_up" {
        return None;
    }
    let group = event.attribute("_contract_address")?;
    context.accounts.own(group)?;
    Some(Key {
        chain: context.client.chain_id().to_owned(),
        group: group.to_owned(),
        subject: event.attribute("mirror")?.parse().ok()?,
        kind: Kind::RollUp,
    })
}

/// Returns false if the transaction isn't one of this relayer's batches, or if the roll-up is recorded elsewhere.
async fn record_one(context: &Context, key: &Key, tx: &TxResult) -> Result<bool, StoreError> {
    let batch_key = Key {
        kind: Kind::CarryBallots,
        ..key.clone()
    };
    let mut store = context.store.read().await?;
    let batch = store.jobs().lookup(&batch_key.to_string()).await?;
    store.cancel().await?;
    let Some(batch) = batch else {
        return Ok(false);
    };
    let Some(signed) = batch.tx.filter(|signed| signed.hash == tx.hash.to_string()) else {
        return Ok(false);
    };

    let text = key.to_string();
    let now = context.stamp();
    let new = NewJob {
        key: text.clone(),
        kind: key.kind.as_str().to_owned(),
        group: key.group.clone(),
        proposal: Some(key.subject),
        not_before: now,
    };
    let mut store = context.store.begin_light().await?;
    let planned = store.jobs().plan(new, now).await?;
    if let Planned::Known(known) = planned {
        // A running job reports its own result.
        if matches!(known.state, JobState::Running | JobState::Done) {
            store.cancel().await?;
            return Ok(false);
        }
        store.jobs().reopen(&text, now, now).await?;
    }
    let claimed = store.jobs().claim(&text, now).await?;
    store.jobs().signed(&text, &signed, now).await?;
    store.jobs().finish(&text, now).await?;
    store.save().await?;

    if let Some(vote) = UpstreamVote::in_own_transaction(context, key, &tx.events) {
        let reporting = vote.report(context, key, tx.height);
        reporting.instrument(span(key, claimed.attempts)).await;
    }
    let lag = Duration::from_secs(context.clock.now().saturating_sub(batch.not_before));
    let blocks = tx.height.saturating_sub(signed.from_height);
    context.metrics.observe_roll_up(lag, blocks);
    Ok(true)
}
