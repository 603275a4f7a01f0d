//! Closes the receipts of ballots that the planner can't see, because their group is no longer followed, or the group
//! or proposal can't be read. This relayer will never submit them.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_api::msg::SignedBallot;
use folkmoot_plan::Refused;
use folkmoot_store::Ballot;
use serde::Deserialize;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use crate::context::Context;
use crate::contract::Contract;
use crate::groups::pending_ballots;
use crate::jobs::{JobError, Reason, ReceiptResult, recorded_if_sent, save_results};
use crate::leadership::Leadership;
use crate::status::ChainStatus;

/// The interval between sweeps. The first sweep waits too, so that all groups are registered by then.
const INTERVAL: Duration = Duration::from_secs(60);
/// Seconds after expiry by which the planner has closed any ballot that it can see.
const OVERDUE: u64 = 3_600;
/// The most ballots of one proposal that a sweep looks at.
const MAX_BALLOTS: u32 = 500;

/// Sweeps periodically until `stop` is cancelled.
pub(crate) async fn watch(
    context: Context,
    role: Leadership,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let watching = async {
        loop {
            context.clock.sleep(INTERVAL).await;
            if role.is_leader()
                && let Err(error) = sweep(&context, &context.pulse.now()).await
            {
                warn!(%error, "can't check for orphaned ballots; will retry");
            }
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

async fn sweep(context: &Context, now: &ChainStatus) -> Result<(), JobError> {
    for one in pending_ballots(context).await? {
        let is_old = one.since.saturating_add(OVERDUE) <= now.chain_time;
        if is_old || !context.follows(&one.group) {
            close_ballots(context, now, &one.group, one.proposal).await?;
        }
    }
    Ok(())
}

/// Closes those of a proposal's ballots that will never be submitted.
async fn close_ballots(
    context: &Context,
    now: &ChainStatus,
    group: &str,
    proposal: u64,
) -> Result<(), JobError> {
    let mut store = context.store.read().await?;
    let ballots = store
        .ballots()
        .waiting_for(group, proposal, MAX_BALLOTS)
        .await?;
    store.cancel().await?;
    let contract = Contract::new(&context.client, group);
    let mut results = Vec::new();
    for ballot in ballots {
        let Some(reason) = reason(&ballot, now) else {
            continue;
        };
        let refused = ReceiptResult::Refused {
            reason,
            height: None,
        };
        let recorded = match recorded_if_sent(context, contract, &ballot).await {
            // An unreadable group can't confirm the ballot.
            Err(JobError::Retry(Reason::Chain(error))) if error.is_contract_error() => None,
            recorded => recorded?,
        };
        results.push((ballot.receipt, recorded.unwrap_or(refused)));
    }
    if !results.is_empty() {
        info!(
            group,
            proposal,
            ballots = results.len(),
            "these ballots won't be submitted"
        );
        save_results(context, results).await?;
    }
    Ok(())
}

/// Returns why a ballot will never be submitted, once that is certain.
fn reason(ballot: &Ballot, now: &ChainStatus) -> Option<String> {
    // An unreadable group might be linked to the ballot's group.
    let are_all_known = now.started && now.unread.is_empty();
    let is_followed = now.followed.contains(&ballot.group);
    if are_all_known && !is_followed {
        return Some(format!(
            "this relayer does not follow group {} any more: hand the ballot in at another one",
            ballot.group
        ));
    }
    let signed = SignedBallot::deserialize(&ballot.payload);
    let expires = signed.map_or(0, |signed| signed.expires);
    let now = now.chain_time;
    let grace = if is_followed { OVERDUE } else { 0 };
    (expires.saturating_add(grace) <= now).then(|| Refused::Expired { expires, now }.to_string())
}
