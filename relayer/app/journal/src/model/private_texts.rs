//! The source of a private group's names and texts.

use std::collections::BTreeMap;

use folkmoot_rules::{ProposalId, SeatId};

/// Resolves references for one reader. Each method returns `None` for an ordinary text, which stays as it is.
pub trait PrivateTexts: Send + Sync {
    /// Returns what to show for a title, a description or a reason.
    fn text(&self, on_chain: &str) -> Option<String>;

    /// Returns what to show for a member's name.
    fn name(&self, seat: SeatId, on_chain: &str) -> Option<String>;

    /// Whether a reference has no text yet, but may get one. [`Group::reveal_like`](crate::Group::reveal_like) resolves
    /// such a reference again once its text has arrived.
    fn is_missing(&self, _on_chain: &str) -> bool {
        false
    }
}

/// The references for which a resolved copy of a group shows a placeholder.
#[derive(Debug, Default)]
pub(crate) struct MissingTexts {
    pub(super) names: Vec<SeatId>,
    pub(super) proposals: MissingByProposal,
    /// The references in proposals' earlier versions.
    pub(super) timelines: MissingByProposal,
}

pub(super) type MissingByProposal = BTreeMap<ProposalId, Vec<String>>;
