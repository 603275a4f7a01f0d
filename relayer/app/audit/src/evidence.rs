//! Finds secret ballots' proofs and signatures in the events of their blocks.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::ballot_box::{BoxBallot, Forwarded, SECRET_BALLOT_EVENT, SecretQuestion};
use folkmoot_api::json::parse;
use folkmoot_booth::RecordedBallot;
use folkmoot_chain::{ChainError, Event, Node};
use futures::{StreamExt, TryStreamExt, stream};

use crate::error::AuditError;

const CONCURRENT_BLOCKS: usize = 8;

/// Completes stored secret ballots with their proofs and signatures. It reads each block once.
pub async fn read_evidence(
    node: &impl Node,
    ballot_box: &str,
    asked: &SecretQuestion,
    stored: Vec<BoxBallot>,
) -> Result<Vec<RecordedBallot>, AuditError> {
    let chain = node.status().await?.chain_id;
    let heights: BTreeSet<_> = stored.iter().map(|ballot| ballot.height.0).collect();
    let blocks = stream::iter(heights).map(|height| async move {
        let events = events_at(node, height).await?;
        let requests = events
            .iter()
            .filter_map(|event| request(event, ballot_box, asked));
        Ok::<_, ChainError>((height, requests.collect::<Vec<_>>()))
    });
    let published: BTreeMap<_, _> = blocks
        .buffer_unordered(CONCURRENT_BLOCKS)
        .try_collect()
        .await?;
    let complete = |stored: BoxBallot| {
        let (seat, height) = (stored.seat, stored.height.0);
        let ballot = RecordedBallot::new(stored, &published[&height]);
        match ballot.evidence {
            Some(_) => Ok(ballot),
            None if asked.chain == chain => Err(AuditError::MissingProofs { seat, height }),
            None => Err(AuditError::ChainChanged {
                before: asked.chain.clone(),
                now: chain.clone(),
                height,
            }),
        }
    };
    stored.into_iter().map(complete).collect()
}

/// Returns no events if the node doesn't have the block.
async fn events_at(node: &impl Node, height: u64) -> Result<Vec<Event>, ChainError> {
    match node.block(height).await {
        Ok(Some(block)) => {
            let succeeded = block.txs.into_iter().filter(|tx| tx.code == 0);
            Ok(succeeded
                .flat_map(|tx| tx.events)
                .chain(block.events)
                .collect())
        }
        Ok(None) | Err(ChainError::Pruned { .. } | ChainError::OtherChain { .. }) => Ok(Vec::new()),
        Err(error) => Err(error),
    }
}

/// Any contract can emit a look-alike event, or send the box a ballot as its own group. Neither may displace a real one.
fn request(event: &Event, ballot_box: &str, asked: &SecretQuestion) -> Option<Forwarded> {
    if event.kind.strip_prefix("wasm-")? != SECRET_BALLOT_EVENT
        || event.attribute("_contract_address")? != ballot_box
        || event.attribute("group")? != asked.group
    {
        return None;
    }
    let request: Forwarded = parse(event.attribute("request")?.as_bytes()).ok()?;
    (request.proposal == asked.proposal).then_some(request)
}
