//! Reads blocks in order of height, and retries while the node is unreachable.

use std::sync::Arc;
use std::time::Duration;

use futures::Stream;
use tokio_util::sync::ReusableBoxFuture;
use tracing::warn;

use super::intervals::BlockIntervals;
use crate::clock::{Backoff, Clock};
use crate::{BlockFeed, BlockSubscription, BlockView, ChainError, Node};

/// Polling and retry intervals of a [`BlockReader`]. If blocks arrive at regular intervals, the reader also skips polls
/// until the next block is nearly due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PollConfig {
    /// The time between polls for a new block, unless a notification ends the wait early.
    pub poll: Duration,
    /// The longest backoff for an unreachable node. The backoff starts short and doubles.
    pub most: Duration,
}

impl Default for PollConfig {
    fn default() -> Self {
        Self {
            poll: Duration::from_secs(1),
            most: Duration::from_secs(30),
        }
    }
}

/// The first backoff for an unreachable node.
const FIRST_BACKOFF: Duration = Duration::from_millis(200);

/// Reads every block by height, from a given starting height.
///
/// Each of these guarantees has a test:
/// - **No gaps or repeats**: the block after height h is the block at height h + 1.
/// - **Nothing is dropped**: a block has all its transactions in order, including failed ones and those with equal
///   events.
/// - **Retries**: the reader waits for an unreachable node with exponential backoff, and for a block that doesn't exist
///   yet.
/// - **No silent skips**: a pruned or undecodable block is returned as an error, and the reader stays at that height.
///   The caller can switch nodes or call [`BlockReader::skip_to`].
/// - **Cancel safety**: dropping a [`BlockReader::next`] future doesn't advance the reader. The next call resumes the
///   same request or wait, so a reader that is constantly interrupted still makes progress.
/// - **The websocket is only a hint**: a [`BlockSubscription`] shortens waits. No data is read from it, so it may lose
///   messages.
/// - **Blocks are shared**: a [`BlockFeed`] passes each block to the writers that are waiting for a transaction.
#[derive(Debug)]
pub struct BlockReader<N> {
    node: N,
    clock: Arc<dyn Clock>,
    next: u64,
    config: PollConfig,
    subscription: Option<BlockSubscription>,
    feed: BlockFeed,
    intervals: BlockIntervals,
    backoff: Backoff,
    /// The pending request, kept here so that it survives a cancelled call to `next`.
    in_flight: Option<ReusableBoxFuture<'static, Answer>>,
    /// Whether the pending request may predate the block. If it finds no block, it is repeated immediately.
    is_early: bool,
    /// The wait before the next request. It resolves to true if a notification ended it early.
    pending_pause: Option<ReusableBoxFuture<'static, bool>>,
    /// Whether a notification has announced the next block.
    is_announced: bool,
    /// The failed requests since [`Self::take_failures`] was last called.
    failures: u64,
}

type Answer = Result<Option<BlockView>, ChainError>;

impl<N: Node + Clone> BlockReader<N> {
    /// Creates a reader that starts at height `from`, or at 1 if `from` is 0.
    pub fn new(node: N, clock: Arc<dyn Clock>, from: u64, config: PollConfig) -> Self {
        Self {
            node,
            clock,
            next: from.max(1),
            config,
            subscription: None,
            feed: BlockFeed::default(),
            intervals: BlockIntervals::default(),
            backoff: Backoff::new(FIRST_BACKOFF, config.most),
            in_flight: None,
            is_early: false,
            pending_pause: None,
            is_announced: false,
            failures: 0,
        }
    }

    /// Ends the reader's waits early whenever the subscription announces a block.
    #[must_use]
    pub fn woken_by(mut self, subscription: BlockSubscription) -> Self {
        self.subscription = Some(subscription);
        self
    }

    /// Publishes each block to this feed. A reader without a subscription is also woken when a writer of the feed
    /// broadcasts a transaction.
    #[must_use]
    pub fn telling(mut self, feed: BlockFeed) -> Self {
        self.feed = feed;
        self
    }

    /// Returns the height of the block that [`BlockReader::next`] will return.
    pub fn next_height(&self) -> u64 {
        self.next
    }

    /// Skips the blocks below `height`, and never moves backwards. Use it when the node has pruned those blocks, after
    /// reading the contracts' state instead.
    pub fn skip_to(&mut self, height: u64) {
        if height > self.next {
            self.go_to(height);
        }
    }

    /// Continues at `height`, even if that block was already read. Use it after a chain rollback.
    pub fn go_to(&mut self, height: u64) {
        self.next = height.max(1);
        self.feed.publish_gap();
        self.in_flight = None;
        self.look_now();
    }

    /// Ends the current wait. If a request is already pending and finds no block, the reader repeats it immediately.
    pub fn look_now(&mut self) {
        self.pending_pause = None;
        self.is_early = self.in_flight.is_some();
    }

    /// Reports that the node has no further block, so that a subscribed reader waits for its announcement.
    pub fn reached_head(&mut self) {
        if self.is_subscribed() && self.pending_pause.is_none() && self.in_flight.is_none() {
            self.pause(self.config.poll.saturating_mul(2), true);
        }
    }

    /// Returns how often the node has failed to respond since the last call.
    pub fn take_failures(&mut self) -> u64 {
        std::mem::take(&mut self.failures)
    }

