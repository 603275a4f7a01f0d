//! GraphQL. Aggregates are in memory, and the events of a whole list are read with one question to the database.

mod governance;
mod limits;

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

use self::governance::{Decision, GovernanceEvents, Proposal};
use self::limits::ResponseSize;
use crate::rest::{Json, Shared, Who, parse};

/// As deep as the introspection that tools send.
const MAX_DEPTH: usize = 15;
/// Fields of an answer, with each list taken to be full.
const MAX_COST: usize = 20_000;
/// What a question to the database, a search or a command costs.
const DEAR: usize = 1_000;
/// Bytes of the response's limit that reading the trails of one list uses up.
const TRAILS_BYTES: usize = 50_000;
/// The same for each event of those trails, and for finding what an aggregate waits for.
const ITEM_BYTES: usize = 500;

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
    Json(mut request): Json<async_graphql::Request>,
) -> Json<async_graphql::Response> {
    let mut response = match limits::check(&mut request) {
        Ok(()) => {
            let request = request.data((Arc::clone(&hub), caller.clone()));
            SCHEMA.execute(request.data(ResponseSize::default())).await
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

fn asker<'c>(context: &Context<'c>) -> Result<&'c (Arc<Hub>, Caller)> {
    context.data()
}

fn refused(refusal: Refusal) -> async_graphql::Error {
    async_graphql::Error::new_with_source(refusal)
}

fn count_bytes(context: &Context<'_>, bytes: usize) -> Result<()> {
    context.data::<ResponseSize>()?.add(bytes).map_err(refused)
}

/// Returns a field whose size the query doesn't show, unless the response is too large already.
fn sized(context: &Context<'_>, value: impl FnOnce() -> Value) -> Result<Untyped> {
    count_bytes(context, 0)?;
    let value = value();
    count_bytes(context, value.to_string().len())?;
    Ok(value.into())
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

    /// How a proposal stands.
    #[graphql(complexity = "cost(Some(1), child_complexity)")]
    async fn proposal(&self, context: &Context<'_>, id: ID) -> Result<Proposal> {
        let (hub, caller) = asker(context)?;
        let results = hub.results(caller, arguments(json!(id))?);
        Ok(results.map_err(refused)?.into())
    }

    /// The proposals of the caller's group after a number, oldest first.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn proposals(
        &self,
        context: &Context<'_>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<Vec<Proposal>> {
        let (hub, caller) = asker(context)?;
        let page = hub.proposals(caller, after.unwrap_or(0), page_size(first));
        Ok(page.map_err(refused)?.into_iter().map(Into::into).collect())
    }

    /// What happened to proposals. `aggregateId` is a proposal's id, or the id of the aggregate that proposals are about.
    #[graphql(complexity = "4 * DEAR + cost(first, child_complexity)")]
    async fn governance_events(
        &self,
        context: &Context<'_>,
        event_type: Option<String>,
        aggregate_id: Option<ID>,
        after: Option<u64>,
        first: Option<u32>,
    ) -> Result<GovernanceEvents> {
        let (hub, caller) = asker(context)?;
        let query = json!({ "type": event_type, "aggregate_id": aggregate_id, "after": after, "limit": first });
        let page = hub.governance_events(caller, &arguments(query)?).await;
        Ok(page.map_err(refused)?.into())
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
    #[graphql(skip)]
    body: commons::Body,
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
        body: one.body,
        head: one.head,
        list: Arc::clone(&list),
    };
    all.into_iter().map(node).collect()
}

#[ComplexObject]
impl Aggregate {
    /// What its kind has, as in REST.
    async fn details(&self, context: &Context<'_>) -> Result<Untyped> {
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
        let (hub, _) = asker(context)?;
        count_bytes(context, ITEM_BYTES)?;
        sized(context, || json!(hub.to_sign(&self.head)))
    }

    /// How each cooperative has decided on the motion that it waits for.
    #[graphql(complexity = "20 * child_complexity")]
    async fn decisions(&self, context: &Context<'_>) -> Result<Vec<Decision>> {
        count_bytes(context, ITEM_BYTES)?;
        let decisions = asker(context)?.0.decisions(&self.head);
        Ok(decisions.into_iter().map(Into::into).collect())
    }

    /// Its audit trail.
    #[graphql(complexity = "20 * child_complexity")]
    async fn events(&self, context: &Context<'_>) -> Result<Vec<Event>> {
        let (hub, caller) = asker(context)?;
        let size = context.data::<ResponseSize>()?;
        let read = || async {
            // one list at a time, so that the limit stops the later ones before they are read
            let _turn = size.reading.lock().await;
            size.add(TRAILS_BYTES)?;
            let all = hub.trails(caller, &self.list.ids).await?;
            size.add(all.len() * ITEM_BYTES).map(|()| all)
        };
        let all = self.list.trails.get_or_init(read).await;
        let all = all.as_ref().map_err(|refusal| refused(refusal.clone()))?;
        let own: Vec<_> = (all.iter())
            .filter(|one| one.event.aggregate_id == self.head.id)
            .collect();
        count_bytes(context, own.len() * ITEM_BYTES)?;
        Ok(own.into_iter().map(Event::from).collect())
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
#[graphql(complex)]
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
    #[graphql(skip)]
    fact: commons::Fact,
    #[graphql(skip)]
    proofs: Vec<commons::Proof>,
}

#[ComplexObject]
impl Event {
    /// What its type has.
    async fn data(&self, context: &Context<'_>) -> Result<Untyped> {
        sized(context, || json!(self.fact)["data"].take())
    }

    /// The decisions that it rests on.
    async fn governance_approval(&self, context: &Context<'_>) -> Result<Untyped> {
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
