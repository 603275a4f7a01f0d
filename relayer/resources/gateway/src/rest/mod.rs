//! The REST API under `/api/v1`. Its OpenAPI document is generated from the routed handlers.

#![expect(unused_qualifications, reason = "in what utoipa makes of the handlers")]

mod error;
mod events;
mod extract;
mod federation;
mod governance;
mod identity;
pub(crate) mod middleware;
mod registry;
mod response;
mod strict;

use std::sync::Arc;

use folkmoot_hub::Hub;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

pub(crate) use error::PROBLEM_JSON;
pub(crate) use extract::{Authenticated, HubState, Json};
pub(crate) use federation::{feed, forwarded};
pub(crate) use middleware::{handle_request, trace_request};

/// Returns the routes that the OpenAPI document describes.
pub(crate) fn documented_routes() -> OpenApiRouter<Arc<Hub>> {
    OpenApiRouter::new()
        .routes(routes!(identity::challenge))
        .routes(routes!(identity::token))
        .routes(routes!(identity::me))
        .routes(routes!(identity::register_member))
        .routes(routes!(identity::profile, identity::erase_profile))
        .routes(routes!(identity::refusals))
        .routes(routes!(registry::register_cooperative))
        .routes(routes!(registry::cooperative))
        .routes(routes!(registry::register_resource))
        .routes(routes!(registry::search_resources))
        .routes(routes!(registry::request_resource))
        .routes(routes!(registry::availability))
        .routes(routes!(registry::aggregates))
        .routes(routes!(registry::aggregate))
        .routes(routes!(registry::aggregate_proposals))
        .routes(routes!(registry::trail))
        .routes(routes!(events::governance_events))
        .routes(routes!(events::append_event, events::events))
        .routes(routes!(events::stream_events))
        .routes(routes!(events::report))
        .routes(routes!(governance::create_proposal, governance::proposals))
        .routes(routes!(governance::vote))
        .routes(routes!(governance::results))
}
