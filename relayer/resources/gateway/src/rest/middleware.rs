//! Middleware for every HTTP endpoint: tracing, authentication, auditing and caching.

use std::collections::HashMap;

use axum::extract::{MatchedPath, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use folkmoot_commons::Refusal;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry_sdk::propagation::TraceContextPropagator;
use sha2::{Digest, Sha256};
use tracing::Instrument;
use tracing::field::Empty;
use tracing_opentelemetry::OpenTelemetrySpanExt;

use super::error::ApiError;
use super::extract::HubState;
use super::response::ChangesWithinVersion;
use super::strict;
use crate::parsing::bearer;

/// Gives each request a span that continues the caller's trace, with OpenTelemetry's attributes for HTTP servers. It has
/// the route instead of the path, so that it holds no ids or search terms.
pub(crate) async fn trace_request(route: MatchedPath, request: Request, next: Next) -> Response {
    let span = tracing::info_span!(
        "request",
        otel.name = %format_args!("{} {}", request.method(), route.as_str()),
        otel.kind = "server",
        otel.status_code = Empty,
        http.request.method = request.method().as_str(),
        http.route = route.as_str(),
        http.response.status_code = Empty,
        status = Empty,
    );
    // This fails if spans aren't being exported.
    drop(span.set_parent(callers_trace(request.headers())));
    let response = next.run(request).instrument(span.clone()).await;
    let status = response.status();
    span.record("status", status.as_u16());
    span.record("http.response.status_code", i64::from(status.as_u16()));
    span.record(
        "otel.status_code",
        status.is_server_error().then_some("error"),
    );
    response
}

/// Reads the headers of W3C Trace Context. If they are missing or invalid, a new trace starts.
fn callers_trace(headers: &HeaderMap) -> opentelemetry::Context {
    let mut carrier = HashMap::new();
    for name in ["traceparent", "tracestate"] {
        if let Some(value) = headers.get(name).and_then(|value| value.to_str().ok()) {
            carrier.insert(name.to_owned(), value.to_owned());
        }
    }
    TraceContextPropagator::new().extract_with_context(&opentelemetry::Context::new(), &carrier)
}

/// Authenticates the caller, audits refusals, records metrics and sets the caching headers.
pub(crate) async fn handle_request(
    State(hub): HubState,
    mut request: Request,
    next: Next,
) -> Response {
    let caller = hub.authenticate(bearer(request.headers())).await;
    let (method, uri, if_none_match) = (
        request.method().clone(),
        request.uri().clone(),
        request.headers().get(header::IF_NONE_MATCH).cloned(),
    );
    request.extensions_mut().insert(caller.clone());
    let started = std::time::Instant::now();
    let mut response = match strict::check_query(&method, &uri) {
        Ok(()) if is_heavy(&method, uri.path()) => hub.run_heavy(next.run(request)).await,
        Ok(()) => next.run(request).await,
        Err(refusal) => ApiError::from(refusal).into_response(),
    };
    hub.metrics
        .answering
        .observe(started.elapsed().as_secs_f64());
    if let Some(refusal) = response.extensions_mut().remove::<Refusal>() {
        hub.note(
            caller.as_ref().ok(),
            &format!("{method} {}", uri.path()),
            &refusal,
        )
        .await;
    }
    hub.metrics
        .responses
        .get_or_create(&[("status", response.status().as_str().to_owned())])
        .inc();
    let is_read = method == Method::GET
        && response
            .headers()
            .get(header::CONTENT_TYPE)
            .is_some_and(|kind| kind == "application/json");
    if is_read {
        (
            [(header::CACHE_CONTROL, "private, no-cache")],
            with_etag(response, if_none_match).await,
        )
            .into_response()
    } else {
        ([(header::CACHE_CONTROL, "no-store")], response).into_response()
    }
}

/// Whether the work of a request grows with the data, or with what the caller asks for.
pub fn is_heavy(method: &Method, path: &str) -> bool {
    match path.rsplit('/').next().unwrap_or_default() {
        "graphql" | "feed" | "commands" => true,
        "me" | "stream" => false,
        // axum runs the GET handler for HEAD too.
        last => {
            matches!(*method, Method::GET | Method::HEAD) && last.parse::<uuid::Uuid>().is_err()
        }
    }
}

/// Adds an `ETag`, and responds with 304 if it matches `If-None-Match`.
async fn with_etag(response: Response, if_none_match: Option<HeaderValue>) -> Response {
    let (head, body) = response.into_parts();
    // The body is already in memory.
    let body = axum::body::to_bytes(body, usize::MAX)
        .await
        .unwrap_or_default();
    let own = head
        .headers
        .get(header::ETAG)
        .and_then(|tag| tag.to_str().ok());
    let tag = own.map_or_else(
        || format!("\"{:.32}\"", hex::encode(Sha256::digest(&body))),
        str::to_owned,
    );
    let if_none_match =
        if_none_match.filter(|_| head.extensions.get::<ChangesWithinVersion>().is_none());
    if if_none_match.is_some_and(|tags| tags.to_str().is_ok_and(|tags| tags.contains(&tag))) {
        (StatusCode::NOT_MODIFIED, [(header::ETAG, tag)]).into_response()
    } else {
        (
            [(header::ETAG, tag)],
            Response::from_parts(head, axum::body::Body::from(body)),
        )
            .into_response()
    }
}
