//! `GET /api/v1/receipts/{id}`: the status of a ballot or an order. Also builds the response that issues a receipt.

use axum::Json;
use axum::extract::{Extension, Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_engine::intake::Found;
use folkmoot_protocol::intake::Accepted;

use super::closed_chain::Stranger;
use super::{ApiError, AppState};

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
    State(state): State<AppState>,
    Path(id): Path<String>,
    stranger: Option<Extension<Stranger>>,
    headers: HeaderMap,
) -> Result<Json<Found>, ApiError> {
    let found = state.intake.find_receipt(&id, &headers).await;
    // Somebody who knows a proposal can compute a ballot's id for each choice. An order may be a member's last.
    let is_order = matches!(&found, Ok(Found::Local(receipt)) if receipt.proposal.is_none());
    match stranger {
        Some(Extension(Stranger(problem))) if !is_order => Err(problem.into()),
        _ => Ok(Json(found?)),
    }
}
