//! `GET /api/v1/receipts/{id}`: the status of a ballot or an order. Also builds the response that issues a receipt.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_chain::Node;
use folkmoot_engine::jobs::ReceiptResult;
use folkmoot_engine::orders::{OpenedProposal, OrderOutcome};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Ballot, BallotState, ReceiptId, SignedOrder};
use folkmoot_wallets::sign_adr036;
use schemars::JsonSchema;
use serde::Serialize;

use super::proof::ReceiptProof;
use super::{AppState, Problem, proof};

/// The status of a signed ballot or order.
#[derive(Serialize, JsonSchema)]
pub(super) struct Receipt {
    #[schemars(with = "String")]
    receipt: ReceiptId,
    state: ReceiptState,
    group: String,
    /// Null for an order.
    proposal: Option<ProposalId>,
    /// The proposal that an order opened, once this relayer has submitted the order.
    #[serde(skip_serializing_if = "Option::is_none")]
    opened: Option<OpenedProposal>,
    seat: Option<u64>,
    wallet: String,
    /// The hash of the last transaction that was signed to submit it.
    tx: Option<String>,
    /// The height of its block, if known.
    height: Option<u64>,
    /// Why it was rejected.
    reason: Option<String>,
    /// Unix seconds.
    received_at: u64,
    /// Unix seconds.
    updated_at: u64,
    /// Once it is in a block, on a site that runs its own chain.
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<ReceiptProof>,
}

/// Whether a ballot or an order is pending, on chain or rejected.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum ReceiptState {
    Received,
    Carried,
    Refused,
}

impl From<BallotState> for ReceiptState {
    fn from(state: BallotState) -> Self {
        match state {
            BallotState::Received => Self::Received,
            BallotState::Carried => Self::Carried,
            BallotState::Refused => Self::Refused,
        }
    }
}

/// The response to submitted ballots or orders.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum Accepted {
    /// The receipt ID of a single ballot or order.
    Receipt(String),
    /// The results of a batch, in the same order.
    Results(Vec<Taken>),
}

/// The result of one entry in a batch.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum Taken {
    /// The entry was accepted, with this receipt ID.
    Receipt(String),
    /// The entry was rejected.
    Problem(Problem),
}

/// Responds 202 with a receipt, or with a result for each entry of a batch.
pub(super) fn answer(
    results: Vec<Result<ReceiptId, Problem>>,
    is_one: bool,
) -> Result<Response, Problem> {
    if is_one && let Some(result) = results.first() {
        let receipt = result.clone()?;
        let location = [(header::LOCATION, format!("/api/v1/receipts/{receipt}"))];
        let body = Json(Accepted::Receipt(receipt.into()));
        return Ok((StatusCode::ACCEPTED, location, body).into_response());
    }
    let results: Vec<_> = results
        .into_iter()
        .map(|result| match result {
            Ok(receipt) => Taken::Receipt(receipt.into()),
            Err(problem) => Taken::Problem(problem),
        })
        .collect();
    Ok((StatusCode::ACCEPTED, Json(Accepted::Results(results))).into_response())
}

/// Returns a receipt, asking the peers if it is unknown here.
pub(super) async fn show(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let unknown = || {
        let detail = "there is no receipt of this number here".to_owned();
        let (status, title) = (StatusCode::NOT_FOUND, "No such receipt");
        Problem::new(status, "receipt-unknown", title, detail)
    };
    let id: ReceiptId = id.parse().map_err(|_| unknown())?;
    let mut store = state.context.store.read().await?;
    let ballot = store.ballots().lookup(&id).await?;
    let order = store.orders().lookup(&id).await?;
    store.cancel().await?;
    let found = ballot.map(of_ballot).or_else(|| order.map(of_order));
    if let Some(mut receipt) = found {
        if state.hosting.is_some() && matches!(receipt.state, ReceiptState::Carried) {
            receipt.proof = sign(&state, &receipt).await?;
        }
        return Ok(Json(receipt).into_response());
    }
    let elsewhere = state.context.peers.receipt(&headers, &id).await;
    Ok(Json(elsewhere.ok_or_else(unknown)?).into_response())
}

fn height_and_reason(
    state: BallotState,
    result: Option<ReceiptResult>,
) -> (Option<u64>, Option<String>) {
    match result.filter(|_| state != BallotState::Received) {
        Some(ReceiptResult::Cast { height, .. }) => (height, None),
        Some(ReceiptResult::Refused { reason, height }) => (height, Some(reason)),
        None => (None, None),
    }
}

fn of_order(order: SignedOrder) -> Receipt {
    let outcome = order.result.as_deref().and_then(OrderOutcome::of_text);
    let (result, opened) = outcome.map(|one| (one.said, one.opened)).unzip();
    let (height, reason) = height_and_reason(order.state, result);
    Receipt {
        receipt: order.receipt,
        state: order.state.into(),
        group: order.group,
        proposal: None,
        opened: opened
            .flatten()
            .filter(|_| order.state == BallotState::Carried),
        seat: Some(order.seat),
        wallet: order.wallet,
        tx: order.tx.map(|tx| tx.hash),
        height,
        reason,
        received_at: order.received_at,
        updated_at: order.updated_at,
        proof: None,
    }
}

fn of_ballot(ballot: Ballot) -> Receipt {
    let (height, reason) = height_and_reason(
        ballot.state,
        ballot.result.as_deref().and_then(ReceiptResult::of_text),
    );
    Receipt {
        receipt: ballot.receipt,
        state: ballot.state.into(),
        group: ballot.group,
        proposal: Some(ProposalId(ballot.proposal)),
        opened: None,
        seat: ballot.seat,
        wallet: ballot.wallet,
        tx: ballot.tx.map(|tx| tx.hash),
        height,
        reason,
        received_at: ballot.received_at,
        updated_at: ballot.updated_at,
        proof: None,
    }
}

/// Signs a receipt whose transaction is in the block that it names.
async fn sign(state: &AppState, receipt: &Receipt) -> Result<Option<ReceiptProof>, Problem> {
    let context = &state.context;
    let signer = context.accounts.signer(&receipt.group);
    let (Some(signer), Some(seat), Some(height), Some(tx)) =
        (signer, receipt.seat, receipt.height, &receipt.tx)
    else {
        return Ok(None);
    };
    // Anyone can request a receipt, and a block can be large, so cache it.
    let block = async { Ok(context.client.block(height).await?.map(Arc::new)) };
    let (now, cache_key) = (
        context.pulse.moment().next_height,
        format!("block {height}"),
    );
    let block = state.queries.fetch(now, cache_key, block).await?;
    let holds_it = |block: &Arc<folkmoot_chain::BlockView>| {
        let mut hashes = block.txs.iter().map(|one| one.hash.to_string());
        hashes.any(|hash| hash == *tx)
    };
    let Some(block_hash) = block.filter(holds_it).map(|block| block.hash.clone()) else {
        return Ok(None);
    };
    let chain_id = context.client.chain_id().to_owned();
    let subject = (
        receipt.group.as_str(),
        receipt.proposal.map(|id| id.0),
        seat,
    );
    let id = receipt.receipt.to_string();
    let text = proof::text(&id, subject, (&chain_id, height, &block_hash));
    let (prefix, _) = receipt.group.rsplit_once('1').unwrap_or_default();
    let signed = sign_adr036(signer.as_ref(), prefix, &text).await;
    Ok(signed.ok().map(|signed| ReceiptProof {
        chain_id,
        block_hash,
        signed,
    }))
}
