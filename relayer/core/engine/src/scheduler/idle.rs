//! Notifies callers of [`crate::Handle::idle`] when only a new block or the clock can make the engine do more.

use tokio::sync::{oneshot, watch};

use crate::accounts::Accounts;

/// The callers that wait for the relayer to become idle.
pub(super) struct IdleWaiters {
    waiters: Vec<oneshot::Sender<()>>,
    accounts: Accounts,
    /// How many tasks are submitting signed orders.
    order_tasks: watch::Receiver<usize>,
}

impl IdleWaiters {
    pub(super) fn new(accounts: Accounts, order_tasks: watch::Receiver<usize>) -> Self {
        Self {
            waiters: Vec::new(),
            accounts,
            order_tasks,
        }
    }

    pub(super) fn push(&mut self, waiter: oneshot::Sender<()>) {
        self.waiters.push(waiter);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.waiters.is_empty()
    }

    /// Resolves when a task that the scheduler does not own may have stopped working.
    pub(super) async fn changed(&mut self) {
        tokio::select! {
            () = self.accounts.blocks().writer_blocked() => {}
            Ok(()) = self.order_tasks.changed() => {}
        }
    }

    /// Whether all running jobs and order tasks wait for a block after `height`. A task has at most one write at a
    /// time.
    pub(super) fn are_all_blocked(&self, jobs: usize, height: u64) -> bool {
        let tasks = jobs.saturating_add(*self.order_tasks.borrow());
        self.accounts.jobs_blocked_after(height) >= tasks
    }

    pub(super) fn notify(&mut self) {
        for waiter in self.waiters.drain(..) {
            // The caller may have given up.
            let _ = waiter.send(());
        }
    }
}
