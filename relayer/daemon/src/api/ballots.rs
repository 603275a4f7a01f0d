//! `/api/v1/groups/{address}/proposals/{id}/…`: signed ballots.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::{PathRejection, QueryRejection};
use axum::extract::{Extension, Path, Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_engine::intake::{Ballots, parse_ballots, parse_json};
use folkmoot_protocol::intake::{Accepted, BallotForm, BallotRequest, Problem, Service};
use folkmoot_rules::{Choice, ProposalId};
use schemars::JsonSchema;
use serde::Deserialize;

use super::endpoint::Endpoint;
use super::middleware::Client;
use super::{ApiError, AppState, receipts};

type ProposalPath = Result<Path<(String, ProposalId)>, PathRejection>;

/// [`BallotRequest`] as a query string, in which unknown parameters are ignored.
#[derive(Deserialize, JsonSchema)]
struct WantedByQuery {
    choice: Choice,
    wallet: String,
    #[serde(default)]
    reason: String,
    expires: Option<u64>,
}

pub(super) fn endpoints() -> [Endpoint; 3] {
    [
        Endpoint::get(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form_by_query,
        )
        .named(
            "ballotFormByQuery",
            "Get the message to sign for a vote. Prefer POST, because proxies log the choice in the URL",
        )
        .takes_query::<WantedByQuery>()
        .answers::<BallotForm>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form,
        )
        .named("ballotForm", "Get the message to sign for a vote")
        .takes::<BallotRequest>()
        .answers::<BallotForm>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballots",
            submit,
        )
        .named("handInBallots", "Send signed votes for submission")
        .takes::<Ballots>()
        .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}

/// Returns the message to sign. The choice is in the body, because proxies log URLs.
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
async fn form_by_query(
    State(state): State<AppState>,
    path: ProposalPath,
    query: Result<Query<WantedByQuery>, QueryRejection>,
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
