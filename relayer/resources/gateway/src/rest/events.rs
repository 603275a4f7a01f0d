//! Appending, listing and streaming events.

use std::convert::Infallible;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::IntoResponse;
use axum::response::sse::{self, KeepAlive, Sse};
use folkmoot_commons::Report;
use folkmoot_commons::wire::{
    Accepted, EventQuery, Events, GovernanceEvent, GovernanceEvents, Request,
};
use futures::{StreamExt, stream};

use super::extract::{
    Authenticated, HubState, IdempotencyKey, Json, QueryParams, Reply, numeric_header,
};
use super::response::created;
use super::strict::Strict;
use crate::parsing::bearer;

/// Record an event
///
/// `If-Match` with an aggregate's `ETag` does the same as `expected_version`.
#[utoipa::path(post, path = "/api/v1/events", params(IdempotencyKey), request_body = Request, responses((status = CREATED, body = Accepted)))]
pub(super) async fn append_event(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    IdempotencyKey(key): IdempotencyKey,
    headers: HeaderMap,
    Strict(mut request): Strict<Request>,
) -> Reply {
    if headers.get("if-match").is_none_or(|tag| tag != "*") {
        request.expected_version =
            numeric_header(&headers, "if-match")?.or(request.expected_version);
    }
    Ok(created(hub.submit(&caller, &key, request).await?))
}

/// List events
///
/// With the `type` of a governance event, the response is that of `/api/v1/governance/events`.
#[utoipa::path(get, path = "/api/v1/events", params(EventQuery), responses((status = OK, body = Events)))]
pub(super) async fn events(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    QueryParams(query): QueryParams<EventQuery>,
) -> Reply {
    Ok(
        if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
            Json(hub.governance_events(&caller, &query).await?).into_response()
        } else {
            Json(hub.events(&caller, &query).await?).into_response()
        },
    )
}

/// List governance events
///
/// `aggregate_id` is a proposal's id, or the id of the aggregate that proposals are about.
#[utoipa::path(get, path = "/api/v1/governance/events", params(EventQuery), responses((status = OK, body = GovernanceEvents)))]
pub(super) async fn governance_events(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    QueryParams(query): QueryParams<EventQuery>,
) -> Reply<Json<GovernanceEvents>> {
    Ok(Json(hub.governance_events(&caller, &query).await?))
}

/// Follow events as they happen
///
/// Server-sent events whose ids are positions. The stream ends when the token expires, and resumes from
/// `Last-Event-ID`.
/// It sends governance events if `type` is one of their types, or `governance` for all four.
#[utoipa::path(get, path = "/api/v1/events/stream", params(EventQuery), responses((status = OK, body = String, content_type = "text/event-stream")))]
pub(super) async fn stream_events(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    headers: HeaderMap,
    QueryParams(mut query): QueryParams<EventQuery>,
) -> Reply {
    query.after = numeric_header(&headers, "last-event-id")?.or(query.after);
    // Report an invalid query before the stream starts.
    if !GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
        hub.events(&caller, &query).await?;
    }
    let entries = hub
        .stream(bearer(&headers).to_owned(), query, true)
        .flat_map(|page| stream::iter(page.unwrap_or_default()));
    let messages = entries.map(|entry| {
        Ok::<_, Infallible>(
            sse::Event::default()
                .id(entry.position.to_string())
                .event(entry.event_type)
                .data(entry.body),
        )
    });
    Ok(Sse::new(messages)
        .keep_alive(KeepAlive::default())
        .into_response())
}

/// Summarise the events that the caller may read
#[utoipa::path(get, path = "/api/v1/report", responses((status = OK, body = Report)))]
pub(super) async fn report(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
) -> Reply<Json<Report>> {
    Ok(Json(hub.report(&caller).await?))
}
