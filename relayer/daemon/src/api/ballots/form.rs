//! `POST /api/v1/groups/{address}/proposals/{id}/ballot-form`: returns the message to sign for a vote. The choice is in
//! the body, because proxies log URLs. `GET` with a query string remains for clients of earlier releases.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::{PathRejection, QueryRejection};
use axum::extract::{Path, Query, State};
use axum::http::header;
use axum::response::IntoResponse;
use folkmoot_api::msg::SignedBallot;
use folkmoot_protocol::intake::{self, BallotForm, BallotRequest, Service};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_store::Ballot;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use super::body::wallet_of;
use super::checked::next_revision;
use super::validator::BallotValidator;
use crate::api::signable::Signable;
use crate::api::{AppState, Problem, json};

/// An expiry within this many seconds of the deadline counts as a default, not as a deliberately early one.
const SPARE: u64 = 60;

/// [`BallotRequest`] as a query string, in which unknown parameters are ignored.
#[derive(Deserialize, JsonSchema)]
pub(super) struct WantedByQuery {
    choice: Choice,
    wallet: String,
    #[serde(default)]
    reason: String,
    expires: Option<u64>,
}

/// Answers `POST`.
pub(super) async fn form(
    State(state): State<AppState>,
    path: Result<Path<(String, ProposalId)>, PathRejection>,
    body: Bytes,
) -> Result<Json<BallotForm>, Problem> {
    let Path((group, proposal)) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let request: BallotRequest =
        json::from_body(&body).map_err(intake::Problem::unreadable_request)?;
    Ok(Json(state.ballot_form(&group, proposal, &request).await?))
}

/// Answers `GET`. The form depends on the seat's earlier ballots, so caches must not keep it.
pub(super) async fn form_by_query(
    State(state): State<AppState>,
    path: Result<Path<(String, ProposalId)>, PathRejection>,
    query: Result<Query<WantedByQuery>, QueryRejection>,
) -> Result<impl IntoResponse, Problem> {
    let Path((group, proposal)) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let Query(query) = query.map_err(|error| Problem::malformed(error.body_text()))?;
    let request = BallotRequest {
        choice: query.choice,
        wallet: query.wallet,
        reason: query.reason,
        expires: query.expires,
    };
    let form = state.ballot_form(&group, proposal, &request).await?;
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(form)))
}

/// Returns a ballot that only lacks its signature.
pub(in crate::api) async fn fill(
    state: &AppState,
    group: &str,
    proposal: ProposalId,
    request: &BallotRequest,
) -> Result<BallotForm, Problem> {
    let wallet = wallet_of(request.wallet.clone())?.key().to_owned();
    let validator = BallotValidator::open(state, group, proposal).await?;
    validator.check_open()?;
    let (seat, signatures) = validator.seat(&[&wallet])?;
    let seat = seat.seat;
    let next = validator.next_revision(seat).await?;
    let mut store = state.context.store.read().await?;
    let waiting = store
        .ballots()
        .waiting_of_seat(group, proposal.0, seat.0.into())
        .await?;
    store.cancel().await?;
    let ballot = SignedBallot {
        choice: request.choice,
        reason: request.reason.clone(),
        revision: next_revision(next, &waiting),
        expires: request
            .expires
            .unwrap_or_else(|| end(&waiting, validator.proposal.deadline)),
        signatures: Vec::new(),
    };
    let text = validator.text(&ballot)?;
    let fields = validator.fields(&ballot)?;
    let signable = Signable {
        digest: fields.eip712_digest(),
        text,
        typed_data: fields.typed_data(),
    };
    Ok(BallotForm {
        message: signable.into(),
        chain: state.context.client.chain_id().to_owned(),
        group_name: validator.group_name().to_owned(),
        title: validator.proposal.title.clone(),
        content_hash: validator.proposal.content_hash.clone(),
        seat,
        signatures,
        wallet,
        choice: Some(ballot.choice),
        revision: ballot.revision,
        expires: ballot.expires,
        reason: ballot.reason,
    })
}

/// Returns the default expiry: the deadline, or one second before a pending ballot that this one would replace. A
/// member who changes their vote twice within a block then signs a third ballot, not the first again.
fn end(waiting: &[Ballot], deadline: u64) -> u64 {
    let end = |ballot: &Ballot| ballot.payload.get("expires").and_then(Value::as_u64);
    let ends = waiting.iter().filter_map(end);
    let usual = ends.filter(|end| deadline.saturating_sub(*end) < SPARE);
    let before = usual.min().map(|end| end.saturating_sub(1));
    before.unwrap_or(deadline).min(deadline)
}
