//! GraphQL. Aggregates are in memory, and the events of a whole list are read with one question to the database.

use std::sync::{Arc, LazyLock};

use async_graphql::{
    ComplexObject, Context, EmptySubscription, ErrorExtensions, ID, Object, Result, Schema,
    SimpleObject,
};
use axum::extract::State;
use folkmoot_commons::wire::{AggregateQuery, EventQuery, Logged, Request, page_size};
use folkmoot_commons::{self as commons, Caller, Refusal, Search};
use folkmoot_hub::Hub;
use serde_json::{Value, json};
use tokio::sync::OnceCell;
use uuid::Uuid;

use crate::rest::{Json, Shared, Who, parse};

/// As deep as the introspection that tools send.
const MAX_DEPTH: usize = 15;
/// Fields of an answer, with each list taken to be full.
const MAX_COST: usize = 20_000;
/// What a question to the database, a search or a command costs.
const DEAR: usize = 1_000;

type Untyped = async_graphql::Json<Value>;

pub(crate) static SCHEMA: LazyLock<Schema<Query, Mutation, EmptySubscription>> =
    LazyLock::new(|| {
        Schema::build(Query, Mutation, EmptySubscription)
            .limit_depth(MAX_DEPTH)
            .limit_complexity(MAX_COST)
            .limit_directives(MAX_DEPTH)
            .finish()
    });

pub(crate) async fn answer(
    State(hub): Shared,
    Who(caller): Who,
    Json(request): Json<async_graphql::Request>,
) -> Json<async_graphql::Response> {
    let mut response = SCHEMA
        .execute(request.data((Arc::clone(&hub), caller.clone())))
        .await;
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

fn asker<'c>(context: &Context<'c>) -> Result<&'c (Arc<Hub>, Caller)> {
    context.data()
}

fn refused(refusal: Refusal) -> async_graphql::Error {
    async_graphql::Error::new_with_source(refusal)
}

fn arguments<T: serde::de::DeserializeOwned>(given: Value) -> Result<T> {
    parse("the arguments", given).map_err(refused)
}

/// Capped, so that no nesting overflows it.
fn cost(first: Option<u32>, each: usize) -> usize {
    DEAR + page_size(first) * each.min(MAX_COST)
}

/// What the caller may read.
pub(crate) struct Query;

#[Object]
impl Query {
    /// A cooperative, a booking, an exchange and so on.
    async fn aggregate(&self, context: &Context<'_>, id: ID) -> Result<Option<Aggregate>> {
        let (hub, caller) = asker(context)?;
        Ok(listed(vec![
            hub.aggregate(caller, arguments(json!(id))?)
                .map_err(refused)?,
        ])
        .pop())
    }

    /// Those of a kind, oldest first. `after` is the id of the last of the page before.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn aggregates(
        &self,
        context: &Context<'_>,
        kind: String,
        status: Option<String>,
        after: Option<ID>,
        first: Option<u32>,
    ) -> Result<Vec<Aggregate>> {
        let (hub, caller) = asker(context)?;
        let query: AggregateQuery =
            arguments(json!({ "kind": kind, "status": status, "after": after, "limit": first }))?;
        Ok(listed(
            hub.aggregates(caller, &query).map_err(refused)?.items,
        ))
    }

    /// Resources by words, and by the other parameters of `/api/v1/resources/search`.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn resources(
        &self,
        context: &Context<'_>,
        words: Option<String>,
        filter: Option<Untyped>,
        first: Option<u32>,
    ) -> Result<Vec<Aggregate>> {
        let (hub, caller) = asker(context)?;
        let search: Search = arguments(filter.map_or_else(|| json!({}), |filter| filter.0))?;
        let search = Search {
            q: words.or(search.q),
            limit: first,
            ..search
        };
        Ok(listed(hub.search(caller, &search).map_err(refused)?.items))
    }

    /// Events behind a position, oldest first.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn events(
        &self,
        context: &Context<'_>,
        event_type: Option<String>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<Vec<Event>> {
        let ((hub, caller), query) = (
            asker(context)?,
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
            .map_err(refused)?
            .items
            .iter()
            .map(Event::from)
            .collect())
    }
}

