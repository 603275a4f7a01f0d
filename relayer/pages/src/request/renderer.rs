//! Runs page handlers on blocking threads. A page's cost grows with its group, and the async threads also relay votes.

use std::num::NonZeroUsize;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};

use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};

use super::client_addr::{ClientAddr, KnownMember};
use super::client_queue::{ClientQueues, ClientTurn, QueueFull};

/// One slow page must not keep all other visitors waiting, even on a single processor.
const MIN_THREADS: usize = 2;

pub(crate) struct Renderer {
    clients: ClientQueues,
    threads: Arc<Semaphore>,
}

impl Renderer {
    pub(crate) fn new() -> Self {
        let processors = std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
        Self {
            clients: ClientQueues::default(),
            threads: Arc::new(Semaphore::new(processors.max(MIN_THREADS))),
        }
    }

    /// Waits for the client's earlier requests, and then for a free thread.
    pub(crate) async fn admit(
        &self,
        client: ClientAddr,
        member: Option<KnownMember>,
    ) -> Result<(ClientTurn, Option<OwnedSemaphorePermit>), QueueFull> {
        let turn = self.clients.enter_as(client.0, member).await?;
        let thread = Arc::clone(&self.threads).acquire_owned().await;
        Ok((turn, thread.ok()))
    }
}

/// Returns `None` if the future panics.
///
/// `permits` are released when the future first waits. A page may then be waiting for a block, or hold a database
/// connection that votes need, so it must neither keep others waiting nor queue again.
pub(crate) async fn poll_on_blocking_threads<T: Send + 'static>(
    future: impl Future<Output = T> + Send + 'static,
    permits: impl Send + 'static,
) -> Option<T> {
    let (mut future, mut permits) = (Box::pin(future), Some(permits));
    let woken = Arc::new(Woken(Notify::new()));
    loop {
        let (waker, permits) = (Waker::from(Arc::clone(&woken)), permits.take());
        let polling = tokio::task::spawn_blocking(move || {
            let poll = future.as_mut().poll(&mut Context::from_waker(&waker));
            drop(permits);
            (poll, future)
        });
        future = match polling.await.ok()? {
            (Poll::Ready(output), _) => return Some(output),
            (Poll::Pending, future) => future,
        };
        woken.0.notified().await;
    }
}

struct Woken(Notify);

impl Wake for Woken {
    fn wake(self: Arc<Self>) {
        self.0.notify_one();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn no_step_runs_on_the_async_thread_and_a_waiting_page_holds_no_permit() {
        let threads = Arc::new(Semaphore::new(1));
        let permit = Arc::clone(&threads).acquire_owned().await;
        let page = async move {
            let before = std::thread::current().id();
            assert_eq!(threads.available_permits(), 0);
            drop(threads.acquire().await);
            [before, std::thread::current().id()]
        };
        let used = poll_on_blocking_threads(page, permit).await.unwrap();
        assert!(!used.contains(&std::thread::current().id()));
    }
}
