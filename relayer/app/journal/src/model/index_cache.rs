//! Holds the indexes of a group's proposals and movements.

use std::sync::{Arc, OnceLock};

use folkmoot_rules::ProposalId;

pub(super) type Index = Vec<(u64, ProposalId)>;

/// The number of keys by which proposals are indexed.
pub(super) const KEYS: usize = 11;

#[derive(Debug, Clone, Default)]
pub(super) struct MovementSummary {
    /// The position of each denomination's latest movement, newest first.
    pub(super) latest: Vec<usize>,
    /// The positions of the entries that wait for confirmation.
    pub(super) pending_entries: Vec<usize>,
    pub(super) has_unexplained: bool,
}

/// Every reader's copy of a group shares this cache, so it must never hold a private text.
#[derive(Debug, Default)]
pub(super) struct Cache {
    pub(super) proposals: [OnceLock<Index>; KEYS],
    pub(super) movements: OnceLock<MovementSummary>,
}

/// A group's indexes, each built on first use.
///
/// By default nothing is cached, because a program may edit a group's public fields.
#[derive(Debug, Clone, Default)]
pub(crate) struct Indexes(pub(super) Option<Arc<Cache>>);

impl Indexes {
    /// For a group whose proposals and history won't change, except for their texts.
    pub(crate) fn cached() -> Self {
        Self(Some(Arc::default()))
    }
}

/// Indexes are derived data, so they never make two histories differ.
impl PartialEq for Indexes {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Indexes {}