/// What the caller may do.
pub(crate) struct Mutation;

#[Object]
impl Mutation {
    /// Records a fact, as `POST /api/v1/events` does. Gives its aggregate.
    #[graphql(complexity = "cost(Some(1), child_complexity)")]
    async fn record(
        &self,
        context: &Context<'_>,
        idempotency_key: String,
        event_type: String,
        data: Untyped,
        aggregate_id: Option<ID>,
        expected_version: Option<u32>,
    ) -> Result<Option<Aggregate>> {
        let (hub, caller) = asker(context)?;
        let request: Request = arguments(
            json!({ "event_type": event_type, "data": data, "aggregate_id": aggregate_id, "expected_version": expected_version }),
        )?;
        let accepted = hub
            .submit(caller, &idempotency_key, request)
            .await
            .map_err(refused)?;
        Query.aggregate(context, accepted.aggregate_id.into()).await
    }
}

/// What a stream of events amounts to.
#[derive(SimpleObject)]
#[graphql(complex)]
pub(crate) struct Aggregate {
    /// Its id.
    id: ID,
    /// Such as `resource` or `exchange`.
    kind: &'static str,
    /// What people call it.
    title: String,
    /// Where it stands.
    status: &'static str,
    /// The number of its events.
    version: u32,
    /// Such as `12.50 EUR`.
    amount: Option<String>,
    /// What its kind has, as in REST.
    details: Untyped,
    #[graphql(skip)]
    head: commons::Head,
    #[graphql(skip)]
    list: Arc<List>,
}

/// What the aggregates of one list share.
struct List {
    ids: Vec<Uuid>,
    trails: OnceCell<Result<Vec<Logged>, Refusal>>,
}

fn listed(all: Vec<commons::Aggregate>) -> Vec<Aggregate> {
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
        details: json!(one.body)["details"].take().into(),
        head: one.head,
        list: Arc::clone(&list),
    };
    all.into_iter().map(node).collect()
}

#[ComplexObject]
impl Aggregate {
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
        Ok(asker(context)?.0.read(|state| {
            self.head
                .participants
                .iter()
                .filter_map(|id| cooperative(state, id))
                .collect()
        }))
    }

    /// The proposals that it waits for, as `to_sign` in REST.
    async fn to_sign(&self, context: &Context<'_>) -> Result<Untyped> {
        Ok(json!(asker(context)?.0.to_sign(&self.head)).into())
    }

    /// Its audit trail.
    #[graphql(complexity = "20 * child_complexity")]
    async fn events(&self, context: &Context<'_>) -> Result<Vec<Event>> {
        let (hub, caller) = asker(context)?;
        let all = self
            .list
            .trails
            .get_or_init(|| hub.trails(caller, &self.list.ids))
            .await;
        let all = all.as_ref().map_err(|refusal| refused(refusal.clone()))?;
        Ok(all
            .iter()
            .filter(|one| one.event.aggregate_id == self.head.id)
            .map(Event::from)
            .collect())
    }
}

/// A cooperative that something affects.
#[derive(SimpleObject)]
struct Cooperative {
    /// Its id.
    id: ID,
    /// Its name.
    legal_name: String,
    /// Its name on the internet.
    domain: String,
    /// Its contract.
    group: String,
    /// Whether the next step lacks its confirmation.
    is_awaited: bool,
}

/// Something that happened.
#[derive(SimpleObject)]
struct Event {
    /// Its id.
    id: ID,
    /// Its aggregate's.
    aggregate_id: ID,
    /// Its number in this server's log.
    position: u64,
    /// The log's hash up to it.
    hash: String,
    /// Such as `resource_exchange_proposed`.
    event_type: &'static str,
    /// What ValueFlows calls it.
    valueflows: &'static str,
    /// RFC 3339.
    timestamp: String,
    /// What its type has.
    data: Untyped,
    /// The decisions that it rests on.
    governance_approval: Untyped,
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
            data: json!(event.fact)["data"].take().into(),
            governance_approval: json!(event.governance_approval).into(),
        }
    }
}
