//! Checks for a rollback with [`KnownBlocks`], and rewinds the journal to the fork.
//!
//! The follower compares its checkpoints with the node's blocks. It never deletes events: it appends one that cancels
//! those above the fork.

use folkmoot_chain::{KnownBlocks, Node, Status};
use tracing::warn;

use super::Follower;
use super::cursor::Checkpoint;
use crate::error::JournalError;
use crate::event::names;

impl Follower {
    /// Whether the journal has read blocks above the node's height. Either the node lags, or the chain was rolled back.
    /// Only a caller with a clock can decide which: see [`Follower::accept_rollback`].
    pub fn is_ahead_of_node(&self) -> bool {
        self.is_ahead
    }

    /// Accepts the node's chain as the true one, even if it is shorter. Blocks that the node doesn't have are removed
    /// from the read models immediately, and the next [`Follower::catch_up`] reads every group again.
    ///
    /// # Errors
    /// The node or the store is unreachable.
    pub async fn accept_rollback(&mut self) -> Result<(), JournalError> {
        self.apply_new_events().await?;
        let head = self.client.status().await?;
        self.rewind(&head).await?;
        self.client.set_back_to(head.height);
        self.is_ahead = false;
        self.proxies.invalidate();
        // Contract state may have been read from a lost block that the cursor had not reached.
        for group in self.groups.values_mut() {
            group.stale.all = true;
        }
        Ok(())
    }

    /// Whether the node's chain is consistent with the blocks that were read. If the node is ahead, the next block's
    /// parent hash is checked instead.
    pub(super) async fn is_same_chain(&self, head: &Status) -> Result<bool, JournalError> {
        if head.height > self.cursor.now().height.0 {
            return Ok(true);
        }
        match self
            .cursor
            .marks
            .iter()
            .rfind(|checkpoint| checkpoint.height <= head.height)
        {
            Some(checkpoint) if checkpoint.height == head.height => {
                Ok(!self.cursor.contradicts_head(head))
            }
            Some(checkpoint) => self.is_on_chain(checkpoint).await,
            // The node is below every checkpoint, so there is nothing to compare or to read.
            None if !self.cursor.marks.is_empty() => Err(JournalError::NoBlock {
                height: self.cursor.now().height.0,
            }),
            None => Ok(true),
        }
    }

    /// Whether a block may still be on the node's chain. Only a different hash proves otherwise, because a lower node
    /// may just lag.
    async fn is_on_chain(&self, checkpoint: &Checkpoint) -> Result<bool, JournalError> {
        Ok(self
            .block(checkpoint.height)
            .await?
            .is_none_or(|block| !self.cursor.contradicts_block(&block)))
    }

    /// Moves the cursor back to the last checkpoint that is still on the node's chain, and records the rollback as an
    /// event.
    pub(super) async fn rewind(&mut self, head: &Status) -> Result<(), JournalError> {
        let mut cursor = self.cursor.clone();
        while let Some(checkpoint) = cursor.marks.last() {
            if checkpoint.height <= head.height && self.is_on_chain(checkpoint).await? {
                break;
            }
            cursor.marks.pop();
        }
        let (from, to) = (self.cursor.now().height, cursor.now().height);
        if to < from {
            warn!(%from, %to, "the chain was rolled back; the journal resumes from the earlier height");
            let event = self.journal_event("", names::CHAIN_SET_BACK, "", [("to", to.to_string())]);
            self.store
                .append(&[event], Some(&serde_json::to_string(&cursor)?))
                .await?;
            self.cursor = cursor;
        }
        self.apply_new_events().await
    }
}
