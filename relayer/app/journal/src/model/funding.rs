//! The parts of a group's books that its treasury's totals don't show.

use folkmoot_api::funding::{Budget, PendingStake};
use serde::{Deserialize, Serialize};

/// A group that has neither keeps no such record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Funding {
    /// In seat order.
    pub(crate) pending_stakes: Vec<PendingStake>,
    pub(crate) budget: Option<Budget>,
}
