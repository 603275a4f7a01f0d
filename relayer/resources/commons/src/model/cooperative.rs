//! Cooperatives: groups that have voted to join the commons.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error::string_enum;
use crate::{Currency, Money};

string_enum! {
    /// The general way in which a cooperative decides. The on-chain charter has the exact rule.
    GovernanceModel {
        /// Passes if nobody blocks.
        Consensus = "consensus",
        /// Passes if at most one member blocks.
        ConsensusMinusOne = "consensus_minus_one",
        /// Passes with more than half of the votes.
        Majority = "majority",
        /// Passes with a threshold above a simple majority.
        Supermajority = "supermajority",
        /// Passes if nobody objects.
        SociocraticCircles = "sociocratic_circles",
    }
}

/// The details that a group adopts when it joins the commons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Registration {
    /// The cooperative's official name.
    pub legal_name: String,
    /// Its internet domain, in lower case. Must be unique.
    pub domain: String,
    /// How it makes decisions.
    pub governance_model: GovernanceModel,
    /// The address of its group contract, which has a seat in the network's group.
    pub group: String,
    /// The currency and coin in which it is paid.
    pub tender: Tender,
    /// The settings that later decisions can change.
    pub arrangements: Arrangements,
}

/// Reserved by RFC 2606, so no cooperative can own a domain that ends in it.
const PLACEHOLDER_SUFFIX: &str = ".invalid";

impl Registration {
    /// Returns a unique domain for a group that wasn't asked for one.
    pub fn placeholder_domain(group: &str) -> String {
        let id = uuid::Uuid::new_v5(&uuid::Uuid::NAMESPACE_URL, group.as_bytes());
        format!("{}{PLACEHOLDER_SUFFIX}", id.simple())
    }

    /// Returns the domain, unless it is a placeholder.
    pub fn real_domain(&self) -> Option<&str> {
        Some(self.domain.as_str()).filter(|domain| !domain.ends_with(PLACEHOLDER_SUFFIX))
    }
}

/// The coin that a treasury accepts for its currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tender {
    /// The currency of its prices.
    pub currency: Currency,
    /// The coin's denomination.
    pub denom: String,
    /// How many units of the coin equal the currency's smallest unit.
    pub units_per_cent: u64,
}

/// The settings of a cooperative that it can change by a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Arrangements {
    /// The origin of its server, such as `https://commons.example.coop`.
    pub server: String,
    /// The seats that can assign roles.
    pub stewards: Vec<u32>,
    /// The most that one booking can cost the cooperative without a vote. A mandate lets members book and work across
    /// cooperatives. Without one, every agreement needs a vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mandate: Option<Money>,
}

/// A group that has joined the commons, or is voting on joining.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Cooperative {
    /// Includes the arrangements currently in force.
    pub registration: Registration,
    /// New arrangements that it is voting on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed: Option<Arrangements>,
    /// The mandate that each of its decisions set, in the order of its proofs.
    pub mandates: Vec<Option<Money>>,
}
