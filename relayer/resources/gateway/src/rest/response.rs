//! Responses that several handlers share.

use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_commons::wire::Accepted;

use super::extract::Json;

/// Marks a response whose `ETag` stays the same while its body changes, so that it is never answered with 304.
#[derive(Clone, Copy)]
pub(super) struct ChangesWithinVersion;

/// A page of a list that was released as a bare array. The next page's address goes into a `Link` header (RFC 8288).
pub(super) fn page(items: impl serde::Serialize, uri: &Uri, next: Option<String>) -> Response {
    let link = next.map(|after| {
        let pairs = uri.query().unwrap_or_default().split('&');
        let others = pairs.filter(|pair| !pair.is_empty() && !pair.starts_with("after="));
        let others: String = others.flat_map(|pair| [pair, "&"]).collect();
        [(
            header::LINK,
            format!("<{}?{others}after={after}>; rel=\"next\"", uri.path()),
        )]
    });
    (link, Json(items)).into_response()
}

pub(super) fn created(accepted: Accepted) -> Response {
    (
        StatusCode::CREATED,
        [(
            header::LOCATION,
            format!("/api/v1/aggregates/{}", accepted.aggregate_id),
        )],
        Json(accepted),
    )
        .into_response()
}
