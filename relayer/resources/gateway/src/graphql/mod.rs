//! The GraphQL API. Aggregates are in memory, and the events of a whole list are loaded with one database query.

mod context;
mod governance;
mod limits;

use std::sync::{Arc, LazyLock};

use async_graphql::{
    ComplexObject, Context, EmptySubscription, ErrorExtensions, ID, Object, Result, Schema,
    SimpleObject,
};
use axum::extract::State;
use folkmoot_commons::wire::{AggregateQuery, EventQuery, Logged, Request, page_size};
use folkmoot_commons::{self as commons, Refusal, Search};
use serde_json::{Value, json};
use tokio::sync::OnceCell;
use uuid::Uuid;

use self::context::{JsonValue, count_bytes, hub_and_caller, sized, to_error};
use self::governance::{Decision, GovernanceEvents, Proposal};
use self::limits::{MAX_COST, ResponseSize};
use crate::parsing::parse;
use crate::rest::{Authenticated, HubState, Json};

/// Deep enough for the introspection queries that tools send.
const MAX_DEPTH: usize = 15;
/// The cost of a database query, a search or a command.
const OPERATION_COST: usize = 1_000;
/// The bytes charged to the response's limit for reading the trails of one list.
const TRAILS_BYTES: usize = 50_000;
/// The bytes charged for each event of those trails, and for looking up an aggregate's pending decisions.
const ITEM_BYTES: usize = 500;
/// The bytes charged for one field of an event, apart from its alias.
const FIELD_BYTES: usize = 50;

pub(crate) static SCHEMA: LazyLock<Schema<Query, Mutation, EmptySubscription>> =
    LazyLock::new(|| {
        Schema::build(Query, Mutation, EmptySubscription)
            .limit_depth(MAX_DEPTH)
            .limit_complexity(MAX_COST)
            .limit_directives(MAX_DEPTH)
            .finish()
    });

pub(crate) async fn handle(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Json(mut request): Json<async_graphql::Request>,
) -> Json<async_graphql::Response> {
    let mut response = match limits::check(&mut request) {
        Ok(()) => {
            let request = request.data((Arc::clone(&hub), caller.clone()));
            limits::check_response(SCHEMA.execute(request.data(ResponseSize::default())).await)
        }
        Err(error) => async_graphql::Response::from_errors(vec![error]),
    };
    for error in &mut response.errors {
        if let Some(refusal) = error.source::<Refusal>().cloned() {
            hub.note(Some(&caller), "graphql", &refusal).await;
            error.extensions = (&refusal)
                .extend_with(|_, more| more.set("rule", refusal.rule.as_str()))
                .extensions;
        }
    }
    Json(response)
}

fn arguments<T: serde::de::DeserializeOwned>(given: Value) -> Result<T> {
    parse("the arguments", given).map_err(to_error)
}

/// Returns the cost of a list. The cost of each item is capped, so that nesting can't overflow it.
fn cost(first: Option<u32>, each: usize) -> usize {
    OPERATION_COST + page_size(first) * each.min(MAX_COST)
}

/// Reads the records that the caller may see.
pub(crate) struct Query;

#[Object]
impl Query {
    /// One aggregate, such as a cooperative, a booking or an exchange.
    async fn aggregate(&self, context: &Context<'_>, id: ID) -> Result<Option<Aggregate>> {
        let (hub, caller) = hub_and_caller(context)?;
        Ok(to_nodes(vec![
            hub.aggregate(caller, arguments(json!(id))?)
                .map_err(to_error)?,
        ])
        .pop())
    }

