//! Ballots that planning does not see, since their group is followed no longer, or it or their proposal can't be read: nobody
//! here carries them, and their receipts have to say so.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_group::msg::SignedBallot;
use folkmoot_plan::Refused;
use folkmoot_store::Ballot;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use super::unread::is_of_the_group;
use super::{Contract, Heartbeat};
use crate::duty::{Context, DutyError, Reason, Said, settle, stands_already};

/// Until the first look, so that all groups have been named by then, and from one to the next.
const PAUSE: Duration = Duration::from_secs(60);
/// Seconds after its expiry by which planning has ended any ballot that it sees.
const OVERDUE: u64 = 3_600;
/// Proposals, and ballots of each, that are looked at together.
const PAGE: u32 = 500;

/// Looks again and again until it is told to stop.
pub(super) async fn watch(context: Context, stop: CancellationToken) -> Result<(), Infallible> {
    let watching = async {
        loop {
            context.clock.sleep(PAUSE).await;
            if let Err(error) = look(&context, &context.pulse.now()).await {
                warn!(%error, "stray ballots are looked at later");
            }
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

async fn look(context: &Context, now: &Heartbeat) -> Result<(), DutyError> {
    let mut mark = 0;
    loop {
        let mut store = context.store.read().await?;
        let waiting = store.ballots().waiting(mark, PAGE).await?;
        store.cancel().await?;
        let Some(last) = waiting.last() else {
            return Ok(());
        };
        mark = last.mark;
        for one in &waiting {
            let is_old = one.since.saturating_add(OVERDUE) <= now.chain_time;
            if is_old || !now.followed.contains(&one.group) {
                end(context, now, &one.group, one.proposal).await?;
            }
        }
    }
}

/// Ends the ballots on a proposal that won't be carried.
async fn end(
    context: &Context,
    now: &Heartbeat,
    group: &str,
    proposal: u64,
) -> Result<(), DutyError> {
    let mut store = context.store.read().await?;
    let ballots = store.ballots().waiting_for(group, proposal, PAGE).await?;
    store.cancel().await?;
    let contract = Contract::new(&context.client, group);
    let mut results = Vec::new();
    for ballot in ballots {
        let Some(reason) = reason(&ballot, now) else {
            continue;
        };
        let refused = Said::Refused {
            reason,
            height: None,
        };
        let stood = match stands_already(context, contract, &ballot).await {
            // a group that can't be read has nothing to say about it
            Err(DutyError::Retry(Reason::Chain(error))) if is_of_the_group(&error) => None,
            stood => stood?,
        };
        results.push((ballot.receipt, stood.unwrap_or(refused)));
    }
    if !results.is_empty() {
        info!(
            group,
            proposal,
            ballots = results.len(),
            "these won't be carried"
        );
        settle(context, results).await?;
    }
    Ok(())
}

/// Why a ballot won't be carried, once that is sure.
fn reason(ballot: &Ballot, now: &Heartbeat) -> Option<String> {
    // one that can't be read may lead to the ballot's group
    let are_all_known = now.started && now.unread.is_empty();
    let is_followed = now.followed.contains(&ballot.group);
    if are_all_known && !is_followed {
        return Some(format!(
            "this relayer does not follow group {} any more: hand the ballot in at another one",
            ballot.group
        ));
    }
    let signed = serde_json::from_value::<SignedBallot>(ballot.payload.clone());
    let expires = signed.map_or(0, |signed| signed.expires);
    let now = now.chain_time;
    let grace = if is_followed { OVERDUE } else { 0 };
    (expires.saturating_add(grace) <= now).then(|| Refused::Expired { expires, now }.to_string())
}
