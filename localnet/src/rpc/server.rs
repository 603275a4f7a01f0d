//! The HTTP server: routes, body limits and graceful shutdown.

use std::sync::Arc;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::from_fn_with_state;
use axum::routing::get;
use axum::serve::ListenerExt;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tower_http::cors::{AllowHeaders, AllowMethods, Any, CorsLayer};

use super::backend::Backend;
use super::password::{self, Password};
use super::state::ServerState;
use super::{http, rest, websocket};

/// Well above the transaction size limit, so that an oversized transaction gets an error from the chain instead of a
/// closed connection.
const MAX_BODY: usize = 8 * 1024 * 1024;
/// Enough for the longest proposal, written in hexadecimal.
const MAX_PUBLIC_BODY: usize = 256 * 1024;

/// The routes for another server to mount on the internet: smaller bodies, and no websocket.
pub fn public_routes<B: Backend>(backend: B) -> Router {
    http_routes(MAX_PUBLIC_BODY).with_state(Arc::new(ServerState {
        backend,
        shutdown: CancellationToken::new(),
    }))
}

fn http_routes<B: Backend>(max_body: usize) -> Router<Arc<ServerState<B>>> {
    // Behaves like a node with `cors_allowed_origins = ["*"]`.
    let cors = CorsLayer::new()
        .allow_origin(Any)
        .allow_methods(AllowMethods::mirror_request())
        .allow_headers(AllowHeaders::mirror_request());
    Router::new()
        .route("/", get(http::index).post(http::post::<B>))
        .route("/{method}", get(http::get::<B>))
        .merge(rest::routes())
        .layer(DefaultBodyLimit::max(max_body))
        .layer(cors)
}

/// Serves until `shutdown` is cancelled.
pub async fn serve<B: Backend>(
    listener: TcpListener,
    backend: B,
    password: Password,
    shutdown: CancellationToken,
) -> std::io::Result<()> {
    let shared = Arc::new(ServerState {
        backend,
        shutdown: shutdown.clone(),
    });
    let routes = http_routes(MAX_BODY)
        .route("/websocket", get(websocket::upgrade::<B>))
        .layer(from_fn_with_state(password, password::require))
        .with_state(shared);
    // Responses are small and clients wait for each one, so Nagle's algorithm would only add latency.
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    axum::serve(listener, routes)
        .with_graceful_shutdown(shutdown.cancelled_owned())
        .await
}
