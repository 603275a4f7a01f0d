//! Broadcasts a signed transaction, and rebroadcasts it until it is included or expires.

use std::time::Duration;

use tracing::{debug, warn};

use super::config::WriterConfig;
use super::error::{WriteError, is_unpaid};
use super::job::PendingTx;
use super::progress::Progress;
use crate::blocks::{FeedOutcome, FeedReceiver};
use crate::clock::{Backoff, Clock};
use crate::tx::search;
use crate::{ChainError, Node, Refusal, Signed, TxOutcome, TxResult, tx_outcome};

/// The first polling interval. It is short because the embedded chain produces a block immediately.
const FIRST_POLL: Duration = Duration::from_millis(10);
/// The number of polls between rebroadcasts, in case the node has lost the transaction.
const POLLS_PER_BROADCAST: u32 = 8;
/// The polling interval while a block feed is in use. The feed may stall, or the node may have lost the transaction.
const FALLBACK_POLL: Duration = Duration::from_secs(15);

/// The outcome of a delivery.
pub(super) enum Delivered {
    /// The transaction is in a block. It may have failed there.
    Included(Box<TxResult>),
    /// The transaction expired without being included.
    Lost,
    /// The transaction is in no block, and the chain expects this sequence instead.
    WrongSequence(u64),
    /// The node rejected the transaction because its fee is too low.
    TooCheap(Refusal),
}

/// One signed transaction, with the context needed to deliver it.
pub(super) struct Delivery<'a, N> {
    pub(super) node: &'a N,
    pub(super) clock: &'a dyn Clock,
    pub(super) config: &'a WriterConfig,
    pub(super) address: &'a str,
    pub(super) progress: &'a Progress,
    pub(super) signed: &'a Signed,
    pub(super) pending: PendingTx,
    pub(super) sequence: u64,
}

