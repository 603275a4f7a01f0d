//! Investments: projects that several cooperatives pay for in tranches.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{Money, Share};

/// The terms that the payers and the recipient vote on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvestmentProposal {
    /// A one-line summary of what will be built or bought.
    pub title: String,
    /// Further details.
    #[serde(default)]
    pub description: String,
    /// The cooperative that receives the money and runs the project.
    pub recipient: Uuid,
    /// How each tranche is split among the payers.
    pub shares: Vec<Share>,
    /// The instalments, in the order in which they are called.
    pub tranches: Vec<Money>,
}

/// A project that several cooperatives pay for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Investment {
    /// The terms as proposed.
    pub proposal: InvestmentProposal,
    /// The number of tranches paid in full.
    pub tranches_paid: usize,
}
