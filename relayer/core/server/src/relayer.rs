//! Controls a running relayer.

use std::net::SocketAddr;
use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_engine::Handle;
use folkmoot_engine::links::Transport;
use folkmoot_engine::metrics::Metrics;
use folkmoot_engine::status::SharedStatus;
use folkmoot_protocol::links::Links;
use folkmoot_store::{Lock, Store};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use crate::error::ServerError;

/// A running relayer. Dropping it aborts all its tasks at once, as a power failure would.
pub struct Relayer {
    pub(crate) api: String,
    pub(crate) listen: SocketAddr,
    pub(crate) admin: SocketAddr,
    pub(crate) engine: Handle,
    pub(crate) links: Transport,
    pub(crate) tasks: AbortOnDropHandle<Result<(), String>>,
    /// Keeps a second relayer off the database.
    pub(crate) _lock: Option<Lock>,
}

impl std::fmt::Debug for Relayer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Relayer")
            .field("api", &self.api)
            .finish_non_exhaustive()
    }
}

impl Relayer {
    /// Returns the URL that members are served at, such as `http://127.0.0.1:8080`.
    pub fn api_url(&self) -> String {
        self.api.clone()
    }

    /// Returns the URL of the probes and metrics, such as `http://127.0.0.1:8081`.
    pub fn admin_url(&self) -> String {
        format!("http://{}", self.admin)
    }

    /// Returns the listening addresses for members and for the operator.
    pub fn addresses(&self) -> (SocketAddr, SocketAddr) {
        (self.listen, self.admin)
    }

    /// Returns the handle that controls the engine.
    pub const fn engine(&self) -> &Handle {
        &self.engine
    }

    /// Returns the links with groups on other sites.
    pub fn links(&self) -> &dyn Links {
        &self.links
    }

    /// Returns how far the engine has read the chain.
    pub fn chain_status(&self) -> &SharedStatus {
        &self.engine.context().pulse
    }

    /// Returns the database of jobs and receipts.
    pub fn store(&self) -> Arc<dyn Store> {
        Arc::clone(&self.engine.context().store)
    }

    /// Whether this process sends the transactions. Of several processes on one PostgreSQL database, one does.
    pub fn is_leader(&self) -> bool {
        self.engine.is_leader()
    }

    /// Returns the live Prometheus metrics.
    pub fn metrics(&self) -> &Metrics {
        &self.engine.context().metrics
    }

    /// Makes this account sign for the group from now on, and follows the group and its linked groups.
    ///
    /// # Errors
    /// The signer has no address on this chain, or the relayer has stopped.
    pub async fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), ServerError> {
        Ok(self.engine.operate(group, signer).await?)
    }

    /// Makes the relayer check for blocks now.
    ///
    /// # Errors
    /// The relayer has stopped.
    pub async fn nudge(&self) -> Result<(), ServerError> {
        Ok(self.engine.nudge().await?)
    }

    /// Returns when all blocks are read and no job or order is due. A failed job or an unreadable group that is waiting for a
    /// retry is not due.
    ///
    /// # Errors
    /// The relayer has stopped.
    pub async fn settle(&self) -> Result<(), ServerError> {
        Ok(self.engine.settle().await?)
    }

    /// Returns when only a new block or the clock can make the relayer do more: it has read all blocks, and all that is due is
    /// done, or waits for a broadcast transaction to be included.
    ///
    /// Use this instead of [`Relayer::settle`] when the caller makes the blocks. It does not return while the node is unreachable.
    ///
    /// # Errors
    /// The relayer has stopped.
    pub async fn idle(&self) -> Result<(), ServerError> {
        Ok(self.engine.idle().await?)
    }

    /// Returns the first time after the last block, and before `limit`, at which a job may become due.
    ///
    /// # Errors
    /// The relayer has stopped.
    pub async fn next_deadline(&self, limit: u64) -> Result<Option<u64>, ServerError> {
        Ok(self.engine.next_deadline(limit).await?)
    }

    /// Stops the relayer, giving running jobs a moment to finish.
    ///
    /// # Errors
    /// It had already stopped because of an error.
    pub async fn stop(self) -> Result<(), ServerError> {
        self.stopper().cancel();
        self.ended().await
    }

    /// Waits until the relayer stops. It stops by itself only after an error.
    ///
    /// # Errors
    /// The error that stopped it.
    pub async fn ended(self) -> Result<(), ServerError> {
        match self.tasks.await {
            Ok(ended) => ended.map_err(ServerError::Ended),
            Err(broken) => Err(ServerError::Ended(broken.to_string())),
        }
    }

    /// Returns a token that stops the relayer when it is cancelled.
    pub fn stopper(&self) -> CancellationToken {
        self.engine.stop_token()
    }
}
