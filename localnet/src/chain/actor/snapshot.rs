//! In-memory snapshots that a development chain can revert to.

use cosmwasm_std::Record;

use crate::chain::clock::ChainClock;

/// The state at one moment. Blocks are not copied, because reverting only has to delete the later ones.
pub struct Snapshot {
    pub height: u64,
    pub clock: ChainClock,
    pub state: Vec<Record>,
}

/// Snapshots with their ids, oldest first.
#[derive(Default)]
pub struct Snapshots {
    stack: Vec<(u64, Snapshot)>,
    last_id: u64,
}

impl Snapshots {
    /// Stores a snapshot, and returns its id. Ids are never reused.
    pub fn push(&mut self, snapshot: Snapshot) -> u64 {
        self.last_id += 1;
        self.stack.push((self.last_id, snapshot));
        self.last_id
    }

    /// Removes and returns a snapshot, and discards all later ones.
    pub fn take(&mut self, id: u64) -> Option<Snapshot> {
        let index = self.stack.iter().position(|(stored, _)| *stored == id)?;
        let (_, snapshot) = self.stack.drain(index..).next()?;
        Some(snapshot)
    }

    /// Discards all snapshots. Call this when the chain is replaced.
    pub fn clear(&mut self) {
        self.stack.clear();
    }
}
