//! The routes that other sites call. Each request carries its own signatures, so a closed chain admits them too.

use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Path, State};
use axum::routing::post;
use axum::{Json, Router};
use folkmoot_engine::links::Transport;
use folkmoot_protocol::links::Envelope;
use serde_json::{Value, json};

use super::{ApiError, problem};

pub(super) fn routes(links: Transport) -> Router {
    Router::new()
        .route("/api/v1/links/{id}/sync", post(sync))
        .route("/api/v1/links/{id}/revoke", post(revoke))
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(links)
}

async fn sync(
    State(links): State<Transport>,
    id: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<Envelope>, ApiError> {
    let Path(id) = id?;
    Ok(Json(Box::pin(links.answer(&id, &body)).await?))
}

async fn revoke(
    State(links): State<Transport>,
    id: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<Value>, ApiError> {
    let Path(id) = id?;
    Box::pin(links.answer_revocation(&id, &body)).await?;
    Ok(Json(json!({})))
}
