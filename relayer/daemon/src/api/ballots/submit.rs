//! `POST /api/v1/groups/{address}/proposals/{id}/ballots`: accepts signed ballots for submission.

use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Extension, Path, State};
use axum::http::HeaderMap;
use axum::response::Response;
use folkmoot_api::msg::SignedBallot;
use folkmoot_engine::{peers, traces};
use folkmoot_plan::Kind;
use folkmoot_rules::ProposalId;
use folkmoot_store::ReceiptId;
use serde_json::json;
use tracing::field::Empty;
use tracing::{Instrument, info_span};

use super::body::{Submission, from_typed, read};
use super::checked::Checked;
use super::validator::BallotValidator;
use crate::api::middleware::Client;
use crate::api::{AppState, Problem, admission, receipts};

/// Answers 202 with a receipt, or with a result for each ballot of a batch.
pub(super) async fn submit(
    State(state): State<AppState>,
    path: Result<Path<(String, ProposalId)>, PathRejection>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, Problem> {
    let Path((group, proposal)) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let (ballots, is_one) = match read(&body)? {
        Submission::One(ballot) => (vec![ballot], true),
        Submission::Several(ballots) => (ballots, false),
    };
    state
        .limiter
        .count(client, ballots.len().saturating_sub(1))?;
    let results = accept_and_forward(&state, &group, proposal, ballots, &headers, &body).await?;
    receipts::answer(results, is_one)
}

/// Accepts a ballot from the web app or the commons, whose own request has already been counted.
pub(in crate::api) async fn submit_one(
    state: &AppState,
    group: &str,
    proposal: ProposalId,
    ballot: SignedBallot,
) -> Result<ReceiptId, Problem> {
    let (headers, body) = (HeaderMap::new(), json!(ballot).to_string());
    let ballots = vec![from_typed(ballot)];
    let results = accept_and_forward(state, group, proposal, ballots, &headers, body.as_bytes());
    receipts::single(results.await?)
}

/// Stores the valid ballots, and forwards the request to the peers unless it came from one.
async fn accept_and_forward(
    state: &AppState,
    group: &str,
    proposal: ProposalId,
    ballots: Vec<Result<SignedBallot, Problem>>,
    headers: &HeaderMap,
    body: &[u8],
) -> Result<Vec<Result<ReceiptId, Problem>>, Problem> {
    let results = match ballots.iter().all(Result::is_err) {
        // Don't query the chain if no ballot can be parsed.
        true => ballots
            .into_iter()
            .filter_map(Result::err)
            .map(Err)
            .collect(),
        false => {
            let validator = BallotValidator::open(state, group, proposal).await?;
            let span = info_span!("ballots", otel.name = Empty, %group, %proposal);
            let span = traces::about(&format!("{group}/{proposal}"), "take_in", span);
            let taking = accept(state, &validator, group, ballots, peers::is_late(headers));
            taking.instrument(span).await?
        }
    };
    count(state, &results);
    if results.iter().any(Result::is_ok) {
        // Forward before issuing the receipt, so that the ballot survives the loss of this disk.
        let path = peers::ballots_path(group, proposal.0);
        state.context.peers.forward(headers, &path, body).await;
    }
    Ok(results)
}

/// Validates all ballots, then stores the valid ones together.
async fn accept(
    state: &AppState,
    validator: &BallotValidator<'_>,
    group: &str,
    ballots: Vec<Result<SignedBallot, Problem>>,
    is_late: bool,
) -> Result<Vec<Result<ReceiptId, Problem>>, Problem> {
    let mut results = Vec::with_capacity(ballots.len());
    let (mut good, mut indices) = (Vec::new(), Vec::new());
    for (index, ballot) in ballots.into_iter().enumerate() {
        let validated = match ballot {
            Ok(ballot) => validate(state, validator, group, ballot).await,
            Err(problem) => Err(problem),
        };
        results.push(match validated {
            Ok(Validated::Known(receipt)) => Ok(receipt),
            Ok(Validated::New(checked)) => {
                let receipt = checked.receipt.clone();
                indices.push(index);
                good.push(Checked {
                    is_late,
                    ..*checked
                });
                Ok(receipt)
            }
            Err(problem) => Err(problem),
        });
    }
    if !good.is_empty() {
        let saved = state.batch_writer.save(good).await?;
        for (index, result) in indices.into_iter().zip(saved) {
            if let Some(found) = results.get_mut(index) {
                *found = result;
            }
        }
    }
    Ok(results)
}

enum Validated {
    /// The same ballot was received before.
    Known(ReceiptId),
    New(Box<Checked>),
}

/// Validates a ballot, starting with its signatures, which need no query. A repeated ballot is accepted whatever has
/// happened since.
async fn validate(
    state: &AppState,
    validator: &BallotValidator<'_>,
    group: &str,
    mut ballot: SignedBallot,
) -> Result<Validated, Problem> {
    let receipt = validator.check_signatures(&mut ballot).await?;
    let problem = match check(state, validator, group, receipt.clone(), ballot).await {
        Ok(checked) => return Ok(Validated::New(Box::new(checked))),
        Err(problem) => problem,
    };
    let mut store = state.context.store.read().await?;
    let known = store.ballots().lookup(&receipt).await?;
    store.cancel().await?;
    match known {
        Some(known) => Ok(Validated::Known(known.receipt)),
        None => Err(problem),
    }
}

async fn check(
    state: &AppState,
    validator: &BallotValidator<'_>,
    group: &str,
    receipt: ReceiptId,
    ballot: SignedBallot,
) -> Result<Checked, Problem> {
    let keys: Vec<String> = ballot
        .signatures
        .iter()
        .map(|one| one.wallet.key().to_ascii_lowercase())
        .collect();
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    validator.check_time(&ballot)?;
    let voter = validator.voter(&keys, ballot.revision).await?;
    voter.check_count(keys.len())?;
    let until = ballot.expires.min(validator.proposal.deadline);
    admission::check_payer(state, group, Kind::CarryBallots.as_str(), until).await?;
    Ok(Checked {
        receipt,
        group: group.to_owned(),
        proposal: validator.proposal.proposal,
        voter,
        ballot,
        is_late: false,
    })
}

fn count(state: &AppState, results: &[Result<ReceiptId, Problem>]) {
    let metrics = &state.context.metrics;
    for result in results {
        match result {
            Ok(_) => metrics.ballots_received.inc(),
            Err(_) => metrics.ballots_refused.inc(),
        };
    }
}