    /// Waits for the next block and returns it.
    pub async fn next(&mut self) -> Result<BlockView, ChainError> {
        loop {
            if let Some(pause) = &mut self.pending_pause {
                self.is_announced |= pause.get_pin().await;
                self.pending_pause = None;
            }
            let in_flight = self.in_flight.get_or_insert_with(|| {
                let (node, height) = (self.node.clone(), self.next);
                ReusableBoxFuture::new(async move { node.block(height).await })
            });
            let answer = in_flight.get_pin().await;
            self.in_flight = None;
            let is_early = std::mem::take(&mut self.is_early);
            match answer {
                Ok(Some(block)) => {
                    self.backoff.reset();
                    self.next += 1;
                    self.is_announced = false;
                    self.intervals.record(self.clock.now());
                    self.feed.publish(&block);
                    if !self.idle_time().is_zero() {
                        self.pause(self.idle_time(), true);
                    }
                    return Ok(block);
                }
                Ok(None) if is_early => {}
                Ok(None) => {
                    self.backoff.reset();
                    self.pause(self.config.poll.max(self.idle_time()), true);
                }
                Err(error) if error.is_retry() => {
                    self.failures += 1;
                    let wait = self.backoff.step();
                    warn!(%error, height = self.next, wait_ms = wait.as_millis(), "waiting for the node");
                    self.pause(wait, false);
                }
                Err(error) => return Err(error),
            }
        }
    }

    /// Returns an endless stream of blocks. After an error, the next item retries the same height.
    pub fn into_stream(self) -> impl Stream<Item = Result<BlockView, ChainError>> {
        futures::stream::unfold(self, |mut reader| async move {
            let block = reader.next().await;
            Some((block, reader))
        })
    }

    /// Returns how long polling can be skipped because no block is expected.
    fn idle_time(&self) -> Duration {
        if self.is_announced {
            return Duration::ZERO;
        }
        self.intervals
            .idle_time(self.clock.now(), self.is_subscribed())
    }

    fn is_subscribed(&self) -> bool {
        let subscription = self.subscription.as_ref();
        subscription.is_some_and(BlockSubscription::is_connected)
    }

    fn pause(&mut self, wait: Duration, may_be_woken: bool) {
        let clock = Arc::clone(&self.clock);
        let wakeup = self
            .subscription
            .as_ref()
            .map_or_else(|| self.feed.sent_signal(), BlockSubscription::wakeup);
        let wakeup = may_be_woken.then_some(wakeup);
        self.pending_pause = Some(ReusableBoxFuture::new(async move {
            match wakeup {
                None => {
                    clock.sleep(wait).await;
                    false
                }
                Some(wakeup) => tokio::select! {
                    () = clock.sleep(wait) => false,
                    () = wakeup.notified() => true,
                },
            }
        }));
    }
}

#[cfg(test)]
mod tests {
    use futures::StreamExt;

    use super::*;
    use crate::clock::ManualClock;
    use crate::fake_node::{FakeNode, Fault};

    fn reader(node: &FakeNode, from: u64) -> BlockReader<FakeNode> {
        BlockReader::new(
            node.clone(),
            Arc::new(ManualClock::eager(0)),
            from,
            PollConfig::default(),
        )
    }

    #[tokio::test]
    async fn blocks_come_without_gap_or_repetition_whatever_the_node_does() {
        let node = FakeNode::new();
        node.mine(3);
        node.mine_when_asked();
        node.fail_next(&[
            Fault::Gone,
            Fault::None,
            Fault::Gone,
            Fault::Gone,
            Fault::None,
            Fault::Gone,
        ]);
        let blocks = reader(&node, 1).into_stream().take(8);
        let heights: Vec<u64> = blocks.map(|block| block.unwrap().height).collect().await;
        assert_eq!(heights, [1, 2, 3, 4, 5, 6, 7, 8]);
    }

    #[tokio::test]
    async fn an_unavailable_block_is_an_error_and_is_not_skipped() {
        let node = FakeNode::new();
        node.mine(5);
        node.prune_below(4);
        let mut reader = reader(&node, 2);
        for _ in 0..2 {
            let error = reader.next().await.unwrap_err();
            assert!(
                matches!(error, ChainError::Pruned { height: 2, .. }),
                "{error}"
            );
        }
        reader.skip_to(4);
        reader.skip_to(1);
        assert_eq!(reader.next().await.unwrap().height, 4);
        assert_eq!(reader.next_height(), 5);
    }

    #[tokio::test]
    async fn an_outage_causes_backoff_and_a_cancelled_read_skips_no_block() {
        let node = FakeNode::new();
        node.mine(1);
        node.fail_next(&[Fault::Gone; 4]);
        let clock = Arc::new(ManualClock::at(0));
        let mut reader = BlockReader::new(node.clone(), clock.clone(), 1, PollConfig::default());
        for wait in [200, 400, 800, 1600] {
            // However often it is interrupted, the reader neither polls more often nor waits longer.
            for passes in [wait - 1, 1] {
                tokio::select! {
                    biased;
                    _ = reader.next() => panic!("read before the wait of {wait} ms was over"),
                    () = tokio::task::yield_now() => {}
                }
                clock.advance(Duration::from_millis(passes));
            }
        }
        assert_eq!(reader.next_height(), 1);
        assert_eq!(reader.next().await.unwrap().height, 1);
    }

    #[tokio::test]
    async fn a_new_block_wakes_the_reader_before_its_poll() {
        let node = FakeNode::new();
        let (wakeup, subscription) = BlockSubscription::by_hand();
        let clock = Arc::new(ManualClock::at(0));
        let mut reader =
            BlockReader::new(node.clone(), clock, 1, PollConfig::default()).woken_by(subscription);
        let read = tokio::spawn(async move { reader.next().await.unwrap().height });
        tokio::task::yield_now().await;
        assert!(!read.is_finished());
        node.mine(1);
        wakeup.notify_one();
        assert_eq!(read.await.unwrap(), 1);
    }
}
