//! The responses that keep a members-only group's data from other callers.

use axum::Json;
use axum::body::{Bytes, to_bytes};
use axum::http::request::Parts;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_detail::detail;
use folkmoot_engine::Context;
use folkmoot_protocol::intake::{Code, Problem};
use serde_json::{Value, json};

use super::{ApiError, MAX_BODY};

/// A receipt has a refusal's reason, and a batch's response has a problem for each entry.
const MAX_RESPONSE: usize = 16 * MAX_BODY;

/// Says how a caller can prove that they are a member.
pub const ADVICE: &str = "only the group's members can read this: sign in as a member, or send a token from \
                      /account/tokens as `Authorization: Bearer TOKEN` or as the password in the URL";

/// Returns the problem for a group whose readers aren't known.
pub fn not_followed(context: &Context, group: &str) -> Problem {
    let now = context.pulse.now();
    if context.follows(group) || !now.started || now.unread.contains_key(group) {
        return folkmoot_engine::intake::problems::starting();
    }
    let detail = detail!("group-not-followed", group);
    Problem::new(Code::GroupNotFollowed, detail).with("group", group)
}

/// Whether the response to a submission may say why a ballot or an order was refused.
pub fn has_reason(response: &Response) -> bool {
    let status = response.status();
    let has_receipt = response.headers().contains_key(header::LOCATION);
    !has_receipt && !status.is_server_error() && status != StatusCode::TOO_MANY_REQUESTS
}

/// Puts `instead` in place of a submission's problem, or of each problem in a batch.
pub async fn withhold_reasons(response: Response, instead: Problem) -> Response {
    let status = response.status();
    if !status.is_success() {
        return respond(instead);
    }
    let (_, body) = buffer(response).await;
    let mut batch: Value = serde_json::from_slice(&body).unwrap_or_default();
    let results = batch.get_mut("results").and_then(Value::as_array_mut);
    for result in results.into_iter().flatten() {
        if let Some(problem) = result.get_mut("problem") {
            *problem = json!(instead);
        }
    }
    (status, Json(batch)).into_response()
}

/// Returns the segment after `/api/v1/groups/`. It isn't decoded, so an encoded address is unknown.
pub fn group_in(head: &Parts) -> &str {
    let rest = head.uri.path().strip_prefix("/api/v1/groups/");
    rest.and_then(|rest| rest.split('/').next())
        .unwrap_or_default()
}

/// Reads the body of one of the relayer's own responses.
pub async fn buffer(response: Response) -> (axum::http::response::Parts, Bytes) {
    let (parts, body) = response.into_parts();
    (
        parts,
        to_bytes(body, MAX_RESPONSE).await.unwrap_or_default(),
    )
}

/// Returns the problem for a caller who has signed in, but isn't a member.
pub fn members_only(detail: &str) -> Problem {
    Problem::from_parts("/problems/members-only".to_owned(), 403, detail)
        .titled("Only members can read this")
}

/// Sends a problem, and asks for a token if its status is 401.
pub fn respond(problem: Problem) -> Response {
    let mut response = ApiError::from(problem).into_response();
    if response.status() == StatusCode::UNAUTHORIZED {
        let headers = response.headers_mut();
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}
