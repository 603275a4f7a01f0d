//! `/api/v1/groups/{address}/proposals/{id}/…`: signed ballots.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::{PathRejection, QueryRejection};
use axum::extract::{Extension, Path, Query, State};
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use folkmoot_engine::intake::{parse_ballots, parse_json};
use folkmoot_protocol::intake::{BallotForm, BallotRequest, Problem, Service};
use folkmoot_rules::{Choice, ProposalId};
use serde::Deserialize;
use utoipa::openapi::Ref;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::middleware::Client;
use super::{ApiError, AppState, receipts};

type ProposalPath = Result<Path<(String, ProposalId)>, PathRejection>;

/// [`BallotRequest`] as a query string, in which unknown parameters are ignored.
#[derive(Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
struct FormQuery {
    #[param(schema_with = choice_schema, required = true)]
    choice: Choice,
    wallet: String,
    #[serde(default)]
    reason: String,
    expires: Option<u64>,
}

fn choice_schema() -> Ref {
    Ref::from_schema_name("Choice")
}

pub(super) fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(form, form_by_query))
        .routes(routes!(submit))
}

/// Returns the message to sign. The choice is in the body, because proxies log URLs.
#[utoipa::path(
    post,
    path = "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
    operation_id = "ballotForm",
    summary = "Get the message to sign for a vote",
    params(
        ("group" = String, Path, description = "The address of the group's contract."),
        ("proposal" = i64, Path, description = "The proposal's number in its group."),
    ),
    request_body = ref("#/components/schemas/BallotWanted"),
    responses((status = 200, description = "OK", body = ref("#/components/schemas/BallotForm"))),
)]
async fn form(
    State(state): State<AppState>,
    path: ProposalPath,
    body: Bytes,
) -> Result<Json<BallotForm>, ApiError> {
    let Path((group, proposal)) = path?;
    let request = parse_json(&body).map_err(Problem::unreadable_request)?;
    let form = state.intake.ballot_form(&group, proposal, &request).await?;
    Ok(Json(form))
}

/// The same for clients of earlier releases. The form depends on the seat's earlier ballots, so caches must not keep it.
#[utoipa::path(
    get,
    path = "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
    operation_id = "ballotFormByQuery",
    summary = "Get the message to sign for a vote. Prefer POST, because proxies log the choice in the URL",
    params(
        ("group" = String, Path, description = "The address of the group's contract."),
        ("proposal" = i64, Path, description = "The proposal's number in its group."),
        FormQuery,
    ),
    responses((status = 200, description = "OK", body = ref("#/components/schemas/BallotForm"))),
)]
async fn form_by_query(
    State(state): State<AppState>,
    path: ProposalPath,
    query: Result<Query<FormQuery>, QueryRejection>,
) -> Result<impl IntoResponse, ApiError> {
    let Path((group, proposal)) = path?;
    let Query(query) = query.map_err(|error| Problem::malformed(error.body_text()))?;
    let request = BallotRequest {
        choice: query.choice,
        wallet: query.wallet,
        reason: query.reason,
        expires: query.expires,
    };
    let form = state.intake.ballot_form(&group, proposal, &request).await?;
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(form)))
}

#[utoipa::path(
    post,
    path = "/api/v1/groups/{group}/proposals/{proposal}/ballots",
    operation_id = "handInBallots",
    summary = "Send signed votes for submission",
    params(
        ("group" = String, Path, description = "The address of the group's contract."),
        ("proposal" = i64, Path, description = "The proposal's number in its group."),
    ),
    request_body = ref("#/components/schemas/Ballots"),
    responses((status = 202, description = "Accepted", body = ref("#/components/schemas/Accepted"))),
)]
async fn submit(
    State(state): State<AppState>,
    path: ProposalPath,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, ApiError> {
    let Path((group, proposal)) = path?;
    let ballots = parse_ballots(&body)?;
    state.limiter.count_batch(client, &ballots)?;
    let accepted = state
        .intake
        .submit_ballots(&group, proposal, ballots, &headers);
    Ok(receipts::respond(accepted.await?))
}
