//! Holds the indexes of a group's proposals.

use std::sync::{Arc, OnceLock};

use folkmoot_rules::ProposalId;

pub(super) type Index = Vec<(u64, ProposalId)>;

/// One index for each kind of key, built on first use.
///
/// By default nothing is cached, because a program may edit a group's public fields.
#[derive(Debug, Clone, Default)]
pub(crate) struct Indexes(pub(super) Option<Arc<[OnceLock<Index>; 4]>>);

impl Indexes {
    /// For a group whose proposals and timelines won't change, except for their texts.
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
