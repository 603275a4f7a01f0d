//! Error responses, and the conversion of the relayer's own errors to them.

use std::time::Duration;

use axum::Json;
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_chain::ChainError;
use folkmoot_protocol::intake::{self, Code};
use folkmoot_store::StoreError;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

pub(super) const MEDIA_TYPE: &str = "application/problem+json";
/// The field that gives the seconds until a retry, like the header of the same name.
const RETRY_AFTER: &str = "retry_after";

/// An [`intake::Problem`] that a handler can return as its response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(transparent)]
pub struct Problem(intake::Problem);

impl Problem {
    pub(super) fn new(code: Code, detail: impl Into<String>) -> Self {
        Self(intake::Problem::new(code, detail))
    }

    /// Replaces the code's usual title.
    pub(super) fn titled(mut self, title: &str) -> Self {
        title.clone_into(&mut self.0.title);
        self
    }

    /// Adds a field for programs.
    pub(super) fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0.more.insert(name.to_owned(), value.into());
        self
    }

    /// Adds the time until a retry.
    pub(super) fn after(self, wait: Duration) -> Self {
        // Round up to whole seconds.
        self.with(RETRY_AFTER, wait.as_secs().saturating_add(1))
    }

    /// Returns the problem's type: `/problems/` followed by a stable identifier.
    pub fn kind(&self) -> &str {
        self.0.code.as_str()
    }

    /// The database is unavailable, or the batch writer has stopped.
    pub(super) fn database_unavailable() -> Self {
        Self::new(
            Code::DatabaseUnavailable,
            "the relayer's database does not answer; try again soon, the same ballot has the same receipt",
        )
    }

    /// The relayer hasn't read its groups yet.
    pub(super) fn starting() -> Self {
        Self::new(
            Code::Starting,
            "the relayer is still reading its groups; try again soon",
        )
    }

    /// The group should be followed, but can't be read.
    pub(super) fn unreadable(group: &str) -> Self {
        Self::new(
            Code::GroupUnreadable,
            format!("this relayer can't read group {group} now, and looks again; so a ballot might not be carried"),
        )
        .with("group", group)
    }

    /// The request can't be parsed.
    pub(super) fn malformed(detail: impl Into<String>) -> Self {
        Self::new(Code::Malformed, detail)
    }
}

impl From<intake::Problem> for Problem {
    fn from(problem: intake::Problem) -> Self {
        Self(problem)
    }
}

impl From<Problem> for intake::Problem {
    fn from(problem: Problem) -> Self {
        problem.0
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status =
            StatusCode::from_u16(self.0.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let kind = [(header::CONTENT_TYPE, MEDIA_TYPE)];
        let wait = self.0.more.get(RETRY_AFTER).and_then(Value::as_u64);
        let wait = wait.map(|seconds| [(header::RETRY_AFTER, HeaderValue::from(seconds))]);
        (status, kind, wait, Json(self)).into_response()
    }
}

impl From<ChainError> for Problem {
    fn from(error: ChainError) -> Self {
        tracing::warn!(%error, "a request could not be answered");
        Self::new(
            Code::NodeGone,
            "the relayer's node does not answer; try again soon",
        )
    }
}

impl From<StoreError> for Problem {
    fn from(error: StoreError) -> Self {
        tracing::warn!(%error, "a request could not be answered");
        Self::database_unavailable()
    }
}

/// The 404 handler.
pub(super) async fn no_such_path(uri: Uri) -> Problem {
    let detail = format!("there is nothing at {}", uri.path());
    Problem::new(Code::NoSuchPath, detail)
}

/// The 405 handler.
pub(super) async fn no_such_method(method: Method, uri: Uri) -> Problem {
    let detail = format!("{} does not take {method}", uri.path());
    Problem::new(Code::NoSuchMethod, detail)
}
