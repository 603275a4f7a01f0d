//! Gives a group's data on a site's own chain only to those who may read the group's pages.
//!
//! A response that could have shown more to a signed-in caller has `WWW-Authenticate`, whatever its status.

use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use axum::{Json, RequestPartsExt};
use folkmoot_detail::detail;
use folkmoot_engine::Context;
use folkmoot_http::ApiError;
use folkmoot_pages::Pages;
use folkmoot_protocol::intake::{Code, Problem, Receipt};
use folkmoot_services::chain_access::ChainAccess;
use serde_json::{Value, json};

use super::MAX_BODY;

/// A receipt has a refusal's reason, and a batch's response has a problem for each entry.
const MAX_RESPONSE: usize = 16 * MAX_BODY;

pub(super) const ADVICE: &str = "only the group's members can read this: sign in as a member, or send a token from \
                      /account/tokens as `Authorization: Bearer TOKEN` or as the password in the URL";
const REASON_WITHHELD: &str = "it was not accepted, and only the group's members can read why: sign in as a member, \
                               and send it again";

/// Tells the chain's routes who is calling. They refuse a request that doesn't say.
pub(super) async fn identify_for_chain(
    State(pages): State<Option<Pages>>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    // A browser sends no credential with its CORS preflight.
    let Some(pages) = pages.filter(|_| request.method() != Method::OPTIONS) else {
        return Ok(next.run(request).await);
    };
    let (mut head, body) = request.into_parts();
    let access = pages.latest_chain_access(&head).await?;
    let is_signed_in = access.is_signed_in();
    let reader = access.into_reader();
    head.extensions.insert(reader.clone());
    let mut response = next.run(Request::from_parts(head, body)).await;
    if !is_signed_in && reader.was_denied() {
        *response.status_mut() = StatusCode::UNAUTHORIZED;
    }
    let headers = response.headers_mut();
    if !is_signed_in && (reader.was_denied() || reader.was_filtered()) {
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}

#[derive(Clone)]
pub(super) struct Guard {
    pub(super) pages: Pages,
    pub(super) context: Context,
}

/// Guards the relayer's own routes. Without a guard, the chain is somebody else's and has no secrets.
pub(super) async fn guard_intake(
    State(guard): State<Option<Guard>>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let Some(guard) = guard else {
        return Ok(next.run(request).await);
    };
    let (mut head, body) = request.into_parts();
    let route = head.extract::<MatchedPath>().await.ok();
    let route = route.as_ref().map_or("", MatchedPath::as_str);
    match route {
        "/api/v1/relayer/openapi.json" => Ok(next.run(Request::from_parts(head, body)).await),
        "/api/v1/receipts/{receipt}" => guard.receipt(head, body, next).await,
        "/api/v1/groups/{group}/orders" | "/api/v1/groups/{group}/proposals/{proposal}/ballots" => {
            guard.submission(head, body, next).await
        }
        _ => guard.for_readers(head, body, next).await,
    }
}

impl Guard {
    /// Returns the caller's access, unless `is_enough` accepts it. It does the least work that can decide this, because
    /// each vote comes through here.
    async fn lacking(
        &self,
        head: &Parts,
        is_enough: impl Fn(&ChainAccess) -> bool,
    ) -> Result<Option<ChainAccess>, Problem> {
        if is_enough(&self.pages.public_chain_access())
            || is_enough(&self.pages.chain_access(head).await?)
        {
            return Ok(None);
        }
        let latest = self.pages.latest_chain_access(head).await?;
        Ok(Some(latest).filter(|access| !is_enough(access)))
    }

    /// Refuses a caller who may not read the group in the path, except for an order form for their own wallet.
    async fn for_readers(&self, head: Parts, body: Body, next: Next) -> Result<Response, ApiError> {
        let body = to_bytes(body, MAX_BODY).await.unwrap_or_default();
        let group = group_in(&head);
        self.wait_for(group).await;
        let is_outside_signer = |access: &ChainAccess| {
            let form: Value = serde_json::from_slice(&body).unwrap_or_default();
            let wallet = form["wallet"].as_str().unwrap_or_default();
            head.uri.path().ends_with("/order-form") && access.acts_from_outside(group, wallet)
        };
        let is_enough = |access: &ChainAccess| {
            access.reads(group) || (access.is_signed_in() && is_outside_signer(access))
        };
        match self.lacking(&head, is_enough).await? {
            Some(access) => Ok(respond(self.refusal(&access, group, ADVICE))),
            None => Ok(next.run(Request::from_parts(head, body.into())).await),
        }
    }

    /// A signed message is its own credential. The reason for a refusal can name a seat or a hash, and may be found
    /// before the signatures are checked.
    async fn submission(&self, head: Parts, body: Body, next: Next) -> Result<Response, ApiError> {
        let response = next.run(Request::from_parts(head.clone(), body)).await;
        if !has_reason(&response) {
            return Ok(response);
        }
        let group = group_in(&head);
        self.wait_for(group).await;
        Ok(
            match self.lacking(&head, |access| access.reads(group)).await? {
                Some(access) => {
                    withhold_reasons(response, self.refusal(&access, group, REASON_WITHHELD)).await
                }
                None => response,
            },
        )
    }

    /// A hidden receipt gets the same answer as an unknown one, because its existence shows a member's choice.
    async fn receipt(&self, head: Parts, body: Body, next: Next) -> Result<Response, ApiError> {
        let response = next.run(Request::from_parts(head.clone(), body)).await;
        if response.status().is_server_error() {
            return Ok(response);
        }
        let (parts, body) = buffer(response).await;
        let receipt = serde_json::from_slice::<Receipt>(&body).ok();
        if let Some(receipt) = &receipt {
            self.wait_for(&receipt.group).await;
        }
        let is_enough = |access: &ChainAccess| match &receipt {
            Some(receipt) => access.reads_receipt(receipt),
            None => false,
        };
        match self.lacking(&head, is_enough).await? {
            None => Ok(Response::from_parts(parts, body.into())),
            Some(access) if access.is_signed_in() || access.reads_every_group() => {
                let detail = detail!("receipt-unknown");
                Err(Problem::new(Code::ReceiptUnknown, detail).into())
            }
            Some(access) => Ok(respond(denial(&access, ADVICE))),
        }
    }

    /// The relayer takes a new group's orders a moment before the journal has read the group.
    async fn wait_for(&self, group: &str) {
        if self.context.follows(group) {
            self.pages.wait_for_group(group).await;
        }
    }

    fn refusal(&self, access: &ChainAccess, group: &str, detail: &str) -> Problem {
        if access.knows(group) {
            denial(access, detail)
        } else {
            not_followed(&self.context, group)
        }
    }
}

/// Returns the problem for a group whose readers aren't known.
pub(super) fn not_followed(context: &Context, group: &str) -> Problem {
    let now = context.pulse.now();
    if context.follows(group) || !now.started || now.unread.contains_key(group) {
        return folkmoot_engine::intake::problems::starting();
    }
    let detail = detail!("group-not-followed", group);
    Problem::new(Code::GroupNotFollowed, detail).with("group", group)
}

/// Whether the response to a submission may say why a ballot or an order was refused.
pub(super) fn has_reason(response: &Response) -> bool {
    let status = response.status();
    let has_receipt = response.headers().contains_key(header::LOCATION);
    !has_receipt && !status.is_server_error() && status != StatusCode::TOO_MANY_REQUESTS
}

/// Puts `instead` in place of a submission's problem, or of each problem in a batch.
pub(super) async fn withhold_reasons(response: Response, instead: Problem) -> Response {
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
pub(super) fn group_in(head: &Parts) -> &str {
    let rest = head.uri.path().strip_prefix("/api/v1/groups/");
    rest.and_then(|rest| rest.split('/').next())
        .unwrap_or_default()
}

async fn buffer(response: Response) -> (axum::http::response::Parts, Bytes) {
    let (parts, body) = response.into_parts();
    (
        parts,
        to_bytes(body, MAX_RESPONSE).await.unwrap_or_default(),
    )
}

fn denial(access: &ChainAccess, detail: &str) -> Problem {
    if !access.is_signed_in() {
        return Problem::new(Code::SignInRequired, detail);
    }
    members_only(detail)
}

pub(super) fn members_only(detail: &str) -> Problem {
    Problem::from_parts("/problems/members-only".to_owned(), 403, detail)
        .titled("Only members can read this")
}

pub(super) fn respond(problem: Problem) -> Response {
    let mut response = ApiError::from(problem).into_response();
    if response.status() == StatusCode::UNAUTHORIZED {
        let headers = response.headers_mut();
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}
