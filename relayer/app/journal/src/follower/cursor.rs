//! The follower's position in the chain, with enough checkpoints to find the fork after a rollback.

use folkmoot_chain::KnownBlocks;
use folkmoot_rules::{Height, Moment};
use serde::{Deserialize, Serialize};

/// A sample of the blocks that were read. It gets sparser with age.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Cursor {
    pub chain: String,
    /// Oldest first.
    pub marks: Vec<Checkpoint>,
}

/// A block that was read.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Checkpoint {
    pub height: u64,
    pub hash: String,
    pub at: u64,
}

impl KnownBlocks for Cursor {
    fn hash(&self, height: u64) -> Option<&str> {
        let checkpoint = self.marks.iter().rfind(|one| one.height == height)?;
        Some(&checkpoint.hash)
    }
}

impl Cursor {
    /// Returns the height and time of the last block that was read.
    pub(crate) fn now(&self) -> Moment {
        let moment = |checkpoint: &Checkpoint| Moment {
            at: checkpoint.at,
            height: Height(checkpoint.height),
        };
        self.marks.last().map(moment).unwrap_or_default()
    }

    /// Records the next block. A checkpoint is dropped once its neighbours are close together for their age, so there
    /// are never more than a few dozen.
    pub fn advance(&mut self, checkpoint: Checkpoint) {
        let head = checkpoint.height;
        self.marks.push(checkpoint);
        let is_close = |three: &[Checkpoint]| {
            three[2].height.saturating_sub(three[0].height) <= head.saturating_sub(three[2].height)
        };
        while let Some(place) = self.marks.windows(3).position(is_close) {
            self.marks.remove(place + 1);
        }
    }
}
