//! The relayer's HTTP interface. One endpoint a file; a folder lists its own.
//!
//! Members hand signed ballots and orders in at one address and learn what became of them; at another one the operator sees
//! how the relayer is. It decides nothing: what it accepts was checked with the rules that the contract checks with, and
//! the contract checks again.

mod ballots;
mod door;
mod endpoint;
mod figures;
mod json;
mod lookup;
mod orders;
mod pages;
mod probes;
mod problem;
mod promise;
mod proof;
mod receipts;
mod recent;
mod signatures;
mod transactions;

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::http::{Method, StatusCode, header};
use axum::middleware::from_fn_with_state;
use axum::routing::any;
use folkmoot_pages::Pages;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;
use tower_http::classify::ServerErrorsFailureClass;
use tower_http::cors::{Any, CorsLayer};
use tower_http::trace::TraceLayer;
use tracing::{Span, debug, error};

use crate::duty::Context;
use crate::health::Health;
use crate::relay::{Hosting, Porter};
pub(crate) use ballots::{Keeper, ReadAhead};
pub(crate) use door::{Door, acceptor};
use endpoint::Endpoint;
pub(crate) use pages::Counter;
pub use problem::Problem;
pub use proof::{ReceiptProof, SignedReceipt};
pub(crate) use recent::Recent;

/// The largest body, in bytes: more than a hundred ballots with reasons.
pub const MAX_BODY: usize = 64 * 1024;

/// The largest request to a site's chain, in bytes: the longest proposal, written in hexadecimal.
const MAX_CHAIN_BODY: usize = 256 * 1024;

/// What every endpoint has at hand.
#[derive(Clone)]
pub(crate) struct Shared {
    pub context: Context,
    pub door: Door,
    pub keeper: Keeper,
    pub recent: Recent,
    pub read_ahead: ReadAhead,
    pub porter: Porter,
    pub hub: Option<Arc<folkmoot_hub::Hub>>,
    pub hosting: Option<Hosting>,
    /// As many signatures are checked at once as there are processors.
    pub checkers: Arc<Semaphore>,
}

/// Serves members until it is told to stop.
pub(crate) async fn serve(
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    shared: Shared,
    pages: Option<Pages>,
    stop: CancellationToken,
) -> std::io::Result<()> {
    let door = shared.door.clone();
    door.serve(listener, tls, for_members(shared, pages), stop)
        .await
}

/// Serves the operator until it is told to stop.
pub(crate) async fn serve_operator(
    listener: TcpListener,
    shared: Shared,
    stop: CancellationToken,
) -> std::io::Result<()> {
    let door = shared.door.clone();
    door.serve(listener, None, for_the_operator(shared), stop)
        .await
}

/// What the world may see.
fn for_members(shared: Shared, pages: Option<Pages>) -> Router {
    let cors = CorsLayer::new()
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
        ]);
    let door = shared.door.clone();
    let limited = |routes: Router, bytes: usize| {
        routes
            .layer(from_fn_with_state(door.for_interface(), door::admit))
            .layer(DefaultBodyLimit::max(bytes))
    };
    let guarded = |routes| limited(routes, MAX_BODY);
    let commons = shared.hub.as_ref().map(|hub| {
        folkmoot_gateway::routes(hub, |routes, bytes| {
            limited(
                routes.method_not_allowed_fallback(problem::no_such_method),
                bytes.unwrap_or(MAX_BODY),
            )
        })
    });
    let chain = shared.hosting.clone().map(|hosting| {
        let limit = from_fn_with_state(door.clone(), door::limit_chain_requests);
        limited(hosting.routes.layer(limit), MAX_CHAIN_BODY)
    });
    let api = endpoints()
        .route("/api/{*rest}", any(problem::no_such_path))
        .method_not_allowed_fallback(problem::no_such_method);
    let api = guarded(api.with_state(shared))
        .merge(commons.unwrap_or_default())
        .layer(cors)
        .merge(chain.unwrap_or_default())
        .layer(TraceLayer::new_for_http().on_failure(log_failure));
    // pages are for no other site, and their addresses for no log
    api.fallback_service(match pages {
        Some(pages) => pages.routes(guarded),
        None => guarded(Router::new().fallback(problem::no_such_path)),
    })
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

fn endpoints() -> Router<Shared> {
    endpoint::router(of_members()).merge(probes::public())
}

fn of_members() -> Vec<Endpoint> {
    let own = [
        Endpoint::get("/api/v1/receipts/{receipt}", receipts::show)
            .named("receipt", "Get the status of a signed vote or action")
            .answers::<receipts::Receipt>(StatusCode::OK),
        Endpoint::get("/api/v1/relayer/openapi.json", description)
            .named("openapi", "Get the OpenAPI document")
            .answers::<serde_json::Map<String, Value>>(StatusCode::OK),
    ];
    let below = ballots::endpoints().into_iter().chain(orders::endpoints());
    below.chain(own).collect()
}

fn of_the_operator() -> Vec<Endpoint> {
    vec![
        Endpoint::get("/healthz", probes::alive)
            .named("alive", "Check liveness. Also on the public address")
            .answers::<probes::Alive>(StatusCode::OK),
        Endpoint::get("/readyz", probes::ready)
            .named(
                "ready",
                "Check readiness. The public address omits the details",
            )
            .answers::<Health>(StatusCode::OK)
            .answers::<Health>(StatusCode::SERVICE_UNAVAILABLE),
        Endpoint::get("/metrics", figures::show)
            .named("metrics", "Get Prometheus metrics")
            .answers_text("application/openmetrics-text"),
    ]
}

/// The OpenAPI document of the relayer's own endpoints. The commons have another.
pub fn openapi() -> Value {
    endpoint::document(&of_members(), &of_the_operator())
}

async fn description() -> impl axum::response::IntoResponse {
    static TEXT: LazyLock<String> = LazyLock::new(|| openapi().to_string());
    ([(header::CONTENT_TYPE, "application/json")], TEXT.as_str())
}

/// What tells balances, nodes and troubles.
fn for_the_operator(shared: Shared) -> Router {
    endpoint::router(of_the_operator())
        .fallback(problem::no_such_path)
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(shared)
}
