//! Finds out what happened to a job that was running before a restart.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{TxHash, TxOutcome, TxResult, tx_outcome};
use folkmoot_plan::{Key, Kind};
use folkmoot_store::{Ballot, BallotFilter, BallotState, Job, PageRequest, SignedTx};
use tracing::{info, warn};

use super::error::JobError;
use super::results::{decode_results, pair_results, save_results};
use super::upstream_vote::UpstreamVote;
use crate::context::Context;

const PAGE: u32 = 500;
/// The first and longest delays while the node or the database is unavailable.
const BACKOFF: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(5));

/// Records the ballot results of a job's last transaction, if it is in a block. Its other effects show in contract
/// state.
///
/// A transaction that is still pending isn't awaited. The next attempt checks the contract first and signs with the
/// same account and sequence number, so only one of the two can be included. If both do run, one after the other, the
/// second finds nothing to do.
pub(crate) async fn recover(context: &Context, job: &Job) {
    let mut backoff = Backoff::new(BACKOFF.0, BACKOFF.1);
    loop {
        match check_transaction(context, job).await {
            Ok(()) => return,
            Err(error) if error.is_retry() => {
                let wait = backoff.step();
                warn!(%error, wait_ms = wait.as_millis(), "transaction lookup failed; retrying");
                context.clock.sleep(wait).await;
            }
            Err(error) => {
                warn!(%error, "can't look up the transaction; relying on the contract's state");
                return;
            }
        }
    }
}

async fn check_transaction(context: &Context, job: &Job) -> Result<(), JobError> {
    let hash = job.tx.as_ref().map(|tx| (tx, tx.hash.parse::<TxHash>()));
    let Some((tx, Ok(hash))) = hash else {
        return Ok(());
    };
    let fate = tx_outcome(&context.client, hash, tx.from_height, tx.timeout_height).await;
    let is_included = matches!(fate, Ok(TxOutcome::Included(_)));
    info!(%hash, is_included, "looked for a transaction from before the restart");
    match fate {
        Ok(TxOutcome::Included(found)) => {
            context.mark_paid(&tx.hash).await;
            if let Ok(key) = job.key.parse::<Key>()
                && key.kind == Kind::RollUp
                && let Some(vote) = UpstreamVote::in_own_transaction(context, &key, &found.events)
            {
                vote.report(context, &key, found.height).await;
            }
            let has_ballot_results = job.kind == Kind::CarryBallots.as_str() && found.code == 0;
            if has_ballot_results {
                write_results(context, job, tx, &found).await
            } else {
                Ok(())
            }
        }
        Ok(TxOutcome::Pending | TxOutcome::Lost) => Ok(()),
        Err(error) if error.is_block_gone() => Ok(()),
        Err(error) => Err(error.into()),
    }
}

async fn write_results(
    context: &Context,
    job: &Job,
    tx: &SignedTx,
    found: &TxResult,
) -> Result<(), JobError> {
    let ballots = carried_by(context, job, tx).await?;
    let results = match decode_results(&tx.hash, &found.data, tx.place, ballots.len()) {
        Ok(results) => results,
        Err(error) => {
            warn!(%error, "can't recover the ballots' results; relying on the group's state");
            return Ok(());
        }
    };
    let contract = context.contract(&job.group);
    let outcome = pair_results(contract, &ballots, results, found.height).await?;
    save_results(context, outcome).await
}

/// Returns a transaction's ballots in their order there, which is their order of arrival.
async fn carried_by(context: &Context, job: &Job, tx: &SignedTx) -> Result<Vec<Ballot>, JobError> {
    let filter = BallotFilter {
        state: Some(BallotState::Received),
        group: Some(job.group.clone()),
        proposal: job.proposal,
    };
    let mut found = Vec::new();
    let mut page = PageRequest::first(PAGE);
    let mut store = context.store.read().await?;
    loop {
        let part = store.ballots().list(&filter, page).await?;
        let is_its = |ballot: &Ballot| ballot.tx.as_ref().is_some_and(|its| its.hash == tx.hash);
        found.extend(part.items.into_iter().filter(is_its));
        match part.next {
            Some(mark) => page = page.after(mark),
            None => break,
        }
    }
    store.cancel().await?;
    Ok(found)
}
