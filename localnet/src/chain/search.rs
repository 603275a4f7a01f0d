//! Searches transactions and blocks by their events.

use cosmwasm_std::{Event, Timestamp};
use serde_json::{Value, json};

use super::block::{Hash, TxRecord};
use super::persistence::ledger::{Ledger, Position, is_indexed};
use super::render;
use super::visibility::Visibility;
use crate::rpc::{Page, Query, RpcError};

fn parse(query: &str) -> Result<Query, RpcError> {
    Query::parse(query).map_err(|error| RpcError::internal(error.to_string()))
}

fn too_broad(what: &str, limit: usize, key: &str) -> RpcError {
    RpcError::invalid_params(format!(
        "this search would read more than {limit} {what}: narrow it with {key} >= N AND {key} <= M"
    ))
}

/// Handles `tx_search`. A search that can't use an index may read at most `scan_limit` transactions.
///
/// The conditions are tested against what the caller may see, so that a match reveals nothing more.
pub fn transactions(
    ledger: &Ledger,
    visibility: &Visibility<'_>,
    query: &str,
    page: &Page,
    scan_limit: usize,
) -> Result<Value, RpcError> {
    let query = parse(query)?;
    let heights = query.bounds("tx.height");
    let indexed = query.keys().find_map(|key| {
        let (event, attribute) = key.rsplit_once('.')?;
        is_indexed(event, attribute).then_some((event, query.required_value(key)?))
    });
    if let Some((_, address)) = indexed.filter(|(_, address)| visibility.hides(address)) {
        return Err(RpcError::internal(visibility.deny(address).log()));
    }
    let shown = |position| Some(visibility.record(ledger.tx_at(position)?));
    let mut found = match (query.required_value("tx.hash"), indexed) {
        (Some(hash), _) => by_hash(ledger, hash).into_iter().collect(),
        (None, Some((event, address))) => ledger.positions_about(event, address, heights),
        (None, None) => ledger.positions(heights, scan_limit.saturating_add(1)),
    };
    let others = query.keys().filter(|key| *key != "tx.height").count();
    let is_readable = |address| visibility.reads(address) || visibility.reads_all();
    if others == 1 && indexed.is_some_and(|(_, address)| is_readable(address)) {
        found.retain(|position| {
            let height = position.height().to_string();
            query.matches(&|key, test| key != "tx.height" || test(&height))
        });
    } else if found.len() > scan_limit {
        return Err(too_broad("transactions", scan_limit, "tx.height"));
    } else {
        found.retain(|at| shown(*at).is_some_and(|tx| tx_matches(&tx, &query)));
    }
    let total = found.len().to_string();
    let txs = page.paginate(found)?.into_iter();
    let txs = txs.filter_map(shown);
    let txs: Value = txs.map(|record| render::tx(&record)).collect();
    Ok(json!({"txs": txs, "total_count": total}))
}

/// Returns a contract's events of one type, oldest first, each with its Unix time in seconds.
pub(super) fn events(ledger: &Ledger, kind: &str, contract: &str) -> Vec<(u64, Event)> {
    let is_wanted = |event: &&Event| {
        let mut attributes = event.attributes.iter();
        event.ty == kind
            && attributes.any(|one| is_indexed(kind, &one.key) && one.value == contract)
    };
    let mut found = Vec::new();
    for position in ledger.positions_about(kind, contract, 0..=ledger.height()) {
        let (Some(tx), Some(block)) = (ledger.tx_at(position), ledger.block(position.height()))
        else {
            continue;
        };
        let at = Timestamp::from_nanos(block.nanos).seconds();
        let events = tx.result.events.iter().filter(is_wanted);
        found.extend(events.map(|event| (at, event.clone())));
    }
    found
}

fn by_hash(ledger: &Ledger, text: &str) -> Option<Position> {
    let hash = Hash::try_from(hex::decode(text).ok()?).ok()?;
    ledger.position(&hash)
}

fn tx_matches(record: &TxRecord, query: &Query) -> bool {
    query.matches(&|key, test| match key {
        // Accept the hash in upper or lower case.
        "tx.hash" => test(&render::hash(&record.hash)) || test(&hex::encode(record.hash)),
        "tx.height" => test(&record.height.to_string()),
        "tm.event" => test("Tx"),
        _ => {
            let events = record.result.events.iter();
            let mut named = events.filter(|event| {
                let rest = key.strip_prefix(event.ty.as_str());
                rest.is_some_and(|rest| rest.starts_with('.'))
            });
            named.any(|event| {
                let name = key.get(event.ty.len() + 1..).unwrap_or_default();
                let mut attributes = event.attributes.iter();
                attributes.any(|attribute| attribute.key == name && test(&attribute.value))
            })
        }
    })
}

/// Handles `block_search`. It matches on height only, because this chain's blocks have no events of their own.
pub fn blocks(
    ledger: &Ledger,
    visibility: &Visibility<'_>,
    query: &str,
    page: &Page,
    scan_limit: usize,
) -> Result<Value, RpcError> {
    let query = parse(query)?;
    let (low, high) = query.bounds("block.height").into_inner();
    let heights = low.max(1)..=high.min(ledger.height());
    if heights.clone().nth(scan_limit).is_some() {
        return Err(too_broad("blocks", scan_limit, "block.height"));
    }
    let matches = |height: &u64| {
        query.matches(&|key, test| match key {
            "block.height" => test(&height.to_string()),
            "tm.event" => test("NewBlock"),
            _ => false,
        })
    };
    let found: Vec<u64> = heights.filter(matches).collect();
    let total = found.len().to_string();
    let blocks = page.paginate(found)?.into_iter();
    let blocks = blocks.filter_map(|height| ledger.block(height));
    let blocks: Value = blocks
        .map(|block| render::block(&visibility.block(&block)))
        .collect();
    Ok(json!({"blocks": blocks, "total_count": total}))
}