impl<N: Node> Delivery<'_, N> {
    /// Broadcasts the transaction, and waits until its outcome is certain or the chain has stalled for too long.
    /// `blocks` must have been subscribed before signing.
    pub(super) async fn run(
        &self,
        mut blocks: Option<FeedReceiver>,
    ) -> Result<Delivered, WriteError> {
        let hash = self.pending.hash;
        match self.node.broadcast(self.signed.bytes.clone()).await {
            Ok(_) => debug!(account = self.address, %hash, self.sequence, "sent"),
            Err(ChainError::Refused { refusal, .. }) => return self.rejected(refusal),
            Err(error) if is_certainly_rejected(&error) => return Err(error.into()),
            Err(error) => {
                warn!(account = self.address, %hash, %error, "the transaction may have been sent; looking it up");
                // Poll instead. A rebroadcast may be needed, and the feed would show that only once the transaction
                // expires.
                blocks = None;
            }
        }
        let Some(mut blocks) = blocks else {
            let backoff = Backoff::new(FIRST_POLL, self.config.poll);
            return self.poll_until_settled(backoff, POLLS_PER_BROADCAST).await;
        };
        if let Some(feed) = &self.config.blocks {
            feed.sent();
        }
        let PendingTx {
            from_height,
            timeout_height,
            ..
        } = self.pending;
        let polling = async {
            self.clock.sleep(FALLBACK_POLL).await;
            self.poll_until_settled(Backoff::new(FALLBACK_POLL, FALLBACK_POLL), 1)
                .await
        };
        let absent = |height| self.blocked_after(height);
        let ended = tokio::select! {
            biased;
            outcome = blocks.find(hash, from_height, timeout_height, absent) => match outcome {
                FeedOutcome::Included(found) => Some(Ok(Delivered::Included(found))),
                FeedOutcome::Lost => Some(Ok(Delivered::Lost)),
                FeedOutcome::Inconclusive => None,
            },
            ended = polling => Some(ended),
        };
        self.progress.resume();
        match ended {
            Some(ended) => ended,
            None => {
                let backoff = Backoff::new(FIRST_POLL, self.config.poll);
                self.poll_until_settled(backoff, POLLS_PER_BROADCAST).await
            }
        }
    }

    fn blocked_after(&self, height: u64) {
        self.progress.wait_after(height);
        if let Some(feed) = &self.config.blocks {
            feed.notify_blocked();
        }
    }

    /// Polls for the transaction with this backoff, and rebroadcasts it every `polls_per_broadcast` polls.
    async fn poll_until_settled(
        &self,
        mut backoff: Backoff,
        polls_per_broadcast: u32,
    ) -> Result<Delivered, WriteError> {
        let hash = self.pending.hash;
        let mut stall = StallTimer::at(self.pending.from_height);
        for poll in 1_u32.. {
            if let Some(ended) = self.poll_once().await? {
                return Ok(ended);
            }
            if stall.waited >= self.config.patience {
                break;
            }
            let wait = backoff.step();
            self.clock.sleep(wait).await;
            stall.waited = stall.waited.saturating_add(wait);
            if poll.is_multiple_of(polls_per_broadcast) {
                if let Some(ended) = self.rebroadcast().await {
                    return Ok(ended);
                }
                stall.renew(self.node.status().await.ok().map(|status| status.height));
            }
        }
        Err(WriteError::Unknown {
            hash,
            timeout_height: self.pending.timeout_height,
            seconds: stall.waited.as_secs(),
        })
    }

    async fn poll_once(&self) -> Result<Option<Delivered>, WriteError> {
        let PendingTx {
            hash,
            from_height,
            timeout_height,
            ..
        } = self.pending;
        match tx_outcome(self.node, hash, from_height, timeout_height).await {
            Ok(TxOutcome::Included(found)) => Ok(Some(Delivered::Included(found))),
            Ok(TxOutcome::Lost) => Ok(Some(Delivered::Lost)),
            Ok(TxOutcome::Pending) => Ok(None),
            Err(error) if error.is_retry() => {
                warn!(%hash, %error, "transaction lookup failed; retrying");
                Ok(None)
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Handles a rejection of the first broadcast, which proves that no mempool has the transaction.
    fn rejected(&self, refusal: Refusal) -> Result<Delivered, WriteError> {
        if let Some(expected) = refusal.expected_sequence() {
            return Ok(Delivered::WrongSequence(expected));
        }
        if refusal.is_fee_too_low() {
            return Ok(Delivered::TooCheap(refusal));
        }
        if is_unpaid(&refusal) {
            return Err(WriteError::unpaid(
                self.config,
                self.address,
                Some(&refusal),
            ));
        }
        Err(WriteError::Refused {
            hash: self.pending.hash,
            refusal,
        })
    }

    /// Broadcasts the same bytes again, which is harmless if the node still has them.
    ///
    /// This ends the wait only if the account's *committed* sequence has passed ours. A block then contains either this
    /// transaction or another with its sequence, and a search of the blocks shows which.
    async fn rebroadcast(&self) -> Option<Delivered> {
        let answer = self.node.broadcast(self.signed.bytes.clone()).await;
        let expected = match &answer {
            Err(ChainError::Refused { refusal, .. }) => refusal.expected_sequence()?,
            _ => return None,
        };
        let committed = self.node.account(self.address).await.ok()??.sequence;
        if expected <= self.sequence || committed <= self.sequence {
            return None;
        }
        let height = self.node.status().await.ok()?.height;
        match search(
            self.node,
            self.pending.hash,
            self.pending.from_height,
            height,
        )
        .await
        {
            Ok(Some(found)) => Some(Delivered::Included(Box::new(found))),
            Ok(None) => Some(Delivered::WrongSequence(committed)),
            Err(_) => None,
        }
    }
}

/// Measures how long the chain has stayed at one height.
struct StallTimer {
    waited: Duration,
    height: u64,
}

impl StallTimer {
    fn at(height: u64) -> Self {
        Self {
            waited: Duration::ZERO,
            height,
        }
    }

    fn renew(&mut self, height: Option<u64>) {
        if let Some(height) = height
            && height > self.height
        {
            *self = Self::at(height);
        }
    }
}

/// Returns whether the error proves that the node didn't accept the transaction. After any other error it may have.
fn is_certainly_rejected(error: &ChainError) -> bool {
    /// The JSON-RPC codes for an unknown method and invalid parameters.
    const NOT_UNDERSTOOD: [i32; 2] = [-32_601, -32_602];
    match error {
        ChainError::Rpc { code, .. } => NOT_UNDERSTOOD.contains(code) || error.is_too_large(),
        ChainError::TurnedAway { .. }
        | ChainError::OtherChain { .. }
        | ChainError::NoNode { .. } => true,
        _ => false,
    }
}
