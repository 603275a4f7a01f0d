//! Refuses the parts of a request that would otherwise be ignored.

use axum::extract::{FromRequest, Request};
use axum::http::{Method, Uri};
use folkmoot_commons::wire::{self, Grant};
use folkmoot_commons::{Refusal, Rule};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::error::ApiError;
use super::extract::{Json, Reply};
use crate::parsing::parse;

/// A body whose type can't refuse unknown fields by itself.
pub(super) trait Fields {
    const KNOWN: &[&str];
    /// Fields that programs have good reason to send, and that have no effect.
    const IGNORED: &[&str];
}

impl Fields for wire::Request {
    const KNOWN: &[&str] = &["event_type", "data", "aggregate_id", "expected_version"];
    /// The server sets these, and a program may send a whole event.
    const IGNORED: &[&str] = &[
        "event_id",
        "key_hash",
        "version",
        "timestamp",
        "valueflows",
        "initiator",
        "home",
        "participants",
        "public",
        "amount",
        "governance_approval",
        "seal",
    ];
}

impl Fields for Grant {
    const KNOWN: &[&str] = &[
        "grant_type",
        "text",
        "signature",
        "cooperative",
        "bind",
        "refresh_token",
    ];
    /// OAuth libraries add the first three, and `wallet` is a field of the challenge request.
    const IGNORED: &[&str] = &["client_id", "client_secret", "scope", "wallet"];
}

/// A JSON body without unknown fields.
pub(super) struct Strict<T>(pub T);

impl<T: Fields + DeserializeOwned, S: Send + Sync> FromRequest<S> for Strict<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Reply<Self> {
        let Json(body) = Json::<Value>::from_request(request, state).await?;
        let mut names = body.as_object().into_iter().flat_map(|all| all.keys());
        let is_unknown = |name: &&String| {
            !T::KNOWN.contains(&name.as_str()) && !T::IGNORED.contains(&name.as_str())
        };
        if let Some(name) = names.find(is_unknown) {
            let known = T::KNOWN.join(", ");
            let reason =
                format!("the body has the unknown field `{name:.100}`; the fields are {known}");
            return Err(Rule::Invalid.because(reason).into());
        }
        Ok(Self(parse("the body", body)?))
    }
}

/// Refuses a query string on a route that has no parameters, where it would look like a condition or a filter. Lists
/// check their own parameters, and a stray one is harmless when reading a single record.
pub(super) fn check_query(method: &Method, uri: &Uri) -> Result<(), Refusal> {
    let is_read = matches!(*method, Method::GET | Method::HEAD);
    // GraphQL clients add the operation's name, for access logs.
    if is_read && uri.path() != "/api/v1/report" || uri.path() == "/api/v1/graphql" {
        return Ok(());
    }
    let pairs = uri.query().unwrap_or_default().split('&');
    let mut names = pairs.filter_map(|pair| pair.split('=').next());
    // JavaScript libraries add `_` to get past caches.
    match names.find(|name| !matches!(*name, "" | "_")) {
        Some(name) => Err(Rule::Invalid.because(format!(
            "{method} {} takes no query parameters, and was given `{name:.100}`",
            uri.path()
        ))),
        None => Ok(()),
    }
}
