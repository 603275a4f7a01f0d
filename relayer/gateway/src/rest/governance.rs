//! Proposals and votes. Each is asked twice: for what is to be signed, and with the signature.

use axum::extract::State;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use folkmoot_commons::wire::{NewProposal, NewVote, Results, Signing, page_size};
use folkmoot_hub::DownloadSignature;
use serde::Deserialize;
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};

use super::Shared;
use super::extract::{Asked, Id, Json, Reply, Who};

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub(super) struct Page {
    /// Behind the proposal of this number.
    after: Option<u64>,
    /// Of a page: 50 unless told, and never more than 200.
    limit: Option<u32>,
}

/// Create proposal
#[utoipa::path(post, path = "/api/v1/proposals", request_body = NewProposal, responses((status = OK, body = Signing), (status = CREATED, body = Signing)))]
pub(super) async fn create_proposal(
    State(hub): Shared,
    Who(caller): Who,
    Json(new): Json<NewProposal>,
) -> Reply {
    Ok(answer(hub.propose(&caller, new).await?))
}

/// List the proposals of the caller's group
///
/// The `Link` header names the next page.
#[utoipa::path(get, path = "/api/v1/proposals", params(Page), responses((status = OK, body = Vec<Results>)))]
pub(super) async fn proposals(
    State(hub): Shared,
    Who(caller): Who,
    uri: Uri,
    Asked(page): Asked<Page>,
) -> Reply {
    let limit = page_size(page.limit);
    let mut found = hub.proposals(&caller, page.after.unwrap_or(0), limit + 1)?;
    let last = found.get(limit).and(found.get(limit - 1));
    let next = last.map(|last| last.proposal.to_string());
    found.truncate(limit);
    Ok(super::page(found, &uri, next))
}

/// Vote
#[utoipa::path(post, path = "/api/v1/proposals/{id}/vote", params(Id), request_body = NewVote, responses((status = OK, body = Signing), (status = CREATED, body = Signing)))]
pub(super) async fn vote(
    State(hub): Shared,
    Who(caller): Who,
    Id(id): Id,
    Json(new): Json<NewVote>,
) -> Reply {
    Ok(answer(hub.vote(&caller, id, new).await?))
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

/// Show how a proposal stands
#[utoipa::path(get, path = "/api/v1/proposals/{id}/results", params(Id), responses((status = OK, body = SignedResults)))]
pub(super) async fn results(
    State(hub): Shared,
    Who(caller): Who,
    Id(id): Id,
) -> Reply<Json<Value>> {
    Ok(Json(hub.signed_results(&caller, id).await?))
}

fn answer(signing: Signing) -> Response {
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
