//! Extractors whose errors are problem responses that name the invalid part of the request.

use std::error::Error as _;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::rejection::QueryRejection;
use axum::extract::{FromRequest, FromRequestParts, Path, Query, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_commons::{Caller, Refusal, Rule};
use folkmoot_hub::Hub;
use serde::Serialize;
use serde::de::DeserializeOwned;
use utoipa::IntoParams;
use uuid::Uuid;

use super::error::ApiError;
use crate::parsing::parse;

pub(crate) type HubState = State<Arc<Hub>>;

pub(crate) type Reply<T = Response> = Result<T, ApiError>;

/// A JSON request or response body.
pub(crate) struct Json<T>(pub T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for Json<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Reply<Self> {
        let bytes = Bytes::from_request(request, state)
            .await
            .map_err(|error| Rule::Invalid.because(error))?;
        // Files that are saved on Windows often start with a byte order mark.
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
        let value: serde_json::Value = serde_json::from_slice(bytes).map_err(|error| {
            Rule::Invalid.because(format!("the body is not valid JSON: {error}"))
        })?;
        Ok(Self(parse("the body", value)?))
    }
}

impl<T: Serialize> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        axum::Json(self.0).into_response()
    }
}

/// The parameters of the query string.
pub(crate) struct QueryParams<T>(pub T);

impl<T: DeserializeOwned, S: Sync> FromRequestParts<S> for QueryParams<T> {
    type Rejection = ApiError;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Reply<Self> {
        Ok(Self(
            Query::try_from_uri(&head.uri)
                .map_err(|error| unreadable_query(&head.uri, &error))?
                .0,
        ))
    }
}

/// Adds the value and the allowed values to axum's error, which names only the parameter.
fn unreadable_query(uri: &Uri, rejection: &QueryRejection) -> Refusal {
    let error = rejection
        .source()
        .map_or_else(|| rejection.body_text(), ToString::to_string);
    let (name, reason) = error.split_once(": ").unwrap_or_default();
    let pairs = Query::<Vec<(String, String)>>::try_from_uri(uri);
    let pairs = pairs.map(|query| query.0).unwrap_or_default();
    let given = pairs.iter().find(|pair| pair.0 == name);
    let Some((_, value)) = given.filter(|_| !reason.starts_with("unknown field")) else {
        return Rule::Invalid.because(format!("the query can't be read: {error}"));
    };
    let value: String = value.chars().take(100).collect();
    let allowed = match name {
        "limit" => "a whole number from 1 to 200",
        "within_km" => "a whole number of kilometres, such as 25",
        "latitude" => "a number between -90 and 90",
        "longitude" => "a number between -180 and 180",
        "owner" | "aggregate_id" => "a UUID",
        "free_from" | "free_until" | "start" | "end" => {
            "a time such as 2027-03-31T18:00:00Z, with %2B for the + of an offset"
        }
        _ => {
            let detail = format!("{name} is {value:?}, which can't be read: {reason}");
            return Rule::Invalid.because(detail);
        }
    };
    Rule::Invalid.because(format!("{name} is {value:?}, and must be {allowed}"))
}

/// The signed-in caller, as identified by the middleware.
pub(crate) struct Authenticated(pub Caller);

impl<S: Sync> FromRequestParts<S> for Authenticated {
    type Rejection = ApiError;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Reply<Self> {
        let found = head.extensions.remove::<Result<Caller, Refusal>>();
        Ok(Self(found.unwrap_or_else(|| {
            Err(Rule::SignedOut.because("sign in first"))
        })?))
    }
}

#[derive(IntoParams)]
#[into_params(names("id"), parameter_in = Path)]
pub(crate) struct Id(
    /// The record's UUID.
    pub Uuid,
);

impl<S: Send + Sync> FromRequestParts<S> for Id {
    type Rejection = ApiError;

    async fn from_request_parts(head: &mut Parts, state: &S) -> Reply<Self> {
        let id = Path::from_request_parts(head, state).await;
        Ok(Self(
            id.map_err(|_| {
                Rule::Unknown.because(format!(
                    "there is nothing at {}: ids are UUIDs",
                    head.uri.path()
                ))
            })?
            .0,
        ))
    }
}

#[derive(IntoParams)]
#[into_params(names("Idempotency-Key"), parameter_in = Header)]
pub(crate) struct IdempotencyKey(
    /// Any text of the caller's choice. Repeating the key returns the same event. Reusing it with different content is
    /// refused.
    #[param(min_length = 1, max_length = 200)]
    pub String,
);

impl<S: Sync> FromRequestParts<S> for IdempotencyKey {
    type Rejection = ApiError;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Reply<Self> {
        let key = head
            .headers
            .get("idempotency-key")
            .and_then(|key| key.to_str().ok());
        Ok(Self(
            key.ok_or_else(|| {
                Rule::Invalid.because("the header Idempotency-Key is missing, or is not in ASCII")
            })?
            .to_owned(),
        ))
    }
}

/// Parses a numeric header, such as the version in `If-Match`.
pub(crate) fn numeric_header<T: std::str::FromStr>(
    headers: &HeaderMap,
    name: &str,
) -> Result<Option<T>, Refusal> {
    let read = |value: &header::HeaderValue| {
        let number = value
            .to_str()
            .ok()
            // A proxy that compresses a response marks its tag as weak.
            .and_then(|text| text.trim_start_matches("W/").trim_matches('"').parse().ok());
        number.ok_or_else(|| {
            Rule::Invalid.because(format!(
                "the header {name} is {value:?}, and must be a number"
            ))
        })
    };
    headers.get(name).map(read).transpose()
}
