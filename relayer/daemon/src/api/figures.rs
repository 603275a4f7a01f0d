//! `GET /metrics`: the relayer's and the commons' metrics, in the OpenMetrics text format.

use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};

use super::Shared;
use crate::metrics::Metrics;

pub(super) async fn show(State(shared): State<Shared>) -> Response {
    shared.context.metrics.requested(&shared.context.client);
    let commons = shared
        .hub
        .as_ref()
        .map_or_else(|| Ok(String::new()), |hub| hub.metrics.text());
    match commons.and_then(|commons| Ok(commons + &shared.context.metrics.text()?)) {
        Ok(text) => ([(header::CONTENT_TYPE, Metrics::MEDIA_TYPE)], text).into_response(),
        Err(error) => {
            tracing::warn!(%error, "the figures can't be written");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}
