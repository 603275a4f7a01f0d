//! Sorts requests by urgency, and limits how many of each kind run at once.

use std::num::NonZeroU32;

use tokio::sync::{Semaphore, SemaphorePermit};

/// The maximum number of concurrent queries to a node. A lower rate limit also lowers this.
const MAX_READS: u32 = 16;
/// The same limit for writers. Each transaction takes three or four requests in a row.
const MAX_WRITES: u32 = 48;

/// The queue in which a request waits. Under a rate limit, blocks, writes and jobs go first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    /// Following the chain's head. Everything else depends on that, so the concurrency is unlimited.
    Blocks,
    /// Every request needed to send a transaction, so that queries can't delay a vote.
    Writes,
    /// The queries that a job with a deadline depends on.
    Jobs,
    /// Other queries.
    Reads,
    /// Work that no job waits for. It goes last, is sent in batches, and reuses the blocks that other lanes have read.
    Background,
}

/// The concurrency limits of one node.
#[derive(Debug)]
pub(super) struct ConcurrencyLimiter {
    reads: Semaphore,
    writes: Semaphore,
    jobs: Semaphore,
    background: Semaphore,
}

impl ConcurrencyLimiter {
    /// No lane gets more permits than `max_per_second`.
    pub(super) fn at(max_per_second: Option<NonZeroU32>) -> Self {
        let slots = |usual: u32| {
            let at_once = max_per_second.map_or(usual, |most| most.get().min(usual));
            Semaphore::new(usize::try_from(at_once).unwrap_or(1))
        };
        Self {
            reads: slots(MAX_READS),
            writes: slots(MAX_WRITES),
            jobs: slots(MAX_READS),
            background: slots(MAX_READS),
        }
    }

    /// Waits for a concurrency permit in this lane, which is held until it is dropped.
    pub(super) async fn acquire(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        // The semaphores are never closed.
        match lane {
            Lane::Reads => self.reads.acquire().await.ok(),
            Lane::Writes => self.writes.acquire().await.ok(),
            Lane::Jobs => self.jobs.acquire().await.ok(),
            Lane::Background => self.background.acquire().await.ok(),
            Lane::Blocks => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[tokio::test]
    async fn concurrent_reads_are_capped_at_sixteen_or_the_rate_limit() {
        for (max_per_second, at_once) in [(None, 16), (NonZeroU32::new(5), 5)] {
            let limiter = ConcurrencyLimiter::at(max_per_second);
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
}
