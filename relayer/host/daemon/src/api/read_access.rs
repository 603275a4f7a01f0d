//! Gives a group's data on a site's own chain only to those who may read the group's pages.
//!
//! A response that could have shown more to a signed-in caller has `WWW-Authenticate`, whatever its status.

use axum::RequestPartsExt;
use axum::body::{Body, to_bytes};
use axum::extract::{MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use folkmoot_detail::detail;
use folkmoot_engine::Context;
use folkmoot_pages::Pages;
use folkmoot_protocol::intake::{Code, Problem, Receipt};
use folkmoot_server::api::access::{
    ADVICE, buffer, group_in, has_reason, members_only, not_followed, respond, withhold_reasons,
};
use folkmoot_server::api::{ApiError, MAX_BODY};
use folkmoot_services::chain_access::ChainAccess;
use serde_json::Value;

const REASON_WITHHELD: &str = "it was not accepted, and only the group's members can read why: sign in as a member, \
                               and send it again";

/// Tells the chain's routes who is calling. They refuse a request that doesn't say.
pub(super) async fn identify_for_chain(
    State(pages): State<Pages>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    // A browser sends no credential with its CORS preflight.
    if request.method() == Method::OPTIONS {
        return Ok(next.run(request).await);
    }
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

/// Guards the relayer's own routes.
pub(super) async fn guard_intake(
    State(guard): State<Guard>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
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
        if is_enough(&self.pages.site.public_chain_access())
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
            self.pages.site.model_with(group).await;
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

fn denial(access: &ChainAccess, detail: &str) -> Problem {
    if !access.is_signed_in() {
        return Problem::new(Code::SignInRequired, detail);
    }
    members_only(detail)
}
