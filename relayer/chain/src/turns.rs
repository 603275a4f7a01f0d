//! Whose turn it is to ask a node: some at once, and no more a second than the node takes.

use std::num::NonZeroU32;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep_until};

/// Questions that a node has at once; no more than it takes a second, if it has a limit.
const READS: u32 = 16;
/// The same for writers, each of whose transactions takes three or four requests in a row.
const WRITES: u32 = 48;
/// Requests are this much further apart than the limit says, in per cent: they don't arrive as evenly as they leave.
const SPARE_PERCENT: u32 = 20;

/// Whom a request queues with.
#[derive(Debug, Clone, Copy)]
pub(super) enum Lane {
    /// Questions about state.
    Reads,
    /// All that it takes to send a transaction: no reading keeps a vote from going up.
    Writes,
    /// Blocks, by which everybody goes: nothing keeps them waiting.
    Blocks,
}

/// The turns at one node.
#[derive(Debug)]
pub(super) struct Turns {
    reads: Semaphore,
    writes: Semaphore,
    pace: Option<Pace>,
}

/// How requests are spread where a node has a limit.
#[derive(Debug)]
struct Pace {
    /// From one to the next.
    apart: Duration,
    /// When the next may leave.
    next: Mutex<Instant>,
}

impl Pace {
    fn of(most_a_second: NonZeroU32) -> Self {
        let even = Duration::from_secs(1) / most_a_second.get();
        Self {
            apart: even.saturating_add(even / 100 * SPARE_PERCENT),
            next: Mutex::new(Instant::now()),
        }
    }

    /// Waits until a request may leave, and gives the instant at which it does. The next is counted from there, so that those
    /// that were held up together don't leave together. Nobody has a place in a queue, which one that is put aside would keep.
    async fn leave(&self) -> Instant {
        loop {
            let until = {
                let mut next = self.next.lock().unwrap_or_else(PoisonError::into_inner);
                let now = Instant::now();
                if *next <= now {
                    *next = now + self.apart;
                    return now;
                }
                *next
            };
            sleep_until(until).await;
        }
    }
}

impl Turns {
    /// The turns at a node that takes so many requests a second, or any number.
    pub(super) fn at(most_a_second: Option<NonZeroU32>) -> Self {
        let slots = |usual: u32| {
            let at_once = most_a_second.map_or(usual, |most| most.get().min(usual));
            Semaphore::new(usize::try_from(at_once).unwrap_or(1))
        };
        Self {
            reads: slots(READS),
            writes: slots(WRITES),
            pace: most_a_second.map(Pace::of),
        }
    }

    /// Waits until there is room for another request in a lane, which has it until this is dropped.
    pub(super) async fn room(&self, lane: Lane) -> Option<SemaphorePermit<'_>> {
        // they are never closed
        match lane {
            Lane::Reads => self.reads.acquire().await.ok(),
            Lane::Writes => self.writes.acquire().await.ok(),
            Lane::Blocks => None,
        }
    }

    /// Waits until the node takes another request: every single one has to.
    pub(super) async fn go(&self) {
        if let Some(pace) = &self.pace {
            pace.leave().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn sixteen_are_asked_at_once_or_as_many_as_the_node_takes_a_second() {
        for (most_a_second, at_once) in [(None, 16), (NonZeroU32::new(5), 5)] {
            let turns = Turns::at(most_a_second);
            let mut held = Vec::new();
            for _ in 0..at_once {
                held.push(turns.room(Lane::Reads).now_or_never().unwrap());
            }
            assert!(turns.room(Lane::Reads).now_or_never().is_none());
            assert!(turns.room(Lane::Writes).now_or_never().is_some());
            held.pop();
            assert!(turns.room(Lane::Reads).now_or_never().is_some());
        }
    }

    #[tokio::test]
    async fn a_node_never_gets_more_a_second_than_it_takes() {
        let pace = Pace::of(NonZeroU32::new(1_000).unwrap());
        pace.leave().await;
        let mut put_aside = Box::pin(pace.leave());
        let at_once = put_aside.as_mut().now_or_never();
        let all = join_all((0..50).map(|_| pace.leave()));
        let busy = async {
            // a machine that is held up lets nobody leave meanwhile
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
