//! Limits the concurrency and the rate of outgoing requests to a node.

use std::num::NonZeroU32;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep_until};

/// The maximum number of concurrent queries to a node. A lower rate limit also lowers this.
const MAX_READS: u32 = 16;
/// The same limit for writers. Each transaction takes three or four requests in a row.
const MAX_WRITES: u32 = 48;
/// Extra spacing between requests, in percent, because they don't arrive as evenly as they are sent.
const MARGIN_PERCENT: u32 = 20;

/// The queue in which a request waits.
#[derive(Debug, Clone, Copy)]
pub(super) enum Lane {
    /// State queries.
    Reads,
    /// Every request needed to send a transaction, so that queries can't delay a vote.
    Writes,
    /// Block requests. Everything else depends on them, so their concurrency is unlimited.
    Blocks,
}

/// The concurrency and rate limits of one node.
#[derive(Debug)]
pub(super) struct RateLimiter {
    reads: Semaphore,
    writes: Semaphore,
    spacing: Option<Throttle>,
}

/// Spaces requests evenly to stay within a rate limit.
#[derive(Debug)]
struct Throttle {
    /// The minimum time between two requests.
    interval: Duration,
    /// The earliest time for the next request.
    next: Mutex<Instant>,
}

impl Throttle {
    fn of(max_per_second: NonZeroU32) -> Self {
        let even = Duration::from_secs(1) / max_per_second.get();
        Self {
            interval: even.saturating_add(even / 100 * MARGIN_PERCENT),
            next: Mutex::new(Instant::now()),
        }
    }

    /// Waits until a request may be sent, and returns that instant.
    ///
    /// The next interval starts then, so requests that were delayed together aren't sent in a burst. There is no queue,
    /// because a future that is no longer polled would keep its place in it.
    async fn wait(&self) -> Instant {
        loop {
            let until = {
                let mut next = self.next.lock().unwrap_or_else(PoisonError::into_inner);
                let now = Instant::now();
                if *next <= now {
                    *next = now + self.interval;
                    return now;
                }
                *next
            };
            sleep_until(until).await;
        }
    }
}

impl RateLimiter {
    /// Creates a limiter. Without `max_per_second`, it limits only concurrency.
    pub(super) fn at(max_per_second: Option<NonZeroU32>) -> Self {
        let slots = |usual: u32| {
            let at_once = max_per_second.map_or(usual, |most| most.get().min(usual));
            Semaphore::new(usize::try_from(at_once).unwrap_or(1))
        };
        Self {
            reads: slots(MAX_READS),
            writes: slots(MAX_WRITES),
            spacing: max_per_second.map(Throttle::of),
        }
    }

    /// Waits for a concurrency permit in this lane, which is held until it is dropped.
    pub(super) async fn acquire(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        // The semaphores are never closed.
        match lane {
            Lane::Reads => self.reads.acquire().await.ok(),
            Lane::Writes => self.writes.acquire().await.ok(),
            Lane::Blocks => None,
        }
    }

    /// Waits until the rate limit allows another request. Every request must call this, whatever its lane.
    pub(super) async fn throttle(&self) {
        if let Some(spacing) = &self.spacing {
            spacing.wait().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn concurrent_reads_are_capped_at_sixteen_or_the_rate_limit() {
        for (max_per_second, at_once) in [(None, 16), (NonZeroU32::new(5), 5)] {
            let limiter = RateLimiter::at(max_per_second);
            let mut held = Vec::new();
            for _ in 0..at_once {
                held.push(limiter.acquire(Lane::Reads).now_or_never().unwrap());
            }
            assert!(limiter.acquire(Lane::Reads).now_or_never().is_none());
            assert!(limiter.acquire(Lane::Writes).now_or_never().is_some());
            held.pop();
            assert!(limiter.acquire(Lane::Reads).now_or_never().is_some());
        }
    }

    #[tokio::test]
    async fn requests_never_exceed_the_nodes_rate_limit() {
        let spacing = Throttle::of(NonZeroU32::new(1_000).unwrap());
        spacing.wait().await;
        let mut put_aside = Box::pin(spacing.wait());
        let at_once = put_aside.as_mut().now_or_never();
        let all = join_all((0..50).map(|_| spacing.wait()));
        let busy = async {
            // Block the thread, as an overloaded machine would, so that no request is sent meanwhile.
            std::thread::sleep(Duration::from_millis(10));
        };
        let (mut left, ()) = tokio::join!(all, busy);
        left.push(match at_once {
            Some(at) => at,
            None => put_aside.await,
        });
        left.sort_unstable();
        for pair in left.windows(2) {
            assert!(pair[1] - pair[0] >= Duration::from_micros(1_200));
        }
    }
}