    /// The aggregates of one kind, oldest first. `after` is the last id of the previous page.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn aggregates(
        &self,
        context: &Context<'_>,
        kind: String,
        status: Option<String>,
        after: Option<ID>,
        first: Option<u32>,
    ) -> Result<Vec<Aggregate>> {
        let (hub, caller) = hub_and_caller(context)?;
        let query: AggregateQuery =
            arguments(json!({ "kind": kind, "status": status, "after": after, "limit": first }))?;
        Ok(to_nodes(
            hub.aggregates(caller, &query).map_err(to_error)?.items,
        ))
    }

    /// Searches resources by words, and by the other parameters of `/api/v1/resources/search`.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn resources(
        &self,
        context: &Context<'_>,
        words: Option<String>,
        filter: Option<JsonValue>,
        first: Option<u32>,
    ) -> Result<Vec<Aggregate>> {
        let (hub, caller) = hub_and_caller(context)?;
        let search: Search = arguments(filter.map_or_else(|| json!({}), |filter| filter.0))?;
        let search = Search {
            q: words.or(search.q),
            limit: first,
            ..search
        };
        Ok(to_nodes(
            hub.search(caller, &search).map_err(to_error)?.items,
        ))
    }

    /// A proposal and its results.
    #[graphql(complexity = "cost(Some(1), child_complexity)")]
    async fn proposal(&self, context: &Context<'_>, id: ID) -> Result<Proposal> {
        let (hub, caller) = hub_and_caller(context)?;
        let results = hub.results(caller, arguments(json!(id))?).await;
        Ok(results.map_err(to_error)?.into())
    }

    /// The proposals of the caller's group after a number, oldest first.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn proposals(
        &self,
        context: &Context<'_>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<Vec<Proposal>> {
        let (hub, caller) = hub_and_caller(context)?;
        let page = hub.proposals(caller, after.unwrap_or(0), page_size(first));
        Ok(page
            .map_err(to_error)?
            .into_iter()
            .map(Into::into)
            .collect())
    }

    /// Governance events. `aggregateId` is a proposal's id, or the id of the aggregate that proposals are about.
    #[graphql(complexity = "4 * OPERATION_COST + cost(first, child_complexity)")]
    async fn governance_events(
        &self,
        context: &Context<'_>,
        event_type: Option<String>,
        aggregate_id: Option<ID>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<GovernanceEvents> {
        let (hub, caller) = hub_and_caller(context)?;
        let query = json!({ "type": event_type, "aggregate_id": aggregate_id, "after": after, "limit": first });
        let page = hub.governance_events(caller, &arguments(query)?).await;
        Ok(page.map_err(to_error)?.into())
    }

    /// The events after a position, oldest first.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn events(
        &self,
        context: &Context<'_>,
        event_type: Option<String>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<Vec<Event>> {
        let ((hub, caller), query) = (
            hub_and_caller(context)?,
            EventQuery {
                event_type,
                aggregate_id: None,
                after,
                limit: first,
            },
        );
        Ok(hub
            .events(caller, &query)
            .await
            .map_err(to_error)?
            .items
            .iter()
            .map(Event::from)
            .collect())
    }
}

/// Records events on behalf of the caller.
pub(crate) struct Mutation;

#[Object]
impl Mutation {
    /// Records a fact, as `POST /api/v1/events` does, and returns its aggregate.
    #[graphql(complexity = "cost(Some(1), child_complexity)")]
    async fn record(
        &self,
        context: &Context<'_>,
        idempotency_key: String,
        event_type: String,
        data: JsonValue,
        aggregate_id: Option<ID>,
        expected_version: Option<u32>,
    ) -> Result<Option<Aggregate>> {
        let (hub, caller) = hub_and_caller(context)?;
        let request: Request = arguments(
            json!({ "event_type": event_type, "data": data, "aggregate_id": aggregate_id, "expected_version": expected_version }),
        )?;
        let accepted = hub
            .submit(caller, &idempotency_key, request)
            .await
            .map_err(to_error)?;
        Query.aggregate(context, accepted.aggregate_id.into()).await
    }
}

/// The current state of a stream of events.
#[derive(SimpleObject)]
#[graphql(complex)]
pub(crate) struct Aggregate {
    /// A UUID, for `aggregate(id:)`.
    id: ID,
    /// Such as `resource` or `exchange`.
    kind: &'static str,
    /// The name shown to members.
    title: String,
    /// The stage of its life cycle, such as `active`.
    status: &'static str,
    /// The number of its events.
    version: u32,
    /// Such as `12.50 EUR`.
    amount: Option<String>,
    #[graphql(skip)]
    body: commons::Body,
    #[graphql(skip)]
    head: commons::Head,
    #[graphql(skip)]
    list: Arc<List>,
}

/// Shared by the aggregates of one list, so that their trails are loaded together.
struct List {
    ids: Vec<Uuid>,
    trails: OnceCell<Result<Vec<Logged>, Refusal>>,
}

fn to_nodes(all: Vec<commons::Aggregate>) -> Vec<Aggregate> {
    let list = Arc::new(List {
        ids: all.iter().map(|one| one.head.id).collect(),
        trails: OnceCell::new(),
    });
    let node = |one: commons::Aggregate| Aggregate {
        id: one.head.id.into(),
        kind: one.kind().as_str(),
        title: one.head.title.clone(),
        status: one.head.status.as_str(),
        version: one.head.version,
        amount: one.head.amount.map(|amount| amount.to_string()),
        body: one.body,
        head: one.head,
        list: Arc::clone(&list),
    };
    all.into_iter().map(node).collect()
}

#[ComplexObject]
impl Aggregate {
    /// The fields specific to its kind, as in REST.
    async fn details(&self, context: &Context<'_>) -> Result<JsonValue> {
        sized(context, || json!(self.body)["details"].take())
    }

