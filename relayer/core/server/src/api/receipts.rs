//! `GET /api/v1/receipts/{id}`: the status of a ballot or an order. Also builds the response that issues a receipt.

use axum::Json;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_engine::intake::Found;
use folkmoot_protocol::intake::Accepted;

use super::{Api, ApiError};

/// Responds 202 with a receipt and its location, or with a result for each entry of a batch.
pub(super) fn respond(accepted: Accepted) -> Response {
    let location = match &accepted {
        Accepted::Receipt(id) => Some([(header::LOCATION, format!("/api/v1/receipts/{id}"))]),
        Accepted::Results(_) => None,
    };
    (StatusCode::ACCEPTED, location, Json(accepted)).into_response()
}

#[utoipa::path(
    get,
    path = "/api/v1/receipts/{receipt}",
    operation_id = "receipt",
    summary = "Get the status of a signed vote or action",
    params(
        ("receipt" = String, Path, description = "The id that the submission returned."),
    ),
    responses((status = 200, description = "OK", body = ref("#/components/schemas/Receipt"))),
)]
pub(super) async fn show(
    State(state): State<Api>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Json<Found>, ApiError> {
    Ok(Json(state.intake.find_receipt(&id, &headers).await?))
}
