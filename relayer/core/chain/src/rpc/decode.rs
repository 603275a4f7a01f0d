//! Converts `tendermint-rpc` responses to this crate's types.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use tendermint::abci;
use tendermint_rpc::endpoint;
use tendermint_rpc::endpoint::block_results;

use crate::{BlockView, ChainError, Event, Status, TxHash, TxResult};

/// The moniker of the embedded chain's node.
const EMBEDDED: &str = "folkmoot-localnet";

/// Converts a timestamp or gas amount, which the wire format makes signed. A negative value, such as a simulation's -1
/// for unlimited gas, becomes 0.
fn unsigned(value: i64) -> u64 {
    u64::try_from(value).unwrap_or(0)
}

pub(super) fn status(answer: &endpoint::status::Response) -> Status {
    Status {
        chain_id: answer.node_info.network.to_string(),
        height: answer.sync_info.latest_block_height.value(),
        hash: answer.sync_info.latest_block_hash.to_string(),
        time: unsigned(answer.sync_info.latest_block_time.unix_timestamp()),
        catching_up: answer.sync_info.catching_up,
        is_embedded: answer.node_info.moniker.as_ref() == EMBEDDED,
    }
}

pub(super) fn block(
    height: u64,
    answer: &endpoint::block::Response,
    results: block_results::Response,
) -> Result<BlockView, ChainError> {
    let block = &answer.block;
    let txs = results.txs_results.unwrap_or_default();
    let decode = |reason: String| ChainError::Decode {
        what: format!("block {height}"),
        reason,
    };
    let found = block.header.height.value();
    if found != height {
        return Err(decode(format!("it is block {found}")));
    }
    if block.data.len() != txs.len() {
        let (txs, results) = (block.data.len(), txs.len());
        return Err(decode(format!(
            "it has {txs} transactions and {results} results"
        )));
    }
    // Before CometBFT 0.38, block events came in two lists.
    let old = [results.begin_block_events, results.end_block_events];
    let events = old.into_iter().flatten().flatten();
    let events = events
        .chain(results.finalize_block_events)
        .map(|event| self::event(&format!("block {height}"), event))
        .collect::<Result<_, _>>()?;
    let parent = block.header.last_block_id;
    let txs = block
        .data
        .iter()
        .zip(txs)
        .map(|(tx, answer)| result(TxHash::of(tx), height, answer))
        .collect::<Result<_, _>>()?;
    Ok(BlockView {
        height,
        time: unsigned(block.header.time.unix_timestamp()),
        hash: answer.block_id.hash.to_string(),
        parent: parent.map_or_else(String::new, |id| id.hash.to_string()),
        txs,
        events,
    })
}

pub(super) fn result(
    hash: TxHash,
    height: u64,
    answer: abci::types::ExecTxResult,
) -> Result<TxResult, ChainError> {
    let events = answer
        .events
        .into_iter()
        .map(|event| self::event(&format!("transaction {hash}"), event))
        .collect::<Result<_, _>>()?;
    // `tendermint-rpc` leaves this field encoded as base64.
    let data = BASE64_STANDARD
        .decode(&answer.data)
        .map_err(|error| ChainError::Decode {
            what: format!("the data of transaction {hash}"),
            reason: error.to_string(),
        })?;
    Ok(TxResult {
        hash,
        height,
        code: answer.code.value(),
        codespace: answer.codespace,
        log: answer.log,
        gas_wanted: unsigned(answer.gas_wanted),
        gas_used: unsigned(answer.gas_used),
        events,
        data,
    })
}

fn event(of: &str, event: abci::Event) -> Result<Event, ChainError> {
    let text = |bytes: &[u8]| {
        String::from_utf8(bytes.to_vec()).map_err(|error| ChainError::Decode {
            what: format!("an event of {of}"),
            reason: error.to_string(),
        })
    };
    let attributes = event
        .attributes
        .iter()
        .map(|entry| Ok((text(entry.key_bytes())?, text(entry.value_bytes())?)))
        .collect::<Result<_, ChainError>>()?;
    Ok(Event {
        kind: event.kind,
        attributes,
    })
}
