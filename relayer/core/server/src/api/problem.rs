//! Sends errors as problem details (RFC 9457).

use axum::extract::rejection::PathRejection;
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};

/// The media type of every [`ApiError`].
pub const PROBLEM_JSON: &str = "application/problem+json";

/// A handler's error. The problem's `retry_after` is repeated in the `Retry-After` header. The response keeps the
/// [`Problem`] as an extension, so that a site can translate it.
#[derive(Debug)]
pub struct ApiError(Problem);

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

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let Self(problem) = self;
        let status = StatusCode::from_u16(problem.status);
        let status = status.unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let kind = [(header::CONTENT_TYPE, PROBLEM_JSON)];
        let wait = problem.retry_after();
        let wait = wait.map(|seconds| [(header::RETRY_AFTER, HeaderValue::from(seconds))]);
        let kept = Extension(problem.clone());
        (status, kind, wait, kept, Json(problem)).into_response()
    }
}

/// The 404 handler.
pub(super) async fn no_such_path(uri: Uri) -> ApiError {
    let detail = detail!("no-such-path", path = uri.path());
    Problem::new(Code::NoSuchPath, detail).into()
}

/// The 405 handler.
pub async fn no_such_method(method: Method, uri: Uri) -> ApiError {
    let detail = detail!("no-such-method", path = uri.path(), method);
    Problem::new(Code::NoSuchMethod, detail).into()
}
