//! Schedules background jobs and heavy requests.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_commons::Refusal;
use futures::future::BoxFuture;
use tracing::warn;

use super::Hub;
use crate::blocking::{DedicatedThreads, offloaded};

/// The longest delay before a failed background job is retried.
const MAX_BACKOFF: Duration = Duration::from_secs(30);

impl Hub {
    /// Runs the background jobs. Returns only if the writer task has died.
    pub fn run(&self) -> BoxFuture<'_, ()> {
        // Boxed so that it is compiled once, and not in every crate that runs a hub.
        Box::pin(self.work())
    }

    async fn work(&self) {
        let federate = || self.federation_client.sync();
        let bulk = DedicatedThreads::new("commons-bulk", 1);
        let project = || bulk.drive(self.projector.project());
        let flush_index = || bulk.drive(self.store.flush_index());
        let sync_sessions = || self.authenticator.sync_sessions();
        let work = async {
            let mut models = self.chain.subscribe();
            drop(models.wait_for(|model| model.now.at > 0).await);
            tokio::join!(
                self.every("concluding", Duration::from_secs(1), || self.conclude()),
                self.every("federating", Duration::from_secs(3), federate),
                self.every("projecting", Duration::from_millis(200), project),
                self.every("indexing", Duration::from_secs(1), flush_index),
                self.every("auditing", Duration::from_secs(1), || self.audit.flush()),
                self.every("syncing sessions", Duration::from_secs(1), sync_sessions),
                self.every("reconciling", Duration::from_secs(60), || self.maintain()),
            )
        };
        tokio::select! {
            _ = work => {}
            () = self.store.stopped() => {}
        }
    }

    /// Runs a job periodically, off the runtime's workers, and backs off while it fails.
    pub async fn every<F: Future<Output = Result<(), Refusal>>>(
        &self,
        job: &'static str,
        pause: Duration,
        work: impl Fn() -> F,
    ) {
        let mut backoff = Backoff::new(pause, MAX_BACKOFF.max(pause));
        loop {
            self.clock.sleep(backoff.step()).await;
            match offloaded(work()).await {
                Ok(()) => backoff.reset(),
                Err(error) => warn!(job, %error, "background job failed; will retry"),
            }
        }
    }

    /// Runs every background job once.
    ///
    /// # Errors
    /// The database or the node is unreachable. An unreachable peer is not an error.
    pub async fn settle(&self) -> Result<(), Refusal> {
        self.authenticator.sync_sessions().await?;
        self.federation_client.sync().await?;
        self.reconciler.conclude().await?;
        self.maintain().await?;
        self.store.flush_index().await?;
        self.audit.flush().await?;
        self.projector.project().await
    }

    /// Records the events that are due because a group has decided or a deadline has passed.
    ///
    /// # Errors
    /// The database or the node is unreachable.
    pub async fn conclude(&self) -> Result<(), Refusal> {
        self.reconciler.conclude().await
    }

    /// Runs the slow periodic checks and clean-ups, and then signs a checkpoint.
    async fn maintain(&self) -> Result<(), Refusal> {
        self.reconciler.check_proofs().await?;
        self.reconciler.dispute_unmatched_payments().await?;
        self.members.erase_departed().await?;
        self.audit.prune().await?;
        self.authenticator.prune_sessions().await?;
        self.members.rewrap_keys().await?;
        self.checkpoints.update().await
    }

    /// Runs a request that may compute for more than a millisecond, such as a search, off the runtime's workers.
    ///
    /// Only a few such requests compute at once, and the others queue. A request that waits for the database or another server
    /// doesn't count. Calls must not be nested.
    pub async fn run_heavy<T: Send>(&self, request: impl Future<Output = T> + Send) -> T {
        self.heavy.run(request).await
    }
}
