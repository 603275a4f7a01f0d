//! Going back to an earlier state.

use cosmwasm_std::Record;

use super::actor::Actor;
use super::clock::ChainClock;
use crate::rpc::RpcError;

/// The state at one moment. Blocks are not copied: going back cuts off those that came after.
struct Snapshot {
    id: u64,
    height: u64,
    clock: ChainClock,
    state: Vec<Record>,
}

/// The states that can be gone back to.
#[derive(Default)]
pub struct Snapshots {
    kept: Vec<Snapshot>,
    last_id: u64,
}

impl Snapshots {
    /// Forgets them all, because the chain that they were taken of is gone.
    pub fn clear(&mut self) {
        self.kept.clear();
    }
}

impl Actor {
    /// Remembers the chain as it is.
    pub(super) fn snapshot(&mut self) -> u64 {
        self.snapshots.last_id += 1;
        let id = self.snapshots.last_id;
        self.snapshots.kept.push(Snapshot {
            id,
            height: self.ledger.height(),
            clock: self.parts.clock.clone(),
            state: self.parts.machine.storage().records().collect(),
        });
        id
    }

    /// Puts the chain back; this snapshot and those after it are gone then.
    pub(super) fn revert(&mut self, id: u64) -> Result<(), RpcError> {
        let kept = &mut self.snapshots.kept;
        let Some(index) = kept.iter().position(|snapshot| snapshot.id == id) else {
            return Err(RpcError::invalid_params(format!("no snapshot {id}")));
        };
        let Some(snapshot) = kept.drain(index..).next() else {
            return Err(RpcError::invalid_params(format!("no snapshot {id}")));
        };
        self.drop_waiting();
        self.ledger.truncate(snapshot.height);
        self.parts.clock = snapshot.clock;
        self.parts.machine.replace(snapshot.state);
        self.reopen();
        Ok(())
    }
}
