//! `POST /api/v1/groups/{address}/proposals/{id}/ballot-form`: returns the message to sign for a vote. The choice is in
//! the body, because proxies log URLs. `GET` with a query string remains for clients of earlier releases.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::{PathRejection, QueryRejection};
use axum::extract::{Path, Query, State};
use axum::http::header;
use axum::response::IntoResponse;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use folkmoot_api::msg::SignedBallot;
use folkmoot_rules::{Choice, ProposalId, SeatId};
use folkmoot_store::Ballot;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::body::wallet_of;
use super::checked::next_revision;
use super::validator::BallotValidator;
use crate::api::{AppState, Problem, json};

/// An expiry within this many seconds of the deadline counts as a default, not as a deliberately early one.
const SPARE: u64 = 60;

/// The vote to prepare for signing.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "BallotWanted")]
pub(super) struct Wanted {
    choice: Choice,
    wallet: String,
    #[serde(default)]
    reason: String,
    /// Defaults to the proposal's deadline.
    expires: Option<u64>,
}

/// [`Wanted`] as a query string, in which unknown parameters are ignored.
#[derive(Deserialize, JsonSchema)]
pub(super) struct WantedByQuery {
    choice: Choice,
    wallet: String,
    #[serde(default)]
    reason: String,
    expires: Option<u64>,
}

/// The message for the wallet to sign, and the fields to submit with the signature.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "BallotForm")]
pub(super) struct Form {
    /// For `eth_signTypedData_v4`.
    typed_data: Value,
    /// For `personal_sign` and `signArbitrary`.
    text: String,
    /// For a passkey: the SHA-256 hash of the text, in base64url.
    challenge: String,
    /// The digest of the typed data, in hexadecimal.
    digest: String,
    /// The chain ID.
    chain: String,
    group_name: String,
    /// The proposal's title.
    title: String,
    content_hash: String,
    seat: SeatId,
    /// How many of the seat's wallets must sign this message.
    signatures: usize,
    wallet: String,
    choice: Choice,
    reason: String,
    revision: u32,
    expires: u64,
}

/// Returns a ballot that only lacks its signature.
pub(super) async fn form(
    State(state): State<AppState>,
    path: Result<Path<(String, ProposalId)>, PathRejection>,
    body: Bytes,
) -> Result<Json<Form>, Problem> {
    let Path((group, proposal)) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let wanted: Wanted = json::from_body(&body)
        .map_err(|error| Problem::malformed(format!("the body can't be read: {error}")))?;
    fill(state, group, proposal, wanted).await
}

/// Answers `GET`. The form depends on the seat's earlier ballots, so caches must not keep it.
pub(super) async fn form_by_query(
    State(state): State<AppState>,
    path: Result<Path<(String, ProposalId)>, PathRejection>,
    query: Result<Query<WantedByQuery>, QueryRejection>,
) -> Result<impl IntoResponse, Problem> {
    let Path((group, proposal)) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let Query(query) = query.map_err(|error| Problem::malformed(error.body_text()))?;
    let wanted = Wanted {
        choice: query.choice,
        wallet: query.wallet,
        reason: query.reason,
        expires: query.expires,
    };
    let form = fill(state, group, proposal, wanted).await?;
    Ok(([(header::CACHE_CONTROL, "no-store")], form))
}

async fn fill(
    state: AppState,
    group: String,
    proposal: ProposalId,
    wanted: Wanted,
) -> Result<Json<Form>, Problem> {
    let wallet = wallet_of(wanted.wallet)?.key().to_owned();
    let validator = BallotValidator::open(&state, &group, proposal).await?;
    validator.check_open()?;
    let (seat, signatures) = validator.seat(&[&wallet])?;
    let seat = seat.seat;
    let next = validator.next_revision(seat).await?;
    let mut store = state.context.store.read().await?;
    let waiting = store
        .ballots()
        .waiting_of_seat(&group, proposal.0, seat.0.into())
        .await?;
    store.cancel().await?;
    let ballot = SignedBallot {
        choice: wanted.choice,
        reason: wanted.reason,
        revision: next_revision(next, &waiting),
        expires: wanted
            .expires
            .unwrap_or_else(|| end(&waiting, validator.proposal.deadline)),
        signatures: Vec::new(),
    };
    let text = validator.text(&ballot)?;
    let fields = validator.fields(&ballot)?;
    Ok(Json(Form {
        typed_data: fields.typed_data(),
        challenge: URL_SAFE_NO_PAD.encode(Sha256::digest(&text)),
        text,
        chain: state.context.client.chain_id().to_owned(),
        group_name: validator.group_name().to_owned(),
        title: validator.proposal.title.clone(),
        content_hash: validator.proposal.content_hash.to_hex(),
        digest: hex::encode(fields.eip712_digest()),
        seat,
        signatures,
        wallet,
        choice: ballot.choice,
        revision: ballot.revision,
        expires: ballot.expires,
        reason: ballot.reason,
    }))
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
