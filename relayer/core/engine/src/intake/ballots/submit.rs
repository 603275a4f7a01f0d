//! Accepts signed ballots for submission.

use std::sync::Arc;

use folkmoot_api::msg::{ExecuteMsg, SignedBallot};
use folkmoot_protocol::intake::{Accepted, Problem};
use folkmoot_rules::ProposalId;
use folkmoot_store::{ReceiptId, StoreError};
use futures::TryFutureExt;
use reqwest::header::HeaderMap;
use serde_json::json;
use tokio::sync::OnceCell;
use tracing::field::Empty;
use tracing::{Instrument, info_span};

use super::body::from_typed;
use super::checked::Checked;
use super::validator::BallotValidator;
use crate::intake::admission::Payment;
use crate::intake::batch::{Results, accepted, single_result};
use crate::intake::{Batch, Intake, problems};
use crate::{Context, peers, traces};

impl Intake {
    /// Accepts the ballots of a request. Its headers say whether it came from a peer.
    pub async fn submit_ballots(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: Batch<'_, SignedBallot>,
        headers: &HeaderMap,
    ) -> Result<Accepted, Problem> {
        let is_single = ballots.is_single;
        let results = accept_and_forward(self, group, proposal, ballots, headers).await?;
        accepted(results, is_single)
    }
}

/// Accepts a ballot from the web app or the commons.
pub(in crate::intake) async fn submit_one(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
    ballot: SignedBallot,
) -> Result<ReceiptId, Problem> {
    let body = json!(ballot).to_string();
    let ballots = Batch::single(body.as_bytes(), from_typed(ballot));
    single_result(accept_and_forward(intake, group, proposal, ballots, &HeaderMap::new()).await?)
}

/// Stores the valid ballots, and forwards the request to the peers unless it came from one.
async fn accept_and_forward(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
    batch: Batch<'_, SignedBallot>,
    headers: &HeaderMap,
) -> Result<Results, Problem> {
    let ballots = batch.entries;
    let results = if ballots.iter().all(Result::is_err) {
        // Don't query the chain if no ballot can be parsed.
        ballots
            .into_iter()
            .filter_map(Result::err)
            .map(Err)
            .collect()
    } else {
        let validator = BallotValidator::open(intake, group, proposal).await?;
        let span = info_span!("ballots", otel.name = Empty, %group, %proposal);
        let span = traces::about(&format!("{group}/{proposal}"), "take_in", span);
        let taking = accept(intake, &validator, group, ballots, peers::is_late(headers));
        taking.instrument(span).await?
    };
    count(intake, &results);
    if results.iter().any(Result::is_ok) {
        // Forward before issuing the receipt, so that the ballot survives the loss of this disk.
        let path = peers::ballots_path(group, proposal.0);
        intake
            .context
            .peers
            .forward(headers, &path, batch.body)
            .await;
    }
    Ok(results)
}

/// Validates all ballots, then stores the valid ones together.
async fn accept(
    intake: &Intake,
    validator: &BallotValidator<'_>,
    group: &str,
    ballots: Vec<Result<SignedBallot, Problem>>,
    is_late: bool,
) -> Result<Results, Problem> {
    let mut results = Vec::with_capacity(ballots.len());
    let (mut good, mut indices) = (Vec::new(), Vec::new());
    let payment = PaymentCell::new();
    for (index, ballot) in ballots.into_iter().enumerate() {
        let validated = match ballot {
            Ok(ballot) => validate(intake, validator, group, &payment, ballot).await,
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
        let saved = intake.batch_writer.save(good).await?;
        for (index, result) in indices.into_iter().zip(saved) {
            if let Some(found) = results.get_mut(index) {
                *found = result;
            }
        }
    }
    Ok(results)
}

/// A request's payer, which is read once and only for a valid ballot.
type PaymentCell = OnceCell<Result<Arc<Payment>, Problem>>;

enum Validated {
    /// The same ballot was received before.
    Known(ReceiptId),
    New(Box<Checked>),
}

/// Validates a ballot, starting with its signatures, which need no query. A repeated ballot is accepted whatever has
/// happened since.
async fn validate(
    intake: &Intake,
    validator: &BallotValidator<'_>,
    group: &str,
    payment: &PaymentCell,
    mut ballot: SignedBallot,
) -> Result<Validated, Problem> {
    let receipt = validator.check_signatures(&mut ballot).await?;
    let problem = match check(intake, validator, group, payment, receipt.clone(), ballot).await {
        Ok(checked) => return Ok(Validated::New(Box::new(checked))),
        Err(problem) => problem,
    };
    if !is_stored(&intake.context, &receipt)
        .await
        .map_err(problems::store_error)?
    {
        return Err(problem);
    }
    Ok(Validated::Known(receipt))
}

async fn is_stored(context: &Context, receipt: &ReceiptId) -> Result<bool, StoreError> {
    let mut store = context.store.read_latest().await?;
    let known = store.ballots().lookup(receipt).await?;
    store.cancel().await?;
    Ok(known.is_some())
}

async fn check(
    intake: &Intake,
    validator: &BallotValidator<'_>,
    group: &str,
    payment: &PaymentCell,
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
    if !ballot.reason.is_empty() {
        let vote = ExecuteMsg::Vote {
            proposal: validator.proposal.proposal,
            choice: ballot.choice,
            reason: Some(ballot.reason.clone()),
        };
        intake.check_texts(group, vote).await?;
    }
    let read = Box::pin(Payment::of(intake, group));
    let payment = payment.get_or_init(|| read.map_ok(Arc::new)).await;
    Ok(Checked {
        until: ballot.expires.min(validator.proposal.deadline),
        payment: payment.clone(),
        receipt,
        group: group.to_owned(),
        proposal: validator.proposal.proposal,
        voter,
        ballot,
        is_late: false,
    })
}

fn count(intake: &Intake, results: &[Result<ReceiptId, Problem>]) {
    let metrics = &intake.context.metrics;
    for result in results {
        match result {
            Ok(_) => metrics.ballots_received.inc(),
            Err(_) => metrics.ballots_refused.inc(),
        };
    }
}
