//! What the relayer knows of its chain, for whoever asks it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{PoisonError, RwLock};

use folkmoot_rules::ProposalId;

use super::{SetBack, Trail};

/// What the relayer knows of its chain.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Heartbeat {
    /// Whether all followed groups were read since the start, or can't be.
    pub started: bool,
    /// The height of the next block to read.
    pub next_height: u64,
    /// The time of the chain, unix seconds.
    pub chain_time: u64,
    /// The last blocks that were read.
    pub trail: Trail,
    /// The last time that the chain was set back.
    pub set_back: Option<SetBack>,
    /// Why blocks can't be read and the groups are read now and then instead, if so.
    pub blindness: Option<String>,
    /// Seconds from block to block, as of late; more than a few are a pause.
    pub block_time: u64,
    /// The followed groups.
    pub followed: BTreeSet<String>,
    /// Groups that could not be read the last time, with the reason: some of them followed, with what was read before.
    pub unread: BTreeMap<String, String>,
    /// Proposals of a kind that is newer than this program, which are left alone, by their groups.
    pub newer: BTreeMap<String, BTreeSet<ProposalId>>,
}

/// How far the chain is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Moment {
    /// The height of the next block to read.
    pub next_height: u64,
    /// The time of the last block, unix seconds.
    pub time: u64,
    /// Seconds from block to block.
    pub block_time: u64,
}

/// The relayer's present knowledge, shared.
#[derive(Debug, Default)]
pub struct Pulse {
    now: RwLock<Heartbeat>,
}

impl Pulse {
    /// A relayer that is about to start.
    pub(super) fn starting(chain_time: u64, followed: BTreeSet<String>) -> Self {
        let pulse = Self::default();
        pulse.beat(|now| {
            now.chain_time = chain_time;
            now.followed = followed;
        });
        pulse
    }

    /// Now.
    pub fn now(&self) -> Heartbeat {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Whether a group is followed.
    pub fn follows(&self, group: &str) -> bool {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.followed.contains(group)
    }

    /// How many groups are followed.
    pub fn groups(&self) -> usize {
        self.now
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .followed
            .len()
    }

    /// The last rollback, without a copy of everything else.
    pub(super) fn set_back(&self) -> Option<SetBack> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.set_back.clone()
    }

    /// How far the chain is, without the groups.
    pub fn moment(&self) -> Moment {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        Moment {
            next_height: now.next_height,
            time: now.chain_time,
            block_time: now.block_time,
        }
    }

    /// Seconds since the last block, if the chain or its node stands still at this time of the relayer's clock.
    pub fn stands_still(&self, clock: u64) -> Option<u64> {
        let now = self.now.read().unwrap_or_else(PoisonError::into_inner);
        now.trail.stands_still(clock).map(|(idle, _)| idle)
    }

    /// The time of the chain.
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
