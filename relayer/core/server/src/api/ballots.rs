//! `/api/v1/groups/{address}/proposals/{id}/…`: signed ballots.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Extension, Path, State};
use axum::http::HeaderMap;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_engine::intake::{Intake, parse_ballots, parse_json};
use folkmoot_protocol::intake::{BallotRequest, Problem, Service};
use folkmoot_rules::ProposalId;
use futures::FutureExt;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::middleware::Client;
use super::{Api, ApiError, receipts};
use crate::extension::{FillForm, FormRequest};

type ProposalPath = Result<Path<(String, ProposalId)>, PathRejection>;

pub(super) fn routes() -> OpenApiRouter<Api> {
    OpenApiRouter::new()
        .routes(routes!(form))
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
    State(state): State<Api>,
    path: ProposalPath,
    head: Parts,
    body: Bytes,
) -> Result<Response, ApiError> {
    let Path((group, proposal)) = path?;
    let request: BallotRequest = parse_json(&body).map_err(Problem::unreadable_request)?;
    let vote = ExecuteMsg::Vote {
        proposal,
        choice: request.choice,
        reason: Some(request.reason.clone()),
    };
    let wanted = FormRequest {
        head: &head,
        group: &group,
        wallet: &request.wallet,
        act: vote,
    };
    let filler: FillForm<'_> =
        Box::new(|vote| fill(&state.intake, &group, proposal, &request, vote).boxed());
    Ok(state.extension.form(wanted, filler).await?)
}

/// Fills the form with the reason that `vote` has.
async fn fill(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
    request: &BallotRequest,
    vote: ExecuteMsg,
) -> Result<Response, Problem> {
    let mut request = request.clone();
    if let ExecuteMsg::Vote { reason, .. } = vote {
        request.reason = reason.unwrap_or_default();
    }
    let form = intake.ballot_form(group, proposal, &request).await?;
    Ok(Json(form).into_response())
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
    State(state): State<Api>,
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
