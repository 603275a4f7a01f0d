//! Decides which of the processes that share a PostgreSQL database sends transactions.
//!
//! Every process follows the chain and accepts signed messages. Only the leader runs jobs and submits what all of them have
//! stored. Two leaders would waste fees but do no harm, because every job checks the contract first. So a leader that
//! can't reach the database carries on until it learns that another process has taken over.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_store::AdvisoryLock;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::{debug, info};

/// How often the leader renews its lock and the others try to take it. This is real time, like the database's timeout.
const INTERVAL: Duration = Duration::from_millis(500);

/// This process's current role. Clones share it.
#[derive(Clone)]
pub(crate) struct Leadership {
    is_leader: watch::Sender<bool>,
    is_shared: bool,
}

fn log_role(is_leader: bool) {
    if is_leader {
        info!(is_leader, "leading: this process sends the transactions");
    } else {
        info!(
            is_leader,
            "standing by: another process sends the transactions"
        );
    }
}

impl Leadership {
    /// Makes a first attempt at the lock. Without a lock, this is the only process and always leads.
    pub(crate) async fn begin(lock: Option<&mut AdvisoryLock>) -> Self {
        let is_shared = lock.is_some();
        let is_leader = match lock {
            Some(lock) => lock.try_hold().await.unwrap_or(false),
            None => true,
        };
        if is_shared {
            log_role(is_leader);
        }
        Self {
            is_leader: watch::Sender::new(is_leader),
            is_shared,
        }
    }

    pub(crate) fn is_leader(&self) -> bool {
        *self.is_leader.borrow()
    }

    /// Whether other processes may write to the database, so that it has to be polled.
    pub(crate) fn is_shared(&self) -> bool {
        self.is_shared
    }

    /// Resolves when the role differs from `was_leader`.
    pub(crate) async fn changed(&self, was_leader: bool) {
        drop(
            self.is_leader
                .subscribe()
                .wait_for(|is| *is != was_leader)
                .await,
        );
    }

    /// Competes for the lock until `stop` is cancelled.
    pub(crate) async fn watch(
        self,
        mut lock: AdvisoryLock,
        stop: CancellationToken,
    ) -> Result<(), Infallible> {
        let competing = async {
            loop {
                match lock.try_hold().await {
                    Ok(is_leader) if is_leader != self.is_leader() => {
                        log_role(is_leader);
                        self.is_leader.send_replace(is_leader);
                    }
                    Ok(_) => {}
                    Err(error) => debug!(%error, "can't check which process leads"),
                }
                tokio::time::sleep(INTERVAL).await;
            }
        };
        stop.run_until_cancelled(competing).await;
        Ok(())
    }
}
