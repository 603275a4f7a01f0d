//! Keeps slow work and waits for locks off the runtime's workers, which also relay votes and answer `/healthz`.

use std::future::poll_fn;
use std::pin::pin;
use std::sync::{PoisonError, TryLockError, TryLockResult};
use std::task::Poll;
use std::time::{Duration, Instant};

use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::Semaphore;

/// Most locks are held for less than this, and then waiting is cheaper than handing the worker's tasks to another thread.
const SHORT_WAIT: Duration = Duration::from_micros(200);

/// Runs a function after moving this worker's other tasks to another thread. A single-threaded runtime has none to move them to.
pub(crate) fn offload<T>(work: impl FnOnce() -> T) -> T {
    match Handle::try_current().map(|runtime| runtime.runtime_flavor()) {
        Ok(RuntimeFlavor::MultiThread) => tokio::task::block_in_place(work),
        _ => work(),
    }
}

pub(crate) fn offload_if<T>(is_slow: bool, work: impl FnOnce() -> T) -> T {
    match is_slow {
        true => offload(work),
        false => work(),
    }
}

/// Offloads each poll of a future.
pub(crate) async fn offloaded<F: Future>(work: F) -> F::Output {
    let mut work = pin!(work);
    poll_fn(|context| offload(|| work.as_mut().poll(context))).await
}

/// Takes a lock, and offloads any long wait for it. Poisoning is ignored.
pub(crate) fn lock<G>(
    try_lock: impl Fn() -> TryLockResult<G>,
    wait: impl FnOnce() -> Result<G, PoisonError<G>>,
) -> G {
    let mut since = None;
    loop {
        match try_lock() {
            Ok(guard) => return guard,
            Err(TryLockError::Poisoned(error)) => return error.into_inner(),
            Err(TryLockError::WouldBlock) => {}
        }
        if since.get_or_insert_with(Instant::now).elapsed() > SHORT_WAIT {
            return offload(wait).unwrap_or_else(PoisonError::into_inner);
        }
        std::thread::yield_now();
    }
}

/// Limits how many heavy requests compute at the same time.
pub(crate) struct HeavyLimiter(Semaphore);

impl HeavyLimiter {
    /// Lets heavy requests use half of the cores. With at least two permits, one slow request doesn't delay the next.
    pub fn new() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Self(Semaphore::new((cores / 2).max(2)))
    }

    /// Runs a request off the runtime's workers, holding a permit only while it is being polled.
    pub async fn run<F: Future>(&self, request: F) -> F::Output {
        let mut request = Box::pin(request);
        loop {
            let permit = self.0.acquire().await;
            let step = poll_fn(|context| Poll::Ready(offload(|| request.as_mut().poll(context))));
            if let Poll::Ready(output) = step.await {
                return output;
            }
            drop(permit);
            // The request has registered this task's waker.
            futures::pending!();
        }
    }
}
