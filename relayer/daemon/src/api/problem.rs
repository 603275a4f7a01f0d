//! Error responses.

use axum::Json;
use axum::extract::rejection::PathRejection;
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_chain::ChainError;
use folkmoot_engine::intake::problems;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::StoreError;
use schemars::JsonSchema;
use serde::Serialize;

pub(super) const MEDIA_TYPE: &str = "application/problem+json";

/// A [`Problem`] that a handler can return as its response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(transparent)]
pub struct ApiError(Problem);

impl ApiError {
    /// Returns the problem's type: `/problems/` followed by a stable identifier.
    pub fn kind(&self) -> &str {
        self.0.code.as_str()
    }
}

impl From<Problem> for ApiError {
    fn from(problem: Problem) -> Self {
        Self(problem)
    }
}

impl From<PathRejection> for ApiError {
    fn from(error: PathRejection) -> Self {
        Self(Problem::malformed(error.body_text()))
    }
}

impl From<ChainError> for ApiError {
    fn from(error: ChainError) -> Self {
        Self(problems::node_error(error))
    }
}

impl From<StoreError> for ApiError {
    fn from(error: StoreError) -> Self {
        Self(problems::store_error(error))
    }
}

impl From<ApiError> for folkmoot_pages::Refusal {
    fn from(error: ApiError) -> Self {
        error.0.into()
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let status =
            StatusCode::from_u16(self.0.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let kind = [(header::CONTENT_TYPE, MEDIA_TYPE)];
        let wait = self.0.retry_after();
        let wait = wait.map(|seconds| [(header::RETRY_AFTER, HeaderValue::from(seconds))]);
        (status, kind, wait, Json(self)).into_response()
    }
}

/// The 404 handler.
pub(super) async fn no_such_path(uri: Uri) -> ApiError {
    let detail = format!("there is nothing at {}", uri.path());
    Problem::new(Code::NoSuchPath, detail).into()
}

/// The 405 handler.
pub(super) async fn no_such_method(method: Method, uri: Uri) -> ApiError {
    let detail = format!("{} does not take {method}", uri.path());
    Problem::new(Code::NoSuchMethod, detail).into()
}
