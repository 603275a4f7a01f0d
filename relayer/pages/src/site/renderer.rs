//! Runs page handlers on blocking threads. A page's cost grows with its group, and the async threads also relay votes.

use std::num::NonZeroUsize;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::{Duration, Instant};

use folkmoot_server::{ClientAddr, ClientQueues, ClientTurn, KnownMember, QueueFull};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};

/// One slow page must not keep all other visitors waiting, even on a single processor.
const MIN_THREADS: usize = 2;

/// How long a page keeps its thread while it waits. Most waits are for a query, which takes less time than changing threads.
const MAX_WAIT_ON_THREAD: Duration = Duration::from_millis(10);

/// Limits the pages that wait on their threads, because each thread takes memory.
static WAITING_THREADS: Semaphore = Semaphore::const_new(16);

pub(crate) struct Renderer {
    clients: ClientQueues,
    threads: Arc<Semaphore>,
}

impl Renderer {
    pub(crate) fn new() -> Self {
        let processors = thread::available_parallelism().map_or(1, NonZeroUsize::get);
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
pub async fn poll_on_blocking_threads<T: Send + 'static>(
    future: impl Future<Output = T> + Send + 'static,
    permits: impl Send + 'static,
) -> Option<T> {
    let (mut future, mut permits) = (Box::pin(future), Some(permits));
    let woken = Arc::new(Woken::default());
    loop {
        let signal = Arc::clone(&woken);
        let permits = permits.take();
        let polling = tokio::task::spawn_blocking(move || {
            let poll = poll_for_a_while(future.as_mut(), &signal, permits);
            (poll, future)
        });
        future = match polling.await.ok()? {
            (Poll::Ready(output), _) => return Some(output),
            (Poll::Pending, future) => future,
        };
        while !woken.take() {
            woken.task.notified().await;
        }
    }
}

/// Polls the future on this thread, and again each time that it is woken within [`MAX_WAIT_ON_THREAD`].
fn poll_for_a_while<F: Future>(
    mut future: Pin<&mut F>,
    woken: &Arc<Woken>,
    permits: impl Send,
) -> Poll<F::Output> {
    let waker = Waker::from(Arc::clone(woken));
    let mut context = Context::from_waker(&waker);
    let mut poll = future.as_mut().poll(&mut context);
    drop(permits);
    let Ok(_waiting) = WAITING_THREADS.try_acquire() else {
        return poll;
    };
    let deadline = Instant::now() + MAX_WAIT_ON_THREAD;
    woken.set_thread(Some(thread::current()));
    while poll.is_pending()
        && let Some(left) = deadline.checked_duration_since(Instant::now())
    {
        if woken.take() {
            poll = future.as_mut().poll(&mut context);
        } else {
            thread::park_timeout(left);
        }
    }
    woken.set_thread(None);
    poll
}

/// Wakes a page, whether it waits on a thread or in its request's task.
#[derive(Default)]
struct Woken {
    is_woken: AtomicBool,
    thread: Mutex<Option<Thread>>,
    task: Notify,
}

impl Woken {
    /// Returns whether the page was woken since the last call.
    fn take(&self) -> bool {
        self.is_woken.swap(false, Ordering::SeqCst)
    }

    fn set_thread(&self, thread: Option<Thread>) {
        *self.thread.lock().unwrap_or_else(PoisonError::into_inner) = thread;
    }
}

impl Wake for Woken {
    fn wake(self: Arc<Self>) {
        self.is_woken.store(true, Ordering::SeqCst);
        let thread = self
            .thread
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone();
        match thread {
            Some(thread) => thread.unpark(),
            None => self.task.notify_one(),
        }
    }
}
