//! The routes that other sites call. Each request carries its own signatures, so it needs no sign-in.

use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Path, State};
use axum::{Json, Router};
use folkmoot_engine::links::Transport;
use folkmoot_protocol::links::Envelope;
use schemars::JsonSchema;
use serde_json::{Value, json};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::{ApiError, problem};

/// A signed message between two sites. docs/integrating/site-protocol.md specifies it.
#[derive(JsonSchema)]
#[expect(dead_code, reason = "only its schema is used")]
pub(super) struct LinkEnvelope {
    /// JSON text, so that the signed bytes need no canonical form.
    message: String,
    signatures: Vec<LinkSignature>,
}

/// A request to end a link, from keys that were replaced in the last 7 days.
#[derive(JsonSchema)]
#[expect(dead_code, reason = "only its schema is used")]
pub(super) struct LinkRevocation {
    signatures: Vec<LinkSignature>,
}

#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
#[expect(dead_code, reason = "only its schema is used")]
struct LinkSignature {
    /// One of the sending group's accounts.
    signer: String,
    /// The compressed public key and the ADR-036 signature, in base64.
    proof: String,
}

pub(super) fn api() -> OpenApiRouter<Transport> {
    OpenApiRouter::new()
        .routes(routes!(sync))
        .routes(routes!(revoke))
}

pub(super) fn routes(links: Transport) -> Router {
    Router::from(api())
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(links)
}

#[utoipa::path(
    post,
    path = "/api/v1/links/{id}/sync",
    operation_id = "syncLink",
    summary = "For other sites: exchange a link's statements and attachments",
    params(
        ("id" = String, Path, description = "The link's ID, in hexadecimal."),
    ),
    request_body = ref("#/components/schemas/LinkEnvelope"),
    responses((status = 200, description = "OK", body = ref("#/components/schemas/LinkEnvelope"))),
)]
async fn sync(
    State(links): State<Transport>,
    id: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<Envelope>, ApiError> {
    let Path(id) = id?;
    Ok(Json(Box::pin(links.answer(&id, &body)).await?))
}

#[utoipa::path(
    post,
    path = "/api/v1/links/{id}/revoke",
    operation_id = "endLinkWithReplacedKeys",
    summary = "For other sites: end a link whose keys were stolen",
    params(
        ("id" = String, Path, description = "The link's ID, in hexadecimal."),
    ),
    request_body = ref("#/components/schemas/LinkRevocation"),
    responses((status = 200, description = "OK", body = Object)),
)]
async fn revoke(
    State(links): State<Transport>,
    id: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<Value>, ApiError> {
    let Path(id) = id?;
    Box::pin(links.answer_revocation(&id, &body)).await?;
    Ok(Json(json!({})))
}
