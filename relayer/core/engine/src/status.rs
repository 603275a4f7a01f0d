//! The engine's latest knowledge of the chain, shared with health checks and the API.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{PoisonError, RwLock};

use folkmoot_rules::ProposalId;
use tokio::sync::Notify;
use tokio::sync::futures::Notified;

use crate::follower::BlockHistory;

/// Seconds for which all nodes must stay below the height already read before that counts as a rollback. A node that
/// merely lags catches up by then.
pub const LAG_TOLERANCE: u64 = 15;

/// A rollback of the chain, or its replacement by another chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rollback {
    /// The height that had been read.
    pub from: u64,
    /// The height that the chain was found at.
    pub to: u64,
    /// When the rollback was detected, as a local Unix timestamp in seconds.
    pub at: u64,
}

/// A snapshot of what the engine knows about the chain and the groups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ChainStatus {
    /// Whether every followed group has been read, or has failed to be read, since startup.
    pub started: bool,
    /// The height of the next block to read.
    pub next_height: u64,
    /// The chain's time, as a Unix timestamp in seconds.
    pub chain_time: u64,
    /// The most recent blocks read.
    pub trail: BlockHistory,
    /// The most recent rollback.
    pub set_back: Option<Rollback>,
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
pub struct ChainPosition {
    /// The height of the next block to read.
    pub next_height: u64,
    /// The time of the last block, as a Unix timestamp in seconds.
    pub time: u64,
    /// The recent interval between blocks, in seconds.
    pub block_time: u64,
}

/// The current [`ChainStatus`]. The scheduler updates it, and any task can read it.
#[derive(Debug, Default)]
pub struct SharedStatus {
    now: RwLock<ChainStatus>,
    updated: Notify,
}

impl SharedStatus {
    pub(crate) fn starting(chain_time: u64, followed: BTreeSet<String>) -> Self {
        let shared = Self::default();
        shared.update(|now| {
            now.chain_time = chain_time;
            now.followed = followed;
        });
        shared
    }

    /// Returns a copy of the whole status.
    pub fn now(&self) -> ChainStatus {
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
    pub fn rollback(&self) -> Option<Rollback> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.set_back.clone()
    }

    /// Returns the height and time, without copying the groups.
    pub fn moment(&self) -> ChainPosition {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        ChainPosition {
            next_height: now.next_height,
            time: now.chain_time,
            block_time: now.block_time,
        }
    }

    /// Returns the seconds since the last block if the chain or the node has stalled. `clock` is the local Unix time.
    pub(crate) fn stands_still(&self, clock: u64) -> Option<u64> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.trail.stalled_for(clock).map(|(idle, _)| idle)
    }

    /// Returns the chain's time as a Unix timestamp in seconds.
    pub fn chain_time(&self) -> u64 {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .chain_time
    }

    /// Resolves after the next update, even one that comes before the future is first polled.
    pub fn updated(&self) -> Notified<'_> {
        self.updated.notified()
    }

    pub(crate) fn update(&self, change: impl FnOnce(&mut ChainStatus)) {
        change(&mut self.now.write().unwrap_or_else(PoisonError::into_inner));
        self.updated.notify_waiters();
    }
}
