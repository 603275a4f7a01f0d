//! The engine's latest knowledge of the chain, shared with health checks and the API.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{PoisonError, RwLock};

use folkmoot_rules::ProposalId;

use super::{SetBack, Trail};

/// A snapshot of what the engine knows about the chain and the groups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Heartbeat {
    /// Whether every followed group has been read, or has failed to be read, since startup.
    pub started: bool,
    /// The height of the next block to read.
    pub next_height: u64,
    /// The chain's time, as a Unix timestamp in seconds.
    pub chain_time: u64,
    /// The most recent blocks read.
    pub trail: Trail,
    /// The most recent rollback.
    pub set_back: Option<SetBack>,
    /// Why blocks can't be read, if the groups are being polled instead.
    pub blindness: Option<String>,
    /// The recent interval between blocks, in seconds. It is capped, because a long gap is a pause.
    pub block_time: u64,
    /// The addresses of the followed groups.
    pub followed: BTreeSet<String>,
    /// Groups whose last read failed, with the reason. Some are still followed, using their earlier state.
    pub unread: BTreeMap<String, String>,
    /// Proposals of a kind that this release doesn't know, by group. They are ignored.
    pub newer: BTreeMap<String, BTreeSet<ProposalId>>,
}

/// How far the engine has read the chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Moment {
    /// The height of the next block to read.
    pub next_height: u64,
    /// The time of the last block, as a Unix timestamp in seconds.
    pub time: u64,
    /// The recent interval between blocks, in seconds.
    pub block_time: u64,
}

/// The current [`ChainStatus`]. The scheduler updates it, and any task can read it.
#[derive(Debug, Default)]
pub struct Pulse {
    now: RwLock<Heartbeat>,
}

impl Pulse {
    pub(super) fn starting(chain_time: u64, followed: BTreeSet<String>) -> Self {
        let pulse = Self::default();
        pulse.beat(|now| {
            now.chain_time = chain_time;
            now.followed = followed;
        });
        pulse
    }

    /// Returns a copy of the whole status.
    pub fn now(&self) -> Heartbeat {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Checks whether a group is followed.
    pub fn follows(&self, group: &str) -> bool {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.followed.contains(group)
    }

    /// Returns the number of followed groups.
    pub fn groups(&self) -> usize {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .followed
            .len()
    }

    /// Returns the most recent rollback, without copying the rest of the status.
    pub(super) fn set_back(&self) -> Option<SetBack> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.set_back.clone()
    }

    /// Returns the height and time, without copying the groups.
    pub fn moment(&self) -> Moment {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        Moment {
            next_height: now.next_height,
            time: now.chain_time,
            block_time: now.block_time,
        }
    }

    /// Returns the seconds since the last block if the chain or the node has stalled. `clock` is the local Unix time.
    pub fn stands_still(&self, clock: u64) -> Option<u64> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.trail.stands_still(clock).map(|(idle, _)| idle)
    }

    /// Returns the chain's time as a Unix timestamp in seconds.
    pub fn chain_time(&self) -> u64 {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .chain_time
    }

    pub(super) fn beat(&self, change: impl FnOnce(&mut Heartbeat)) {
        change(&mut self.now.write().unwrap_or_else(PoisonError::into_inner));
    }
}
