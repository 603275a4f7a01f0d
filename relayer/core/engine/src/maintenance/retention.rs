//! Deletes old jobs and receipts, so that the database stops growing.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_store::StoreError;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use crate::context::Context;

const INTERVAL: Duration = Duration::from_secs(3_600);
/// How long a job is kept after it was completed or abandoned, in seconds.
const JOB_RETENTION: u64 = 30 * 86_400;
/// How long a receipt is kept after its ballot or order was submitted or rejected, in seconds.
const RECEIPT_RETENTION: u64 = 90 * 86_400;
/// Rows deleted per table and transaction. It is small, so that other writers don't have to wait.
const BATCH_SIZE: u32 = 500;

/// Cleans up periodically until `stop` is cancelled.
pub(crate) async fn watch(context: Context, stop: CancellationToken) -> Result<(), Infallible> {
    let watching = async {
        loop {
            match delete_expired(&context).await {
                Ok(0) => {}
                Ok(forgotten) => info!(forgotten, "deleted old records"),
                Err(error) => warn!(%error, "can't delete old records"),
            }
            context.clock.sleep(INTERVAL).await;
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

/// Deletes all expired rows, and returns their number.
async fn delete_expired(context: &Context) -> Result<u64, StoreError> {
    // A local clock that runs ahead must not expire anything early.
    let now = context.clock.now().min(context.pulse.chain_time());
    let mut forgotten = 0_u64;
    loop {
        let mut store = context.store.begin().await?;
        let jobs = now.saturating_sub(JOB_RETENTION);
        let jobs = store.jobs().forget(jobs, BATCH_SIZE).await?;
        let ballots = now.saturating_sub(RECEIPT_RETENTION);
        let ballots = store.ballots().forget(ballots, BATCH_SIZE).await?;
        let orders = now.saturating_sub(RECEIPT_RETENTION);
        let orders = store.orders().forget(orders, BATCH_SIZE).await?;
        store.save().await?;
        let portion = jobs.saturating_add(ballots).saturating_add(orders);
        if portion == 0 {
            return Ok(forgotten);
        }
        forgotten = forgotten.saturating_add(portion);
    }
}
