//! Responses that report the progress and outcome of groups' votes.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::Aggregate;
use crate::error::string_enum;

string_enum! {
    /// A cooperative's progress in deciding a motion.
    DecisionState {
        /// No proposal about it is open, and none was voted down.
        NotProposed = "not_proposed",
        /// A proposal is open, or has passed and waits to be executed.
        Pending = "pending",
        /// A proposal was executed.
        Approved = "approved",
        /// The latest proposal can no longer pass, or ended without being executed. The cooperative may open another.
        Rejected = "rejected",
    }
}

/// One cooperative's decision on the motion that an aggregate waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Decision {
    /// The cooperative that must decide.
    pub cooperative: Uuid,
    /// Computed from the chain, so it changes without a new version of the aggregate.
    pub state: DecisionState,
    /// For `/proposals/{id}/results`.
    pub proposal_id: Option<Uuid>,
    /// That proposal's exact status, such as `no_quorum` or `vetoed`.
    pub proposal_status: Option<String>,
}

/// An aggregate, and how its parties' votes are going.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AggregateWithDecisions {
    /// Its fields are not nested in JSON.
    #[serde(flatten)]
    pub aggregate: Aggregate,
    /// One for each decider of `motion`. Omitted when there is no motion.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub decisions: Vec<Decision>,
}

/// Something that happened to a proposal of one of the network's groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GovernanceEvent {
    /// The same as on the governance topics.
    pub event_id: Uuid,
    /// `proposal_created`, `vote_cast`, `consensus_reached` or `proposal_rejected`.
    pub event_type: String,
    /// The proposal's id.
    pub aggregate_id: Uuid,
    /// The exchange, registration or other aggregate that the proposal says it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub related_aggregate_id: Option<Uuid>,
    /// By the chain's clock.
    pub timestamp: DateTime<Utc>,
    /// The address of the group that decides.
    pub group: String,
    /// Attributes such as `proposal`, `seat` and `outcome`.
    pub data: BTreeMap<String, String>,
}

impl GovernanceEvent {
    /// The values of `event_type`.
    pub const TYPES: [&str; 4] = [
        "proposal_created",
        "vote_cast",
        "consensus_reached",
        "proposal_rejected",
    ];
    /// Selects all four types in a query.
    pub const ANY_TYPE: &str = "governance";

    /// Whether a query for this type is one for governance events.
    pub fn is_selected_by(event_type: Option<&str>) -> bool {
        event_type.is_some_and(|name| name == Self::ANY_TYPE || Self::TYPES.contains(&name))
    }
}

/// A governance event in one server's journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LoggedGovernanceEvent {
    /// Counted separately from the positions of other events, and with gaps.
    pub position: u64,
    /// The journal's hash up to it, in hex.
    pub hash: String,
    /// The same on every server.
    pub event: GovernanceEvent,
}

/// A page of governance events, in the order in which the server read them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GovernanceEvents {
    /// May be empty even though `next` is set: one request searches only part of a long journal.
    pub items: Vec<LoggedGovernanceEvent>,
    /// The `after` of the next page, if there is one.
    pub next: Option<u64>,
}
