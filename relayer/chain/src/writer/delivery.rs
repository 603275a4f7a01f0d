//! A signed transaction's way into a block.

use std::time::Duration;

use tracing::{debug, warn};

use super::super::fate::search;
use super::super::feed::{Followed, Said};
use super::super::{ChainError, Fate, Node, Refusal, Signed, TxResult, fate};
use super::error::is_unpaid;
use super::progress::Progress;
use super::{Ticket, WriteError, WriterConfig};
use crate::clock::{Backoff, Clock};

/// The first wait for a block: an embedded chain makes it at once.
const FIRST_LOOK: Duration = Duration::from_millis(10);
/// After so many looks the same bytes are sent again: a node may have lost them.
const LOOKS_PER_SENDING: u32 = 8;
/// From one look to the next where blocks tell: they may not come, and a node may have lost the transaction.
const SILENCE: Duration = Duration::from_secs(15);

/// How it ended.
pub(super) enum Delivered {
    /// It is in a block, failed or not.
    Included(Box<TxResult>),
    /// No block can hold it any more.
    Lost,
    /// It is in no block, and another transaction has its sequence.
    WrongSequence(u64),
    /// The node did not take it, because its fee is too low.
    TooCheap(Refusal),
}

/// One signed transaction on its way.
pub(super) struct Delivery<'a, N> {
    pub(super) node: &'a N,
    pub(super) clock: &'a dyn Clock,
    pub(super) config: &'a WriterConfig,
    pub(super) address: &'a str,
    pub(super) progress: &'a Progress,
    pub(super) signed: &'a Signed,
    pub(super) ticket: Ticket,
    pub(super) sequence: u64,
}

impl<N: Node> Delivery<'_, N> {
    /// Sends it and stays with it until its fate is certain, or the chain has stood still for too long. `blocks` are those
    /// that were read since before it was signed, if anybody reads.
    pub(super) async fn run(&self, mut blocks: Option<Followed>) -> Result<Delivered, WriteError> {
        let hash = self.ticket.hash;
        match self.node.broadcast(self.signed.bytes.clone()).await {
            Ok(_) => debug!(account = self.address, %hash, self.sequence, "sent"),
            Err(ChainError::Refused { refusal, .. }) => return self.not_taken(refusal),
            Err(error) if is_surely_not_taken(&error) => return Err(error.into()),
            Err(error) => {
                warn!(account = self.address, %hash, %error, "sent, perhaps: looking for it");
                // it may have to be sent again, and blocks that lack it tell so only at the end
                blocks = None;
            }
        }
        let Some(mut blocks) = blocks else {
            let pace = Backoff::new(FIRST_LOOK, self.config.poll);
            return self.look_out(pace, LOOKS_PER_SENDING).await;
        };
        if let Some(feed) = &self.config.blocks {
            feed.sent();
        }
        let Ticket {
            from_height,
            timeout_height,
            ..
        } = self.ticket;
        let looks = async {
            self.clock.sleep(SILENCE).await;
            self.look_out(Backoff::new(SILENCE, SILENCE), 1).await
        };
        let absent = |height| self.blocked_after(height);
        let ended = tokio::select! {
            biased;
            said = blocks.find(hash, from_height, timeout_height, absent) => match said {
                Said::Included(found) => Some(Ok(Delivered::Included(found))),
                Said::Lost => Some(Ok(Delivered::Lost)),
                Said::Nothing => None,
            },
            ended = looks => Some(ended),
        };
        self.progress.resume();
        match ended {
            Some(ended) => ended,
            None => {
                let pace = Backoff::new(FIRST_LOOK, self.config.poll);
                self.look_out(pace, LOOKS_PER_SENDING).await
            }
        }
    }

    fn blocked_after(&self, height: u64) {
        self.progress.wait_after(height);
        if let Some(feed) = &self.config.blocks {
            feed.notify_blocked();
        }
    }

    /// Looks for it at this pace, and sends it again after so many looks.
    async fn look_out(&self, mut pace: Backoff, per_sending: u32) -> Result<Delivered, WriteError> {
        let hash = self.ticket.hash;
        let mut patience = Patience::at(self.ticket.from_height);
        for look in 1_u32.. {
            if let Some(ended) = self.look().await? {
                return Ok(ended);
            }
            if patience.waited >= self.config.patience {
                break;
            }
            let wait = pace.step();
            self.clock.sleep(wait).await;
            patience.waited = patience.waited.saturating_add(wait);
            if look.is_multiple_of(per_sending) {
                if let Some(ended) = self.send_again().await {
                    return Ok(ended);
                }
                patience.renew(self.node.status().await.ok().map(|status| status.height));
            }
        }
        Err(WriteError::Unknown {
            hash,
            timeout_height: self.ticket.timeout_height,
            seconds: patience.waited.as_secs(),
        })
    }

    async fn look(&self) -> Result<Option<Delivered>, WriteError> {
        let Ticket {
            hash,
            from_height,
            timeout_height,
            ..
        } = self.ticket;
        match fate(self.node, hash, from_height, timeout_height).await {
            Ok(Fate::Included(found)) => Ok(Some(Delivered::Included(found))),
            Ok(Fate::Lost) => Ok(Some(Delivered::Lost)),
            Ok(Fate::Pending) => Ok(None),
            Err(error) if error.is_retry() => {
                warn!(%hash, %error, "looking again");
                Ok(None)
            }
            Err(error) => Err(error.into()),
        }
    }

    /// The node's first answer is no: then nothing of it can be anywhere.
    fn not_taken(&self, refusal: Refusal) -> Result<Delivered, WriteError> {
        if let Some(expected) = refusal.expected_sequence() {
            return Ok(Delivered::WrongSequence(expected));
        }
        if refusal.is_fee_too_low() {
            return Ok(Delivered::TooCheap(refusal));
        }
        if is_unpaid(&refusal) {
            return Err(WriteError::Unfunded {
                address: self.ticket.payer.clone(),
                denom: self.config.gas_price.denom().to_owned(),
                reason: refusal.to_string(),
            });
        }
        Err(WriteError::Refused {
            hash: self.ticket.hash,
            refusal,
        })
    }

    /// Sends the same bytes again: a node that has them says so, one that lost them takes them. Only one answer ends
    /// the wait: the account's *committed* sequence has passed ours. Then a block holds this transaction or another
    /// one in its place, and the blocks tell which.
    async fn send_again(&self) -> Option<Delivered> {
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
        match search(self.node, self.ticket.hash, self.ticket.from_height, height).await {
            Ok(Some(found)) => Some(Delivered::Included(Box::new(found))),
            Ok(None) => Some(Delivered::WrongSequence(committed)),
            Err(_) => None,
        }
    }
}

/// How long the chain has stood still.
struct Patience {
    waited: Duration,
    height: u64,
}

impl Patience {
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

/// Whether a node's error means that it did not even look at the transaction. All others leave that open.
fn is_surely_not_taken(error: &ChainError) -> bool {
    /// JSON-RPC: no such method, wrong parameters.
    const NOT_UNDERSTOOD: [i32; 2] = [-32_601, -32_602];
    match error {
        ChainError::Rpc { code, .. } => NOT_UNDERSTOOD.contains(code) || error.is_too_large(),
        ChainError::TurnedAway { .. }
        | ChainError::OtherChain { .. }
        | ChainError::NoNode { .. } => true,
        _ => false,
    }
}
