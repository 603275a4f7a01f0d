//! Decides when a follower must save its position.

use crate::BlockView;

/// The longest span of chain time that a follower leaves unsaved, in seconds.
const MAX_SECONDS: u64 = 300;

/// The blocks that a follower has read since it last saved its position.
///
/// An idle chain makes an empty block every few seconds. Reading a few of those again after a crash costs less than a
/// write for each.
#[derive(Debug, Clone, Copy, Default)]
pub struct UnsavedBlocks {
    /// The height and time of the saved position. `None` if the next save can't wait.
    saved: Option<(u64, u64)>,
    read: u64,
}

impl UnsavedBlocks {
    /// The most blocks that a follower leaves unsaved.
    pub const MAX: u64 = 60;

    /// Starts counting after the block with this height and time, in Unix seconds.
    pub fn after(height: u64, time: u64) -> Self {
        Self {
            saved: Some((height, time)),
            read: 0,
        }
    }

    /// Counts a block that the follower has read.
    pub fn record(&mut self, block: &BlockView) {
        self.read += 1;
        let is_empty = block.txs.is_empty() && block.events.is_empty();
        let is_soon = |&(_, time): &(u64, u64)| block.time.abs_diff(time) < MAX_SECONDS;
        self.saved = self.saved.filter(|saved| is_empty && is_soon(saved));
    }

    /// Whether only a short, unbroken run of empty blocks leads from the saved position to `height`.
    pub fn can_wait(&self, height: u64) -> bool {
        let is_unbroken = (self.saved).is_some_and(|(saved, _)| saved + self.read == height);
        is_unbroken && (1..Self::MAX).contains(&self.read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Event;

    fn empty(height: u64, time: u64) -> BlockView {
        BlockView {
            height,
            time,
            hash: String::new(),
            parent: String::new(),
            txs: Vec::new(),
            events: Vec::new(),
        }
    }

    #[test]
    fn only_a_short_run_of_empty_blocks_can_wait() {
        let mut unsaved = UnsavedBlocks::after(0, 1_000);
        for height in 1..=UnsavedBlocks::MAX {
            unsaved.record(&empty(height, 1_000 + height));
            assert_eq!(unsaved.can_wait(height), height < UnsavedBlocks::MAX);
        }
    }

    #[test]
    fn an_event_a_gap_a_rollback_or_a_jump_in_time_is_saved_at_once() {
        let mut eventful = empty(11, 1_005);
        eventful.events.push(Event {
            kind: "transfer".to_owned(),
            attributes: Vec::new(),
        });
        for block in [eventful, empty(12, 1_005), empty(9, 995), empty(11, 1_300)] {
            let mut unsaved = UnsavedBlocks::after(10, 1_000);
            unsaved.record(&block);
            assert!(!unsaved.can_wait(block.height), "{block:?}");
        }
    }
}
