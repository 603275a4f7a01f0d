//! `GET /api/v1/receipts/{id}`: the status of a ballot or an order. Also builds the response that issues a receipt.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use folkmoot_chain::Node;
use folkmoot_engine::jobs::ReceiptResult;
use folkmoot_engine::orders::OrderOutcome;
use folkmoot_protocol::intake::{Accepted, Code, Receipt, ReceiptProof, ReceiptState, Taken};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Ballot, BallotState, ReceiptId, SignedOrder};
use folkmoot_wallets::sign_adr036;
use serde::Serialize;
use serde_json::Value;

use super::{AppState, Problem, proof};

/// The result of looking up a receipt.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum Found {
    Local(Box<Receipt>),
    /// A peer's response, unparsed, so that the fields of a newer release reach the client.
    Peer(Value),
}

/// Returns the result of a submission that is not a batch.
pub(super) fn single(mut results: Vec<Result<ReceiptId, Problem>>) -> Result<ReceiptId, Problem> {
    let result = results.pop();
    result.ok_or_else(|| Problem::malformed("nothing was submitted"))?
}

/// Responds 202 with a receipt, or with a result for each entry of a batch.
pub(super) fn answer(
    results: Vec<Result<ReceiptId, Problem>>,
    is_one: bool,
) -> Result<Response, Problem> {
    if is_one {
        let receipt = single(results)?;
        let location = [(header::LOCATION, format!("/api/v1/receipts/{receipt}"))];
        let body = Json(Accepted::Receipt(receipt.into()));
        return Ok((StatusCode::ACCEPTED, location, body).into_response());
    }
    let results: Vec<_> = results
        .into_iter()
        .map(|result| match result {
            Ok(receipt) => Taken::Receipt(receipt.into()),
            Err(problem) => Taken::Problem(problem.into()),
        })
        .collect();
    Ok((StatusCode::ACCEPTED, Json(Accepted::Results(results))).into_response())
}

pub(super) async fn show(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Json<Found>, Problem> {
    find(&state, &id, &headers).await.map(Json)
}

/// Returns a receipt. If it is unknown here, asks the peers, unless the request came from one.
pub(super) async fn find(
    state: &AppState,
    id: &str,
    headers: &HeaderMap,
) -> Result<Found, Problem> {
    let unknown = || {
        Problem::new(
            Code::ReceiptUnknown,
            "there is no receipt of this number here",
        )
    };
    let id: ReceiptId = id.parse().map_err(|_| unknown())?;
    let mut store = state.context.store.read().await?;
    let ballot = store.ballots().lookup(&id).await?;
    let order = store.orders().lookup(&id).await?;
    store.cancel().await?;
    let found = ballot.map(of_ballot).or_else(|| order.map(of_order));
    if let Some(mut receipt) = found {
        if state.hosting.is_some() && receipt.state == ReceiptState::Carried {
            receipt.proof = sign(state, &receipt).await?;
        }
        return Ok(Found::Local(Box::new(receipt)));
    }
    let elsewhere = state.context.peers.receipt(headers, &id).await;
    elsewhere.map(Found::Peer).ok_or_else(unknown)
}

fn state_of(state: BallotState) -> ReceiptState {
    match state {
        BallotState::Received => ReceiptState::Received,
        BallotState::Carried => ReceiptState::Carried,
        BallotState::Refused => ReceiptState::Refused,
    }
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
        receipt: order.receipt.into(),
        state: state_of(order.state),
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
        receipt: ballot.receipt.into(),
        state: state_of(ballot.state),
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
    let text = proof::text(&receipt.receipt, subject, (&chain_id, height, &block_hash));
    let (prefix, _) = receipt.group.rsplit_once('1').unwrap_or_default();
    let signed = sign_adr036(signer.as_ref(), prefix, &text).await;
    Ok(signed.ok().map(|signed| ReceiptProof {
        chain_id,
        block_hash,
        signed,
    }))
}
