//! The routers for the public and the operator's address.

use std::sync::LazyLock;
use std::time::Duration;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::http::{Method, StatusCode, header};
use axum::middleware::{from_fn, from_fn_with_state, map_response};
use axum::routing::any;
use folkmoot_pages::Pages;
use folkmoot_protocol::links::MAX_ENVELOPE_BYTES;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;
use tower_http::classify::ServerErrorsFailureClass;
use tower_http::cors::{Any, CorsLayer};
use tower_http::trace::TraceLayer;
use tracing::{Span, debug, error};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::openapi::document;
use super::proposals::{allow_any_origin, list_without_site};
use super::{
    AppState, MAX_BODY, arrivals, ballots, followed_site, former_address, links, metrics,
    middleware, orders, probes, problem, read_access, receipts,
};

/// The largest request to a site's chain, in bytes: the longest proposal, written in hexadecimal.
const MAX_CHAIN_BODY: usize = 256 * 1024;

/// Serves members until `stop` is cancelled.
pub(crate) async fn serve(
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    state: AppState,
    pages: Option<Pages>,
    stop: CancellationToken,
) -> std::io::Result<()> {
    let limiter = state.limiter.clone();
    limiter
        .serve(listener, tls, member_router(state, pages), stop)
        .await
}

/// Serves the operator until `stop` is cancelled.
pub(crate) async fn serve_operator(
    listener: TcpListener,
    state: AppState,
    stop: CancellationToken,
) -> std::io::Result<()> {
    let limiter = state.limiter.clone();
    limiter
        .serve(listener, None, operator_router(state), stop)
        .await
}

/// The public routes.
fn member_router(state: AppState, pages: Option<Pages>) -> Router {
    let limiter = state.limiter.clone();
    let limited = |routes: Router, bytes: usize| {
        routes
            .layer(from_fn_with_state(
                limiter.for_interface(bytes),
                middleware::admit,
            ))
            .layer(DefaultBodyLimit::max(bytes))
    };
    let guarded = |routes| limited(routes, MAX_BODY);
    let commons = state.hub.as_ref().map(|hub| {
        folkmoot_gateway::routes(hub, |routes, bytes| {
            limited(
                routes.method_not_allowed_fallback(problem::no_such_method),
                bytes.unwrap_or(MAX_BODY),
            )
        })
    });
    let host = state.hosting.clone().map(|hosting| hosting.host);
    let chain = state.hosting.clone().map(|hosting| {
        let limit = from_fn_with_state(limiter.clone(), middleware::limit_chain_requests);
        let identify = from_fn_with_state(pages.clone(), read_access::identify_for_chain);
        limited(hosting.routes.layer(identify).layer(limit), MAX_CHAIN_BODY)
    });
    let links = limited(links::routes(state.links.clone()), MAX_ENVELOPE_BYTES);
    let without_site = pages.is_none().then(|| state.intake.clone());
    let follower = from_fn_with_state(state.clone(), followed_site::guard);
    let guard = pages.clone().filter(|_| state.hosting.is_some());
    let guard = guard.map(|pages| read_access::Guard {
        pages,
        context: state.context.clone(),
    });
    let api = Router::from(member_api())
        .route_layer(from_fn_with_state(guard, read_access::guard_intake))
        .route_layer(follower.clone())
        .merge(probes::public())
        .route("/api/{*rest}", any(problem::no_such_path))
        .method_not_allowed_fallback(problem::no_such_method);
    let api = guarded(api.with_state(state))
        .merge(commons.unwrap_or_default())
        .layer(cors())
        .merge(chain.unwrap_or_default())
        .merge(links)
        .layer(TraceLayer::new_for_http().on_failure(log_failure));
    let private = folkmoot_pages::site_api_routes(pages.clone(), |routes| {
        let routes = routes.method_not_allowed_fallback(problem::no_such_method);
        let routes = match without_site {
            Some(intake) => routes
                .route_layer(from_fn_with_state(intake, list_without_site))
                .route_layer(follower),
            None => routes,
        };
        guarded(routes).route_layer(from_fn(allow_any_origin))
    });
    let redirect = from_fn_with_state(pages.clone(), former_address::redirect);
    // Private data and the web app get no other CORS headers, and their URLs aren't logged.
    let for_programs = api.merge(private).layer(redirect);
    let all = for_programs.fallback_service(match pages {
        Some(pages) => pages.routes(guarded),
        None => guarded(Router::new().fallback(problem::no_such_path)),
    });
    all.layer(map_response(middleware::suggest_retry))
        .layer(from_fn_with_state(host, arrivals::note))
}

fn cors() -> CorsLayer {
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

fn member_api() -> OpenApiRouter<AppState> {
    (ballots::routes().merge(orders::routes()))
        .routes(routes!(receipts::show))
        .routes(routes!(description))
}

fn operator_api() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(probes::alive))
        .routes(routes!(probes::ready))
        .routes(routes!(metrics::show))
}

/// Returns the OpenAPI document of the relayer's own endpoints. The commons have their own.
pub fn openapi() -> Value {
    let for_members = member_api().into_openapi();
    let public = for_members.merge_from(links::api().into_openapi());
    document(public, operator_api().into_openapi())
}

#[utoipa::path(
    get,
    path = "/api/v1/relayer/openapi.json",
    operation_id = "openapi",
    summary = "Get the OpenAPI document",
    responses((status = 200, description = "OK", body = Object)),
)]
async fn description() -> impl axum::response::IntoResponse {
    static TEXT: LazyLock<String> = LazyLock::new(|| openapi().to_string());
    ([(header::CONTENT_TYPE, "application/json")], TEXT.as_str())
}

/// The private routes, which reveal balances, nodes and errors.
fn operator_router(state: AppState) -> Router {
    Router::from(operator_api())
        .fallback(problem::no_such_path)
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(state)
}
