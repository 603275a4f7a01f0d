//! Assembles the HTTP router.

use std::sync::Arc;

use axum::Router;
use axum::middleware::{from_fn, from_fn_with_state};
use axum::routing::{get, post};
use folkmoot_hub::Hub;

use crate::rest::{Json, documented_routes, feed, forwarded, handle_request, trace_request};

/// The body limit for forwarded commands. It fits a whole series of bookings, each with its seal.
const MAX_FORWARDED_BYTES: usize = 1 << 20;

/// Builds the router for all of the commons' HTTP endpoints.
///
/// `guarded` wraps a router in the host's request limits. Its second argument is a body limit in bytes, for routes that
/// need more than the default.
pub fn routes(hub: &Arc<Hub>, guarded: impl Fn(Router, Option<usize>) -> Router) -> Router {
    let [for_members, for_servers] = unguarded(hub);
    guarded(for_members, None).merge(guarded(for_servers, Some(MAX_FORWARDED_BYTES)))
}

/// Not generic, so that the handlers are compiled in this crate and not in the caller's.
fn unguarded(hub: &Arc<Hub>) -> [Router; 2] {
    let for_members = Router::from(documented_routes())
        .route("/api/v1/graphql", post(crate::graphql::handle))
        .route(
            "/api/v1/openapi.json",
            get(async || Json(crate::schemas::openapi())),
        )
        .route("/api/v1/federation/feed", post(feed));
    let for_servers = Router::new().route("/api/v1/federation/commands", post(forwarded));
    [for_members, for_servers].map(|routes| {
        routes
            .route_layer(from_fn_with_state(Arc::clone(hub), handle_request))
            .route_layer(from_fn(trace_request))
            .with_state(Arc::clone(hub))
    })
}
