//! Sends a refusal as problem details (RFC 9457).

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use folkmoot_commons::{Refusal, Rule, wire};

pub(crate) const PROBLEM_JSON: &str = "application/problem+json";

/// The response keeps the [`Refusal`] as an extension, for the audit log.
#[derive(Debug)]
pub struct ApiError(Refusal);

impl From<Refusal> for ApiError {
    fn from(refusal: Refusal) -> Self {
        Self(refusal)
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let Self(refusal) = self;
        let advice = match refusal.rule {
            Rule::SignedOut => Some([(header::WWW_AUTHENTICATE, "Bearer")]),
            Rule::Unavailable => Some([(header::RETRY_AFTER, "5")]),
            _ => None,
        };
        let body = wire::Problem::from(refusal.clone());
        let status = StatusCode::from_u16(body.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let kind = [(header::CONTENT_TYPE, PROBLEM_JSON)];
        (status, kind, advice, Extension(refusal), Json(body)).into_response()
    }
}
