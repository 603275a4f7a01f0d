//! Error responses in the format of RFC 9457.

use std::time::Duration;

use axum::Json;
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_chain::ChainError;
use folkmoot_store::StoreError;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Map, Value};

pub(super) const MEDIA_TYPE: &str = "application/problem+json";
/// The field that gives the seconds until a retry, like the header of the same name.
const RETRY_AFTER: &str = "retry_after";

/// Why a request was rejected or failed. The type is stable, and the detail is for people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Problem {
    /// `/problems/` followed by a stable identifier.
    #[serde(rename = "type")]
    kind: String,
    title: &'static str,
    status: u16,
    detail: String,
    /// Further fields for programs, such as a limit and the value that exceeded it.
    #[serde(flatten)]
    more: Map<String, Value>,
}

impl Problem {
    pub(super) fn new(
        status: StatusCode,
        slug: &str,
        title: &'static str,
        detail: impl Into<String>,
    ) -> Self {
        Self {
            kind: format!("/problems/{slug}"),
            title,
            status: status.as_u16(),
            detail: detail.into(),
            more: Map::new(),
        }
    }

    /// Adds a field for programs.
    pub(super) fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.more.insert(name.to_owned(), value.into());
        self
    }

    /// Adds the time until a retry.
    pub(super) fn after(self, wait: Duration) -> Self {
        // Round up to whole seconds.
        self.with(RETRY_AFTER, wait.as_secs().saturating_add(1))
    }

    /// Returns the problem's type: `/problems/` followed by a stable identifier.
    pub fn kind(&self) -> &str {
        &self.kind
    }

    fn status(&self) -> StatusCode {
        StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
    }

    /// The database is unavailable, or the batch writer has stopped.
    pub(super) fn database_unavailable() -> Self {
        Self::new(
            StatusCode::SERVICE_UNAVAILABLE,
            "book-closed",
            "The relayer's database can't be used just now",
            "the relayer's database does not answer; try again soon, the same ballot has the same receipt",
        )
    }

    /// The relayer hasn't read its groups yet.
    pub(super) fn starting() -> Self {
        Self::new(
            StatusCode::SERVICE_UNAVAILABLE,
            "starting",
            "The relayer is starting",
            "the relayer is still reading its groups; try again soon",
        )
    }

    /// The group should be followed, but can't be read.
    pub(super) fn unreadable(group: &str) -> Self {
        Self::new(
            StatusCode::SERVICE_UNAVAILABLE,
            "group-unreadable",
            "The group can't be read",
            format!("this relayer can't read group {group} now, and looks again; so a ballot might not be carried"),
        )
        .with("group", group)
    }

    /// The request can be parsed, but breaks a rule.
    pub(super) fn unprocessable(
        slug: &str,
        title: &'static str,
        detail: impl Into<String>,
    ) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, slug, title, detail)
    }

    /// The request can't be parsed.
    pub(super) fn malformed(detail: impl Into<String>) -> Self {
        let title = "The request can't be read";
        Self::new(StatusCode::BAD_REQUEST, "malformed", title, detail)
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let kind = [(header::CONTENT_TYPE, MEDIA_TYPE)];
        let wait = self.more.get(RETRY_AFTER).and_then(Value::as_u64);
        let wait = wait.map(|seconds| [(header::RETRY_AFTER, HeaderValue::from(seconds))]);
        (self.status(), kind, wait, Json(self)).into_response()
    }
}

impl From<ChainError> for Problem {
    fn from(error: ChainError) -> Self {
        tracing::warn!(%error, "a request could not be answered");
        Self::new(
            StatusCode::SERVICE_UNAVAILABLE,
            "node-gone",
            "The chain can't be asked just now",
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
    Problem::new(
        StatusCode::NOT_FOUND,
        "no-such-path",
        "No such path",
        detail,
    )
}

/// The 405 handler.
pub(super) async fn no_such_method(method: Method, uri: Uri) -> Problem {
    let detail = format!("{} does not take {method}", uri.path());
    let title = "No such method";
    let status = StatusCode::METHOD_NOT_ALLOWED;
    Problem::new(status, "no-such-method", title, detail)
}
