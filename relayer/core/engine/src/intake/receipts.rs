//! The status of a ballot or an order.

use std::sync::Arc;

use folkmoot_api::error::{code_in, with_sentence};
use folkmoot_chain::Node;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem, Receipt, ReceiptProof, ReceiptState};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Ballot, BallotState, ReceiptId, SignedOrder, StoreError};
use folkmoot_wallets::sign_adr036;
use reqwest::header::HeaderMap;
use serde::Serialize;
use serde_json::Value;

use super::{Intake, problems, proof};
use crate::Context;
use crate::jobs::ReceiptResult;
use crate::orders::OrderOutcome;

/// The result of looking up a receipt.
#[derive(Serialize)]
#[serde(untagged)]
pub enum Found {
    /// A receipt that this relayer issued.
    Local(Box<Receipt>),
    /// A peer's response, unparsed, so that the fields of a newer release reach the client.
    Peer(Value),
}

impl Intake {
    /// Returns a receipt. If it is unknown here, asks the peers, unless the request's headers say that it came from one.
    pub async fn find_receipt(&self, id: &str, headers: &HeaderMap) -> Result<Found, Problem> {
        let unknown = || Problem::new(Code::ReceiptUnknown, detail!("receipt-unknown"));
        let id: ReceiptId = id.parse().map_err(|_| unknown())?;
        let found = load(&self.context, &id).await;
        if let Some(mut receipt) = found.map_err(problems::store_error)? {
            if self.signs_receipts && receipt.state == ReceiptState::Carried {
                receipt.proof = sign(self, &receipt).await?;
            }
            return Ok(Found::Local(Box::new(receipt)));
        }
        let elsewhere = self.context.peers.receipt(headers, &id).await;
        elsewhere.map(Found::Peer).ok_or_else(unknown)
    }
}

async fn load(context: &Context, id: &ReceiptId) -> Result<Option<Receipt>, StoreError> {
    let mut store = context.store.read_latest().await?;
    let ballot = store.ballots().lookup(id).await?;
    let receipt = match ballot {
        Some(ballot) => Some(of_ballot(ballot)),
        None => store.orders().lookup(id).await?.map(of_order),
    };
    store.cancel().await?;
    Ok(receipt)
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
        reason: reason.as_deref().map(with_sentence),
        contract_error: reason.as_deref().and_then(code_in).map(str::to_owned),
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
        reason: reason.as_deref().map(with_sentence),
        contract_error: reason.as_deref().and_then(code_in).map(str::to_owned),
        received_at: ballot.received_at,
        updated_at: ballot.updated_at,
        proof: None,
    }
}

/// Signs a receipt whose transaction is in the block that it names.
async fn sign(intake: &Intake, receipt: &Receipt) -> Result<Option<ReceiptProof>, Problem> {
    let context = &intake.context;
    let signer = context.accounts.signer(&receipt.group);
    let (Some(signer), Some(seat), Some(height), Some(tx)) =
        (signer, receipt.seat, receipt.height, &receipt.tx)
    else {
        return Ok(None);
    };
    // Anyone can request a receipt, and a block can be large, so cache it.
    let block = async { Ok(context.client.block(height).await?.map(Arc::new)) };
    let block = intake.cached(format!("block {height}"), block).await?;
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
