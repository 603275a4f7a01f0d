//! `GET /metrics`: the metrics of the relayer and its site, in the OpenMetrics text format.

use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_engine::metrics::Metrics;
use folkmoot_protocol::links::Links;
use folkmoot_store::StoreError;

use super::Api;

#[utoipa::path(
    get,
    path = "/metrics",
    operation_id = "metrics",
    summary = "Get Prometheus metrics",
    responses((status = 200, description = "OK", body = String, content_type = "application/openmetrics-text")),
)]
pub(super) async fn show(State(state): State<Api>) -> Response {
    state.context.metrics.requested(&state.context.client);
    let metrics = &state.context.metrics;
    if let Err(error) = Box::pin(read_database(&state)).await {
        tracing::debug!(%error, "can't update the metrics that come from the database");
    }
    // Of several checks with one name, the most serious is set last.
    for (name, level) in state.extension.check_levels().into_iter().rev() {
        metrics.checked(name, level as i64);
    }
    for link in state.links.statuses() {
        metrics.link(&link, state.context.stamp());
    }
    let of_site = state.extension.metrics();
    match of_site.and_then(|text| Ok(text + &metrics.text()?)) {
        Ok(text) => ([(header::CONTENT_TYPE, Metrics::MEDIA_TYPE)], text).into_response(),
        Err(error) => {
            tracing::warn!(%error, "the metrics can't be encoded");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}

async fn read_database(state: &Api) -> Result<(), StoreError> {
    let context = &state.context;
    context.metrics.set_funds(&context.funds().await?);
    // Another process may have reported a loss.
    if state.engine.is_shared() {
        context.count_losses().await?;
    }
    Ok(())
}
