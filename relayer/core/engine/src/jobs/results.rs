//! Determines ballots' results and writes them to their receipts.

use std::collections::BTreeSet;

use cosmos_sdk_proto::cosmos::base::abci::v1beta1::TxMsgData;
use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContractResponse;
use folkmoot_api::msg::{BallotResult, Cast, SignedBallot};
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_store::{Ballot, ReceiptId, Repository, StoreError};
use prost::Message;
use serde::{Deserialize, Serialize};

use super::error::{JobError, Reason};
use super::find_transactions::{Wanted, find_transactions, signed_tx};
use super::lost_ballots::report_losses;
use super::record::JobRecord;
use crate::context::Context;
use crate::contract::Contract;
use crate::groups::convert::seat_of;

/// The result of a ballot or an order, as stored with its receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ReceiptResult {
    /// The group counted it.
    Cast {
        /// The seat that it counted for.
        seat: SeatId,
        /// The block's height, if known.
        height: Option<u64>,
    },
    /// It was rejected.
    Refused {
        /// The reason, for people.
        reason: String,
        /// The block's height, if it reached one.
        height: Option<u64>,
    },
}

impl ReceiptResult {
    /// Serializes the result for the database.
    pub fn text(&self) -> String {
        // Serializing an enum of strings and numbers can't fail.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Parses a result from the database.
    pub fn of_text(text: &str) -> Option<Self> {
        serde_json::from_slice(text.as_bytes()).ok()
    }
}

/// Decodes ballot results from a transaction's data, starting at the message with index `first_message`.
pub(super) fn decode_results(
    hash: &str,
    data: &[u8],
    first_message: u64,
    ballots: usize,
) -> Result<Vec<BallotResult>, JobError> {
    let unreadable = |reason: String| Reason::Answer {
        hash: hash.to_owned(),
        reason,
    };
    let answers = TxMsgData::decode(data).map_err(|error| unreadable(error.to_string()))?;
    let first_message = usize::try_from(first_message).unwrap_or(usize::MAX);
    let mut results: Vec<BallotResult> = Vec::with_capacity(ballots);
    for answer in answers.msg_responses.iter().skip(first_message) {
        if results.len() >= ballots {
            break;
        }
        let answer = MsgExecuteContractResponse::decode(answer.value.as_slice())
            .map_err(|error| unreadable(error.to_string()))?;
        let batch: Vec<BallotResult> =
            serde_json::from_slice(&answer.data).map_err(|error| unreadable(error.to_string()))?;
        results.extend(batch);
    }
    if results.len() != ballots {
        let detail = format!("it reports {} ballots instead of {ballots}", results.len());
        return Err(unreadable(detail).into());
    }
    Ok(results)
}

/// Pairs a batch with its results. A rejected ballot may be on chain anyway because it was submitted twice, so the
/// contract's record decides.
pub(super) async fn pair_results(
    contract: Contract<'_>,
    ballots: &[Ballot],
    results: Vec<BallotResult>,
    height: u64,
) -> Result<Vec<(ReceiptId, ReceiptResult)>, JobError> {
    let height = Some(height);
    let mut all = Vec::with_capacity(ballots.len());
    for (ballot, result) in ballots.iter().zip(results) {
        let outcome = match result {
            BallotResult::Cast { seat } => ReceiptResult::Cast { seat, height },
            BallotResult::Refused { reason } => recorded_result(contract, ballot)
                .await?
                .unwrap_or(ReceiptResult::Refused { reason, height }),
        };
        all.push((ballot.receipt.clone(), outcome));
    }
    Ok(all)
}

/// Looks up a ballot by its receipt, and returns its result if it is on chain.
pub(super) async fn on_chain(
    context: &Context,
    contract: Contract<'_>,
    receipt: &ReceiptId,
) -> Result<Option<ReceiptResult>, JobError> {
    match load(context, receipt).await? {
        Some(ballot) => recorded_result(contract, &ballot).await,
        None => Ok(None),
    }
}

/// Checks the contract for a ballot that may have been submitted already: it was in a transaction, had a result before,
/// or is shared with a peer.
pub(crate) async fn recorded_if_sent(
    context: &Context,
    contract: Contract<'_>,
    ballot: &Ballot,
) -> Result<Option<ReceiptResult>, JobError> {
    if ballot.tx.is_some() || ballot.result.is_some() || context.peers.has_any() {
        recorded_result(contract, ballot).await
    } else {
        Ok(None)
    }
}

/// Returns a result if exactly this ballot is, or was, in the contract's record.
pub(super) async fn recorded_result(
    contract: Contract<'_>,
    ballot: &Ballot,
) -> Result<Option<ReceiptResult>, JobError> {
    let Some(seat) = seat_of(ballot) else {
        return Ok(None);
    };
    let Ok(signed) = SignedBallot::deserialize(&ballot.payload) else {
        return Ok(None);
    };
    let found = contract.ballot(ProposalId(ballot.proposal), seat).await?;
    // The ballot was counted before a rollback, and the seat has changed its vote since.
    let was_changed = ballot.result.is_some()
        && found
            .as_ref()
            .is_some_and(|found| found.revision > signed.revision);
    let same = found.is_some_and(|found| {
        found.revision == signed.revision
            && found.cast == Cast::Choice(signed.choice)
            && found.by == signers(&signed)
            && found.reason == signed.reason
    });
    Ok((same || was_changed).then_some(ReceiptResult::Cast { seat, height: None }))
}

/// Returns a ballot's signers in the form that the contract records.
pub fn signers(signed: &SignedBallot) -> String {
    let wallets = signed
        .signatures
        .iter()
        .map(|one| one.wallet.key().to_ascii_lowercase());
    wallets.collect::<Vec<_>>().join(",")
}

pub(super) async fn load(
    context: &Context,
    receipt: &ReceiptId,
) -> Result<Option<Ballot>, StoreError> {
    let mut store = context.store.read_latest().await?;
    let found = store.ballots().lookup(receipt).await?;
    store.cancel().await?;
    Ok(found)
}

/// Writes results to the receipts in one transaction, and reports the lost ballots. A receipt that already has a
/// result keeps it.
pub(crate) async fn save_results(
    context: &Context,
    mut results: Vec<(ReceiptId, ReceiptResult)>,
) -> Result<(), JobError> {
    if results.is_empty() {
        return Ok(());
    }
    add_peers_transactions(context, &mut results).await?;
    // Boxed, because every job that handles ballots contains this future.
    let lost = Box::pin(report_losses(context, &results)).await?;
    let store = context.store.begin().await?;
    commit_results(context, store, results, &lost, None).await
}

/// Like [`save_results`], for the results of a job's recorded transaction. The same commit marks the job as done.
///
/// If every ballot counted, the commit needs no sync. After a power cut the job is still running, so the next start
/// reads the same results from its transaction. That doesn't hold for a shared database, whose server can crash while
/// this process continues.
pub(super) async fn settle_and_finish(
    context: &Context,
    mut results: Vec<(ReceiptId, ReceiptResult)>,
    record: &JobRecord,
    is_database_shared: bool,
) -> Result<(), JobError> {
    add_peers_transactions(context, &mut results).await?;
    let lost = Box::pin(report_losses(context, &results)).await?;
    let is_cast = |(_, result): &(_, ReceiptResult)| matches!(result, ReceiptResult::Cast { .. });
    let store = if !is_database_shared && results.iter().all(is_cast) {
        context.store.begin_light().await?
    } else {
        context.store.begin().await?
    };
    commit_results(context, store, results, &lost, Some(record)).await?;
    record.mark_finished();
    Ok(())
}

/// Gives the ballots that a peer submitted their transaction and its height.
async fn add_peers_transactions(
    context: &Context,
    results: &mut [(ReceiptId, ReceiptResult)],
) -> Result<(), JobError> {
    if !context.peers.has_any() {
        return Ok(());
    }
    let mut incomplete = Vec::new();
    for (receipt, result) in results {
        if let ReceiptResult::Cast { height, .. } = result
            && height.is_none()
            && let Some(wanted) = load(context, receipt).await?.and_then(cast_event)
        {
            incomplete.push((receipt.clone(), height, wanted));
        }
    }
    if incomplete.is_empty() {
        return Ok(());
    }
    let wanted: Vec<&Wanted> = incomplete.iter().map(|(.., wanted)| wanted).collect();
    let found = find_transactions(context, &wanted).await;
    let mut store = context.store.begin_light().await?;
    for (receipt, height, wanted) in incomplete {
        let Some(tx) = found.iter().find(|tx| wanted.is_in(tx)) else {
            continue;
        };
        let (receipts, signed) = ([receipt], signed_tx(tx));
        match store
            .ballots()
            .signed(&receipts, &signed, context.stamp())
            .await
        {
            Ok(()) => *height = Some(tx.height),
            Err(StoreError::Conflict { .. } | StoreError::Unknown { .. }) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(store.save().await?)
}

fn cast_event(ballot: Ballot) -> Option<Wanted> {
    let signed = SignedBallot::deserialize(&ballot.payload).ok()?;
    Some(Wanted {
        event: "ballot_cast",
        attributes: vec![
            ("proposal", ballot.proposal.to_string()),
            ("seat", ballot.seat?.to_string()),
            ("revision", signed.revision.to_string()),
        ],
        received_at: ballot.received_at,
        group: ballot.group,
    })
}

async fn commit_results(
    context: &Context,
    mut store: Box<dyn Repository>,
    results: Vec<(ReceiptId, ReceiptResult)>,
    lost: &BTreeSet<ReceiptId>,
    finished_job: Option<&JobRecord>,
) -> Result<(), JobError> {
    let now = context.stamp();
    let (mut cast, mut refused) = (Vec::new(), 0);
    for (receipt, outcome) in results {
        let mut ballots = store.ballots();
        let text = if lost.contains(&receipt) {
            outcome.text_of_loss()
        } else {
            outcome.text()
        };
        match outcome {
            ReceiptResult::Cast { .. } => cast.push((receipt, text)),
            ReceiptResult::Refused { .. } => match ballots.refused(&receipt, &text, now).await {
                Ok(()) => refused += 1,
                Err(StoreError::Conflict { .. } | StoreError::Unknown { .. }) => {}
                Err(error) => return Err(error.into()),
            },
        }
    }
    let carried = store.ballots().carried_all(&cast, now).await?;
    if let Some(record) = finished_job {
        record.write_finish(store.as_mut(), now).await?;
    }
    store.save().await?;
    context.metrics.ballots_carried.inc_by(carried);
    context.metrics.ballots_refused.inc_by(refused);
    Ok(())
}
