//! Keeps slow work and waits for locks off the runtime's workers, which also relay votes and answer `/healthz`.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::{OnceLock, PoisonError, TryLockError, TryLockResult};
use std::task::{Context, Poll, Waker};
use std::time::{Duration, Instant};

use rayon_core::{ThreadPool, ThreadPoolBuilder};
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::Semaphore;
use tracing::Span;

/// Most locks are held for less than this, and then waiting is cheaper than handing the worker's tasks to another thread.
const SHORT_WAIT: Duration = Duration::from_micros(200);

/// Runs a function after moving this worker's other tasks to another thread. A single-threaded runtime has none to move them to.
pub(crate) fn offload<T>(work: impl FnOnce() -> T) -> T {
    match multi_thread_runtime() {
        Some(_) => tokio::task::block_in_place(work),
        None => work(),
    }
}

fn multi_thread_runtime() -> Option<Handle> {
    let runtime = Handle::try_current().ok()?;
    (runtime.runtime_flavor() == RuntimeFlavor::MultiThread).then_some(runtime)
}

pub(crate) fn offload_if<T>(is_slow: bool, work: impl FnOnce() -> T) -> T {
    if is_slow { offload(work) } else { work() }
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

/// Threads for work that allocates a lot. They start on first use.
///
/// Allocators keep freed memory for the thread that used it. `offload` runs on a different thread each time, so every
/// thread of the runtime would end up holding enough memory for the largest batch.
pub struct DedicatedThreads {
    name: &'static str,
    count: usize,
    /// `None` if the system refused more threads. The work then runs on the caller's.
    pool: OnceLock<Option<ThreadPool>>,
}

impl DedicatedThreads {
    pub fn new(name: &'static str, count: usize) -> Self {
        Self {
            name,
            count,
            pool: OnceLock::new(),
        }
    }

    /// Like `offload`, on one of these threads.
    pub fn run<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        let Some(runtime) = multi_thread_runtime() else {
            return work();
        };
        let span = Span::current();
        offload(|| match self.pool() {
            Some(pool) => pool.install(|| {
                let _runtime = runtime.enter();
                span.in_scope(work)
            }),
            None => work(),
        })
    }

    pub(crate) fn run_if<T: Send>(&self, is_slow: bool, work: impl FnOnce() -> T + Send) -> T {
        if is_slow { self.run(work) } else { work() }
    }

    /// Runs each poll of a future on one of these threads.
    pub async fn drive<T: Send>(&self, work: impl Future<Output = T> + Send) -> T {
        let mut work = pin!(work);
        poll_fn(|context| self.poll(work.as_mut(), context.waker())).await
    }

    fn poll<T: Send>(
        &self,
        work: Pin<&mut (dyn Future<Output = T> + Send + '_)>,
        waker: &Waker,
    ) -> Poll<T> {
        self.run(|| work.poll(&mut Context::from_waker(waker)))
    }

    fn pool(&self) -> Option<&ThreadPool> {
        let name = self.name;
        let start = || {
            let builder = ThreadPoolBuilder::new().num_threads(self.count);
            builder.thread_name(move |_| name.to_owned()).build().ok()
        };
        self.pool.get_or_init(start).as_ref()
    }
}

/// Limits how many heavy requests compute at the same time.
pub(crate) struct HeavyLimiter {
    permits: Semaphore,
    threads: DedicatedThreads,
}

impl HeavyLimiter {
    /// Lets heavy requests use half of the cores. With at least two permits, one slow request doesn't delay the next.
    pub fn new() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let count = (cores / 2).max(2);
        Self {
            permits: Semaphore::new(count),
            threads: DedicatedThreads::new("commons-request", count),
        }
    }

    /// Runs a request off the runtime's workers, holding a permit only while it is being polled.
    pub async fn run<T: Send>(&self, request: impl Future<Output = T> + Send) -> T {
        let mut request = Box::pin(request);
        loop {
            let permit = self.permits.acquire().await;
            let step = poll_fn(|context| {
                Poll::Ready(self.threads.poll(request.as_mut(), context.waker()))
            });
            if let Poll::Ready(output) = step.await {
                return output;
            }
            drop(permit);
            // The request has registered this task's waker.
            futures::pending!();
        }
    }
}
