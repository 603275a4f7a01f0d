//! The routers for the public and the operator's address.

use std::convert::Infallible;
use std::time::Duration;

use axum::Router;
use axum::extract::{DefaultBodyLimit, State};
use axum::http::{Method, StatusCode, header};
use axum::middleware::{from_fn_with_state, map_response};
use axum::response::IntoResponse;
use axum::routing::any;
use folkmoot_protocol::links::MAX_ENVELOPE_BYTES;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;
use tower_http::classify::ServerErrorsFailureClass;
use tower_http::cors::{Any, CorsLayer};
use tower_http::trace::TraceLayer;
use tracing::{Span, debug, error};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::openapi::{SitePaths, document};
use super::{
    Api, MAX_BODY, ballots, followed_site, links, metrics, middleware, orders, probes, problem,
    receipts,
};

/// The largest request to a site's chain, in bytes: the longest proposal, written in hexadecimal.
const MAX_CHAIN_BODY: usize = 256 * 1024;

/// Serves members until the engine stops.
pub(crate) async fn serve(
    api: Api,
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    routes: Router,
) -> Result<(), Infallible> {
    let routes = routes.layer(map_response(middleware::suggest_retry));
    let stop = api.engine.stop_token();
    api.limiter.serve(listener, tls, routes, stop).await;
    Ok(())
}

/// Serves the operator until the engine stops.
pub(crate) async fn serve_operator(api: Api, listener: TcpListener) -> Result<(), Infallible> {
    let routes = operator_router(api.clone());
    let stop = api.engine.stop_token();
    api.limiter.serve(listener, None, routes, stop).await;
    Ok(())
}

impl Api {
    /// Returns the relayer's public routes. `guard` wraps those for members' ballots, orders and receipts.
    pub fn routes(&self, guard: impl FnOnce(Router) -> Router) -> Router {
        let for_members: Router = Router::from(member_api()).with_state(self.clone());
        let probes: Router = probes::public().with_state(self.clone());
        let for_members = self
            .guard_followed_site(guard(for_members))
            .merge(probes)
            .route("/api/{*rest}", any(problem::no_such_path))
            .method_not_allowed_fallback(problem::no_such_method);
        let for_sites = self.limit(links::routes(self.links.clone()), MAX_ENVELOPE_BYTES);
        let for_members = self.limit(for_members, MAX_BODY).layer(cors());
        logged(for_members.merge(for_sites))
    }

    /// Answers every request with 404, within the limits.
    pub fn not_found(&self) -> Router {
        self.limit(Router::new().fallback(problem::no_such_path), MAX_BODY)
    }

    /// Applies the rate limits, the timeouts and a body limit in bytes. Each call's routes get concurrency permits of their
    /// own, so that slow pages can't delay ballots.
    pub fn limit(&self, routes: Router, max_body: usize) -> Router {
        let interface = self.limiter.for_interface(max_body);
        routes
            .layer(from_fn_with_state(interface, middleware::admit))
            .layer(DefaultBodyLimit::max(max_body))
    }

    /// Like [`Self::limit`], with the further limits of a site's own chain.
    pub fn limit_chain(&self, routes: Router) -> Router {
        let limit = from_fn_with_state(self.limiter.clone(), middleware::limit_chain_requests);
        self.limit(routes.layer(limit), MAX_CHAIN_BODY)
    }

    /// Shows a group's data only to the callers that the [followed site](super::FollowedSite) would show it to.
    pub fn guard_followed_site(&self, routes: Router) -> Router {
        routes.route_layer(from_fn_with_state(self.clone(), followed_site::guard))
    }
}

/// Logs the requests to some routes. Don't use it for routes whose URLs are private.
pub fn logged(routes: Router) -> Router {
    routes.layer(TraceLayer::new_for_http().on_failure(log_failure))
}

/// Lets pages on any origin call the routes.
pub fn cors() -> CorsLayer {
    CorsLayer::new()
        .allow_origin(Any)
        .allow_methods([Method::GET, Method::POST, Method::DELETE])
        .allow_headers([
            header::CONTENT_TYPE,
            header::AUTHORIZATION,
            header::IF_MATCH,
            header::IF_NONE_MATCH,
            header::HeaderName::from_static("idempotency-key"),
            header::HeaderName::from_static("last-event-id"),
        ])
        .expose_headers([
            header::ETAG,
            header::LINK,
            header::LOCATION,
            header::RETRY_AFTER,
        ])
}

/// A 503 is the expected answer during a start or an outage, and its cause is logged where it arises.
fn log_failure(failure: ServerErrorsFailureClass, latency: Duration, _: &Span) {
    match failure {
        ServerErrorsFailureClass::StatusCode(StatusCode::SERVICE_UNAVAILABLE) => {
            debug!(?latency, "not available");
        }
        failure => error!(%failure, ?latency, "response failed"),
    }
}

fn member_api() -> OpenApiRouter<Api> {
    (ballots::routes().merge(orders::routes()))
        .routes(routes!(receipts::show))
        .routes(routes!(description))
}

fn operator_api() -> OpenApiRouter<Api> {
    OpenApiRouter::new()
        .routes(routes!(probes::alive))
        .routes(routes!(probes::ready))
        .routes(routes!(metrics::show))
}

/// Returns the OpenAPI document of the relayer's endpoints, and of those that a site adds.
pub fn openapi(site_paths: SitePaths) -> Value {
    let for_members = member_api().into_openapi();
    let public = for_members.merge_from(links::api().into_openapi());
    document(public, operator_api().into_openapi(), site_paths)
}

#[utoipa::path(
    get,
    path = "/api/v1/relayer/openapi.json",
    operation_id = "openapi",
    summary = "Get the OpenAPI document",
    responses((status = 200, description = "OK", body = Object)),
)]
async fn description(State(api): State<Api>) -> impl IntoResponse {
    let kind = [(header::CONTENT_TYPE, "application/json")];
    (kind, api.extension.openapi())
}

/// The private routes, which reveal balances, nodes and errors.
fn operator_router(state: Api) -> Router {
    Router::from(operator_api())
        .fallback(problem::no_such_path)
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(state)
}
