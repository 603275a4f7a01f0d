//! Signed ballots and orders, and the responses to submitting them.

use folkmoot_api::msg::{SignedBallot, SignedOrder, WalletSignature};
use folkmoot_rules::ProposalId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::paths;
use super::problem::Problem;

/// A ballot or an order for a relayer. It serializes as the body of the REST request.
#[derive(Debug, Clone, Serialize)]
#[serde(untagged)]
pub enum Submission {
    /// A vote on a proposal.
    Ballot {
        /// Part of the path, not of the body.
        #[serde(skip)]
        proposal: ProposalId,
        /// The vote and its signatures.
        #[serde(flatten)]
        ballot: SignedBallot,
    },
    /// Any other action of a seat.
    Order(SignedOrder),
}

impl Submission {
    /// Replaces the signatures.
    pub fn with_signatures(mut self, signatures: Vec<WalletSignature>) -> Self {
        match &mut self {
            Self::Ballot { ballot, .. } => ballot.signatures = signatures,
            Self::Order(order) => order.signatures = signatures,
        }
        self
    }

    /// Returns the time from which the contract rejects it, in Unix seconds.
    pub fn expires(&self) -> u64 {
        match self {
            Self::Ballot { ballot, .. } => ballot.expires,
            Self::Order(order) => order.expires,
        }
    }

    /// Returns the path to post it to, relative to `/api/v1/`.
    pub fn path(&self, group: &str) -> String {
        match self {
            Self::Ballot { proposal, .. } => format!("groups/{group}/proposals/{proposal}/ballots"),
            Self::Order(_) => paths::orders(group),
        }
    }
}

/// The response to submitted ballots or orders.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Accepted {
    /// The receipt ID of a single ballot or order.
    Receipt(String),
    /// The results of a batch, in the same order.
    Results(Vec<Taken>),
}

/// The result of one entry in a batch.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Taken {
    /// The entry was accepted, with this receipt ID.
    Receipt(String),
    /// The entry was rejected.
    Problem(Problem),
}

/// [`Accepted::Receipt`] as a client reads it. Unlike the enum, it allows further fields.
#[derive(Debug, Deserialize)]
pub struct Submitted {
    /// The ID with which to poll the status.
    pub receipt: String,
}
