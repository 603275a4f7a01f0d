//! GraphQL's types for proposals, decisions and governance events.

use async_graphql::{ComplexObject, Context, ID, Json, Result, SimpleObject};
use folkmoot_commons::wire;
use serde_json::{Value, json};

use super::context::sized;

/// A proposal in one of the network's groups.
#[derive(SimpleObject)]
#[graphql(complex)]
pub(super) struct Proposal {
    /// For `proposal(id:)` and REST's `/proposals/{id}`.
    id: ID,
    /// The address of the group that decides.
    group: String,
    /// Its number in that group, and the `after` of the next page.
    number: u64,
    /// Public on the chain.
    title: String,
    /// The event whose motion it adopts or pays.
    related_event_id: Option<ID>,
    /// Such as `open` or `executed`.
    status: String,
    /// `undecided`, `passed`, `rejected`, `no_quorum` or `blocked`.
    outcome: String,
    /// RFC 3339.
    deadline: String,
    #[graphql(skip)]
    results: wire::Results,
}

#[ComplexObject]
impl Proposal {
    /// All of its results as in REST, with the rule and the votes.
    async fn details(&self, context: &Context<'_>) -> Result<Json<Value>> {
        sized(context, || json!(self.results))
    }
}

impl From<wire::Results> for Proposal {
    fn from(results: wire::Results) -> Self {
        Self {
            id: results.id.into(),
            group: results.group.clone(),
            number: results.proposal,
            title: results.title.clone(),
            related_event_id: results.related_event_id.map(Into::into),
            status: results.status.clone(),
            outcome: results.outcome.clone(),
            deadline: results.deadline.to_rfc3339(),
            results,
        }
    }
}

/// One cooperative's decision on the motion that an aggregate waits for.
#[derive(SimpleObject)]
pub(super) struct Decision {
    /// The cooperative that must decide.
    cooperative: ID,
    /// `not_proposed`, `pending`, `approved` or `rejected`.
    state: &'static str,
    /// For `proposal(id:)`.
    proposal_id: Option<ID>,
    /// That proposal's exact status, such as `no_quorum` or `vetoed`.
    proposal_status: Option<String>,
}

impl From<wire::Decision> for Decision {
    fn from(decision: wire::Decision) -> Self {
        Self {
            cooperative: decision.cooperative.into(),
            state: decision.state.as_str(),
            proposal_id: decision.proposal_id.map(Into::into),
            proposal_status: decision.proposal_status,
        }
    }
}

/// A page of governance events.
#[derive(SimpleObject)]
pub(super) struct GovernanceEvents {
    /// May be empty even though `next` is set.
    items: Vec<GovernanceEvent>,
    /// The `after` of the next page, if there is one.
    next: Option<u64>,
}

/// An event in the life of a proposal.
#[derive(SimpleObject)]
struct GovernanceEvent {
    /// The same as on the governance topics.
    id: ID,
    /// Counted separately from the positions of other events.
    position: u64,
    /// `proposal_created`, `vote_cast`, `consensus_reached` or `proposal_rejected`.
    event_type: String,
    /// The proposal's id.
    aggregate_id: ID,
    /// The aggregate that the proposal says it is about.
    related_aggregate_id: Option<ID>,
    /// The address of the group that decides.
    group: String,
    /// RFC 3339.
    timestamp: String,
    /// Attributes such as `seat` and `outcome`.
    data: Json<Value>,
}

impl From<wire::GovernanceEvents> for GovernanceEvents {
    fn from(page: wire::GovernanceEvents) -> Self {
        let item = |wire::LoggedGovernanceEvent {
                        position, event, ..
                    }| GovernanceEvent {
            id: event.event_id.into(),
            position,
            event_type: event.event_type,
            aggregate_id: event.aggregate_id.into(),
            related_aggregate_id: event.related_aggregate_id.map(Into::into),
            group: event.group,
            timestamp: event.timestamp.to_rfc3339(),
            data: Json(json!(event.data)),
        };
        Self {
            items: page.items.into_iter().map(item).collect(),
            next: page.next,
        }
    }
}
