//! Reports to a site the address that each request was sent to, because it uses a new address only once that works.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::header;
use axum::http::uri::Authority;
use axum::middleware::Next;
use axum::response::Response;
use folkmoot_runtime::Host;

pub(super) async fn note(
    State(host): State<Arc<dyn Host>>,
    request: Request,
    next: Next,
) -> Response {
    if let Some(authority) = authority(&request) {
        host.note_request(authority);
    }
    next.run(request).await
}

/// HTTP/2 has no `Host` header.
fn authority(request: &Request) -> Option<&str> {
    match request.headers().get(header::HOST) {
        Some(host) => host.to_str().ok(),
        None => request.uri().authority().map(Authority::as_str),
    }
}
