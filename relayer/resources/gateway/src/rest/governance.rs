//! Proposals and votes. Each takes two requests: one for the text to sign, and one with the signature.

use axum::extract::State;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_commons::wire::{NewProposal, NewVote, Results, Signing, page_size};
use folkmoot_hub::DownloadSignature;
use serde::Deserialize;
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};

use super::extract::{Authenticated, HubState, Id, Json, QueryParams, Reply};
use super::response;

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub(super) struct Page {
    /// List the proposals after this number.
    after: Option<u64>,
    /// The size of a page. The default is 50 and the maximum is 200.
    limit: Option<u32>,
}

/// Open a proposal
#[utoipa::path(post, path = "/api/v1/proposals", request_body = NewProposal, responses((status = OK, body = Signing), (status = CREATED, body = Signing)))]
pub(super) async fn create_proposal(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Json(new): Json<NewProposal>,
) -> Reply {
    Ok(signing_response(hub.propose(&caller, new).await?))
}

/// List the proposals of the caller's group
///
/// The `Link` header names the next page.
#[utoipa::path(get, path = "/api/v1/proposals", params(Page), responses((status = OK, body = Vec<Results>)))]
pub(super) async fn proposals(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    uri: Uri,
    QueryParams(page): QueryParams<Page>,
) -> Reply {
    let limit = page_size(page.limit);
    let mut found = hub.proposals(&caller, page.after.unwrap_or(0), limit + 1)?;
    let last = found.get(limit).and(found.get(limit - 1));
    let next = last.map(|last| last.proposal.to_string());
    found.truncate(limit);
    Ok(response::page(found, &uri, next))
}

/// Vote on a proposal
#[utoipa::path(post, path = "/api/v1/proposals/{id}/vote", params(Id), request_body = NewVote, responses((status = OK, body = Signing), (status = CREATED, body = Signing)))]
pub(super) async fn vote(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
    Json(new): Json<NewVote>,
) -> Reply {
    Ok(signing_response(hub.vote(&caller, id, new).await?))
}

/// A proposal's results, which `folkmoot verify` can check.
#[derive(ToSchema)]
#[expect(dead_code, reason = "only describes the response")]
struct SignedResults {
    #[serde(flatten)]
    results: Results,
    /// Omitted if the server has no group's account.
    signature: Option<DownloadSignature>,
}

/// Show a proposal's results
#[utoipa::path(get, path = "/api/v1/proposals/{id}/results", params(Id), responses((status = OK, body = SignedResults)))]
pub(super) async fn results(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply<Json<Value>> {
    Ok(Json(hub.signed_results(&caller, id).await?))
}

fn signing_response(signing: Signing) -> Response {
    match &signing.receipt {
        Some(receipt) => (
            StatusCode::CREATED,
            [(header::LOCATION, format!("/api/v1/receipts/{receipt}"))],
            Json(&signing),
        )
            .into_response(),
        None => Json(signing).into_response(),
    }
}
