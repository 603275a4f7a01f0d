//! The parts of the relayer's own responses that a site can add to.

use std::fmt;
use std::sync::LazyLock;

use async_trait::async_trait;
use axum::http::request::Parts;
use axum::response::Response;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::health::{Level, Report};
use folkmoot_protocol::intake::Problem;
use futures::future::BoxFuture;
use serde_json::Map;

/// A wallet's request for the message that it must sign.
pub struct FormRequest<'a> {
    /// Has the caller's credential, if any.
    pub head: &'a Parts,
    /// The group's address.
    pub group: &'a str,
    /// The wallet that will sign.
    pub wallet: &'a str,
    /// The vote or the action, as the caller wrote it.
    pub act: ExecuteMsg,
}

/// Returns the response with the form for a message.
pub type FillForm<'a> =
    Box<dyn FnOnce(ExecuteMsg) -> BoxFuture<'a, Result<Response, Problem>> + Send + 'a>;

/// Adds to the relayer's forms, probes, metrics and OpenAPI document. The defaults add nothing.
#[async_trait]
pub trait Extension: Send + Sync {
    /// Calls `fill` with the message to sign, whose private texts a site may replace with references.
    async fn form<'a>(
        &'a self,
        request: FormRequest<'a>,
        fill: FillForm<'a>,
    ) -> Result<Response, Problem> {
        fill(request.act).await
    }

    /// Returns the name and level of each further health check, the most serious first. This must only read memory.
    fn check_levels(&self) -> Vec<(&'static str, Level)> {
        Vec::new()
    }

    /// Returns the same checks in words, for the operator.
    fn check_reports(&self) -> Vec<Report> {
        Vec::new()
    }

    /// Describes each part that hasn't read its groups yet.
    fn unready_parts(&self) -> Vec<String> {
        Vec::new()
    }

    /// Returns further metrics in the OpenMetrics text format, without its final line.
    fn metrics(&self) -> Result<String, fmt::Error> {
        Ok(String::new())
    }

    /// Returns the OpenAPI document as JSON.
    fn openapi(&self) -> &'static str {
        static TEXT: LazyLock<String> =
            LazyLock::new(|| crate::api::openapi(|_| Map::new()).to_string());
        TEXT.as_str()
    }
}

/// A relayer that runs alone.
pub(crate) struct NoExtension;

impl Extension for NoExtension {}
