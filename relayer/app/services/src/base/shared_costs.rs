//! The books' view of shared resources, whose records are kept by another server.

use std::pin::Pin;

use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_words::Words;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What money was for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct Purpose {
    pub title: String,
    /// The page of the booking or the proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

#[derive(Debug, Clone, Copy)]
pub enum Approval<'a> {
    Proposal(ProposalId),
    /// By the treasurer, who named the cost by this hash.
    WithinLimit(&'a str),
}

/// A cost that has been charged, and that its payer hasn't approved.
pub struct UnapprovedCost {
    /// In the currency's smallest unit. Negative if the group is the payer.
    pub amount: i64,
    pub currency: String,
    /// `None` unless the caller may read the booking.
    pub purpose: Option<Purpose>,
}

pub trait SharedCosts: Sync {
    /// Names the bookings or other agreements that a payment was for, if the caller may read them.
    fn paid_for(
        &self,
        words: &Words,
        payer: &Group,
        payee: &str,
        approval: Approval<'_>,
    ) -> Option<Purpose>;

    /// Returns the costs that a group owed or was owed just before a Unix time.
    fn unapproved<'a>(
        &'a self,
        words: &'a Words,
        group: &'a Group,
        until: u64,
    ) -> Pin<Box<dyn Future<Output = Vec<UnapprovedCost>> + Send + 'a>>;
}
