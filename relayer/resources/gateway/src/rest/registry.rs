//! The current state of cooperatives, resources and other aggregates.

use axum::Extension;
use axum::extract::State;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use folkmoot_commons::wire::{
    Accepted, AggregateQuery, AggregateWithDecisions, Aggregates, Logged, Reservation, Results,
};
use folkmoot_commons::{Aggregate, Fact, Found, Period, Registration, Resource, Search, ensure};
use folkmoot_hub::Hub;
use serde_json::Value;

use super::extract::{Authenticated, HubState, Id, IdempotencyKey, Json, QueryParams, Reply};
use super::response::{ChangesWithinVersion, created};

/// Propose registering the caller's group as a cooperative
#[utoipa::path(post, path = "/api/v1/cooperatives", params(IdempotencyKey), request_body = Registration, responses((status = CREATED, body = Accepted)))]
pub(super) async fn register_cooperative(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    IdempotencyKey(key): IdempotencyKey,
    Json(registration): Json<Registration>,
) -> Reply {
    Ok(created(
        hub.submit(&caller, &key, Fact::CooperativeProposed(registration))
            .await?,
    ))
}

/// Show a cooperative
#[utoipa::path(get, path = "/api/v1/cooperatives/{id}", params(Id), responses((status = OK, body = AggregateWithDecisions)))]
pub(super) async fn cooperative(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply {
    let found = hub.aggregate(&caller, id)?;
    ensure!(
        found.cooperative().is_some(),
        Unknown,
        "no-cooperative",
        cooperative = id
    );
    Ok(versioned(&hub, found))
}

/// Offer a resource
#[utoipa::path(post, path = "/api/v1/resources", params(IdempotencyKey), request_body = Resource, responses((status = CREATED, body = Accepted)))]
pub(super) async fn register_resource(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    IdempotencyKey(key): IdempotencyKey,
    Json(resource): Json<Resource>,
) -> Reply {
    Ok(created(
        hub.submit(&caller, &key, Fact::ResourceRegistered(resource))
            .await?,
    ))
}

/// Find resources
#[utoipa::path(get, path = "/api/v1/resources/search", params(Search), responses((status = OK, body = Found)))]
pub(super) async fn search_resources(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    QueryParams(search): QueryParams<Search>,
) -> Reply<Json<Found>> {
    Ok(Json(hub.search(&caller, &search)?))
}

/// Book a resource
#[utoipa::path(post, path = "/api/v1/resources/{id}/request", params(Id, IdempotencyKey), request_body = Reservation, responses((status = CREATED, body = Accepted)))]
pub(super) async fn request_resource(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
    IdempotencyKey(key): IdempotencyKey,
    Json(reservation): Json<Reservation>,
) -> Reply {
    Ok(created(hub.reserve(&caller, &key, id, &reservation).await?))
}

/// Show when a resource is free
#[utoipa::path(
    get,
    path = "/api/v1/resources/{id}/availability",
    params(Id, ("start" = chrono::DateTime<chrono::Utc>, Query), ("end" = chrono::DateTime<chrono::Utc>, Query)),
    responses((status = OK, body = Vec<Period>)),
)]
pub(super) async fn availability(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
    QueryParams(time): QueryParams<Period>,
) -> Reply<Json<Vec<Period>>> {
    Ok(Json(hub.availability(&caller, id, time)?))
}

/// List cooperatives, members, bookings, exchanges and so on
#[utoipa::path(get, path = "/api/v1/aggregates", params(AggregateQuery), responses((status = OK, body = Aggregates)))]
pub(super) async fn aggregates(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    QueryParams(query): QueryParams<AggregateQuery>,
) -> Reply<Json<Aggregates>> {
    Ok(Json(hub.aggregates(&caller, &query)?))
}

/// Show an aggregate of any kind
#[utoipa::path(get, path = "/api/v1/aggregates/{id}", params(Id), responses((status = OK, body = AggregateWithDecisions)))]
pub(super) async fn aggregate(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply {
    Ok(versioned(&hub, hub.aggregate(&caller, id)?))
}

/// List the proposals about an aggregate
///
/// Oldest first, and at most the latest 50 of each group.
#[utoipa::path(get, path = "/api/v1/aggregates/{id}/proposals", params(Id), responses((status = OK, body = Vec<Results>)))]
pub(super) async fn aggregate_proposals(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply<Json<Vec<Results>>> {
    Ok(Json(hub.proposals_about(&caller, id)?))
}

/// Download an aggregate's signed audit trail
///
/// The last item also has a `signature` of the whole list, which `folkmoot verify` checks.
#[utoipa::path(get, path = "/api/v1/aggregates/{id}/trail", params(Id), responses((status = OK, body = Vec<Logged>)))]
pub(super) async fn trail(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply<Json<Value>> {
    Ok(Json(hub.signed_trail(&caller, id).await?))
}

/// Responds with an aggregate. The `ETag` is its version, which a command accepts as `If-Match`.
fn versioned(hub: &Hub, aggregate: Aggregate) -> Response {
    let decisions = hub.decisions(&aggregate.head);
    let is_voted_on = decisions.iter().any(|one| one.proposal_id.is_some());
    (
        [(header::ETAG, format!("\"{}\"", aggregate.head.version))],
        is_voted_on.then_some(Extension(ChangesWithinVersion)),
        Json(AggregateWithDecisions {
            aggregate,
            decisions,
        }),
    )
        .into_response()
}
