//! The error response that the relayer's API, the commons' API and the web app share.
//!
//! It has its own crate so that the engine, the hub and the protocol don't depend on axum.

use axum::extract::rejection::PathRejection;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use folkmoot_commons::{Refusal, Rule, wire};
use folkmoot_protocol::intake::Problem;
use serde_json::json;

/// The media type of every [`ApiError`].
pub const PROBLEM_JSON: &str = "application/problem+json";

/// An error that is sent as problem details (RFC 9457).
#[derive(Debug)]
pub enum ApiError {
    /// A `retry_after` field is repeated in the `Retry-After` header. The response keeps the [`Problem`] as an extension,
    /// so that the web app can translate it.
    Relayer(Problem),
    /// The response keeps the [`Refusal`] as an extension, for the audit log.
    Commons(Refusal),
    /// The status and error messages of a page. A form can have several errors, so the body has no `type`.
    Page(StatusCode, String),
}

impl From<Problem> for ApiError {
    fn from(problem: Problem) -> Self {
        Self::Relayer(problem)
    }
}

impl From<Refusal> for ApiError {
    fn from(refusal: Refusal) -> Self {
        Self::Commons(refusal)
    }
}

impl From<PathRejection> for ApiError {
    fn from(error: PathRejection) -> Self {
        Self::Relayer(Problem::malformed(error.body_text()))
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let (status, response) = match self {
            Self::Relayer(problem) => {
                let wait = problem.retry_after();
                let wait = wait.map(|seconds| [(header::RETRY_AFTER, HeaderValue::from(seconds))]);
                let kept = Extension(problem.clone());
                (problem.status, (wait, kept, Json(problem)).into_response())
            }
            Self::Commons(refusal) => {
                let advice = match refusal.rule {
                    Rule::SignedOut => Some([(header::WWW_AUTHENTICATE, "Bearer")]),
                    Rule::Unavailable => Some([(header::RETRY_AFTER, "5")]),
                    _ => None,
                };
                let body = wire::Problem::from(refusal.clone());
                (
                    body.status,
                    (advice, Extension(refusal), Json(body)).into_response(),
                )
            }
            Self::Page(status, detail) => {
                let body = json!({ "status": status.as_u16(), "detail": detail });
                (status.as_u16(), Json(body).into_response())
            }
        };
        let status = StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        (status, [(header::CONTENT_TYPE, PROBLEM_JSON)], response).into_response()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use folkmoot_protocol::intake::Code;
    use serde_json::Value;

    use super::*;

    async fn assert_problem(response: Response, expected: Value) {
        assert_eq!(expected["status"], response.status().as_u16());
        assert_eq!(response.headers()["content-type"], PROBLEM_JSON);
        let body = axum::body::to_bytes(response.into_body(), usize::MAX).await;
        let body: Value = serde_json::from_slice(&body.unwrap()).unwrap();
        assert_eq!(body, expected);
    }

    #[tokio::test]
    async fn the_relayer_gives_the_delay_in_the_header_and_the_body() {
        let problem = Problem::new(Code::Busy, "wait").after(Duration::from_millis(1_500));
        let response = ApiError::from(problem).into_response();
        assert_eq!(response.headers()["retry-after"], "2");
        let expected = json!({
            "type": "/problems/busy", "title": "The relayer is busy", "status": 503, "detail": "wait", "retry_after": 2,
        });
        assert_problem(response, expected).await;
    }

    #[tokio::test]
    async fn the_commons_give_advice_only_in_headers() {
        for (rule, name, value) in [
            (Rule::SignedOut, "www-authenticate", "Bearer"),
            (Rule::Unavailable, "retry-after", "5"),
        ] {
            let refusal = rule.because("not now");
            let response = ApiError::from(refusal.clone()).into_response();
            assert_eq!(response.headers()[name], value);
            assert_eq!(response.extensions().get::<Refusal>(), Some(&refusal));
            assert_problem(response, json!(wire::Problem::from(refusal))).await;
        }
    }

    #[tokio::test]
    async fn a_page_gives_only_its_status_and_messages() {
        let response = ApiError::Page(StatusCode::CONFLICT, "Taken".to_owned()).into_response();
        assert_problem(response, json!({ "status": 409, "detail": "Taken" })).await;
    }
}