    /// The cooperatives that it affects.
    #[graphql(complexity = "5 * child_complexity")]
    async fn participants(&self, context: &Context<'_>) -> Result<Vec<Cooperative>> {
        let cooperative = |state: &commons::State, id: &Uuid| {
            let commons::Registration {
                legal_name,
                domain,
                group,
                ..
            } = state.get(*id)?.cooperative()?.registration.clone();
            Some(Cooperative {
                id: id.into(),
                legal_name,
                domain,
                group,
                is_awaited: self.head.awaiting.contains(id),
            })
        };
        Ok(hub_and_caller(context)?.0.read(|state| {
            self.head
                .participants
                .iter()
                .filter_map(|id| cooperative(state, id))
                .collect()
        }))
    }

    /// The proposals that it waits for, as `to_sign` in REST.
    async fn to_sign(&self, context: &Context<'_>) -> Result<JsonValue> {
        let (hub, _) = hub_and_caller(context)?;
        count_bytes(context, ITEM_BYTES)?;
        sized(context, || json!(hub.to_sign(&self.head)))
    }

    /// How each cooperative has decided on the motion that it waits for.
    #[graphql(complexity = "20 * child_complexity")]
    async fn decisions(&self, context: &Context<'_>) -> Result<Vec<Decision>> {
        count_bytes(context, ITEM_BYTES)?;
        let decisions = hub_and_caller(context)?.0.decisions(&self.head);
        Ok(decisions.into_iter().map(Into::into).collect())
    }

    /// Its audit trail.
    #[graphql(complexity = "20 * child_complexity")]
    async fn events(&self, context: &Context<'_>) -> Result<Vec<Event>> {
        let (hub, caller) = hub_and_caller(context)?;
        let size = context.data::<ResponseSize>()?;
        let read = || async {
            // Read one list at a time, so that the size limit stops later lists before they are read.
            let _guard = size.reading.lock().await;
            size.add(TRAILS_BYTES)?;
            let all = hub.trails(caller, &self.list.ids).await?;
            size.add(all.len() * ITEM_BYTES).map(|()| all)
        };
        let all = self.list.trails.get_or_init(read).await;
        let all = all.as_ref().map_err(|refusal| to_error(refusal.clone()))?;
        let own: Vec<_> = (all.iter())
            .filter(|one| one.event.aggregate_id == self.head.id)
            .collect();
        // A trail can be far longer than the query's cost assumes, so each of its fields counts too.
        let field = context.field();
        let fields = field.selection_set();
        let each: usize = fields
            .map(|field| FIELD_BYTES + field.alias().map_or(0, str::len))
            .sum();
        count_bytes(context, own.len() * each.max(ITEM_BYTES))?;
        Ok(own.into_iter().map(Event::from).collect())
    }
}

/// A cooperative that takes part in an aggregate.
#[derive(SimpleObject)]
struct Cooperative {
    /// A UUID, for `aggregate(id:)`.
    id: ID,
    /// The name under which it is legally registered.
    legal_name: String,
    /// Its internet domain.
    domain: String,
    /// The address of its group's contract.
    group: String,
    /// Whether the next step is waiting for its confirmation.
    is_awaited: bool,
}

/// An event in the commons log.
#[derive(SimpleObject)]
#[graphql(complex)]
struct Event {
    /// The event's UUID.
    id: ID,
    /// The aggregate that the event changed.
    aggregate_id: ID,
    /// The position in this server's log.
    position: u64,
    /// The log's hash up to and including this event.
    hash: String,
    /// Such as `resource_exchange_proposed`.
    event_type: &'static str,
    /// The event's category in the ValueFlows vocabulary.
    valueflows: &'static str,
    /// RFC 3339.
    timestamp: String,
    #[graphql(skip)]
    fact: commons::Fact,
    #[graphql(skip)]
    proofs: Vec<commons::Proof>,
}

#[ComplexObject]
impl Event {
    /// The fields specific to its type.
    async fn data(&self, context: &Context<'_>) -> Result<JsonValue> {
        sized(context, || json!(self.fact)["data"].take())
    }

    /// The on-chain decisions that authorize it.
    async fn governance_approval(&self, context: &Context<'_>) -> Result<JsonValue> {
        sized(context, || json!(self.proofs))
    }
}

impl From<&Logged> for Event {
    fn from(
        Logged {
            position,
            hash,
            event,
        }: &Logged,
    ) -> Self {
        Self {
            id: event.event_id.into(),
            aggregate_id: event.aggregate_id.into(),
            position: *position,
            hash: hash.clone(),
            event_type: event.fact.name(),
            valueflows: event.valueflows.as_str(),
            timestamp: event.timestamp.to_rfc3339(),
            fact: event.fact.clone(),
            proofs: event.governance_approval.clone(),
        }
    }
}
