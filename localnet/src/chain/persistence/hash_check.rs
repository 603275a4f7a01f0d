//! Recomputes the block hashes of an export in which some transactions are only hashes. It executes nothing.

use std::collections::BTreeSet;

use super::export::{ExportedTx, HiddenTx, Line, ListedTx, Start};
use super::replay::{Call, Replay, ReplayError, ReplayedBlock, malformed};
use crate::chain::block::{Block, Executed, Hash, leaf_hash, result_leaf, root};
use crate::chain::machine::TxResult;
use crate::chain::tx::{self, Msg};

/// Reads the lines after `start`, and keeps the blocks at `heights`.
pub fn check(
    start: Start,
    mut next: impl FnMut() -> Result<Line, ReplayError>,
    heights: &BTreeSet<u64>,
) -> Result<Replay, ReplayError> {
    let mut checker = Checker {
        heights,
        last: None,
        found: Replay {
            operators: start.grants.into_iter().map(|one| one.address).collect(),
            chain_id: start.chain_id,
            prefix: start.prefix,
            hidden_transactions: Some(0),
            ..Replay::default()
        },
    };
    loop {
        match next()? {
            Line::Start(_) => return Err(malformed("it has two headers")),
            Line::Block {
                mut nanos,
                txs,
                idle,
            } => {
                checker.block(nanos, txs)?;
                for gap in idle {
                    nanos = nanos.saturating_add(gap);
                    checker.block(nanos, Vec::new())?;
                }
            }
            Line::End { height, .. } if height == checker.found.height => return Ok(checker.found),
            Line::End { height, .. } => {
                let found = checker.found.height;
                return Err(malformed(format!("it has {found} of {height} blocks")));
            }
        }
    }
}

struct Checker<'a> {
    heights: &'a BTreeSet<u64>,
    last: Option<Block>,
    found: Replay,
}

impl Checker<'_> {
    fn block(&mut self, nanos: u64, txs: Vec<ListedTx>) -> Result<(), ReplayError> {
        let height = self.found.height + 1;
        if self.last.as_ref().is_some_and(|last| nanos < last.nanos) {
            let reason = "its time is before the last block's".to_owned();
            return Err(ReplayError::Diverged { height, reason });
        }
        let (executed, results): (Vec<_>, Vec<_>) =
            txs.into_iter().map(read).collect::<Result<_, _>>()?;
        let hidden = executed.iter().filter(|tx| tx.bytes.is_empty());
        let hidden: Vec<Hash> = hidden.map(|tx| tx.hash).collect();
        let found = &mut self.found;
        found.height = height;
        found.transactions += executed.len() as u64;
        *found.hidden_transactions.get_or_insert(0) += hidden.len() as u64;

        let last = self.last.as_ref();
        let block = Block::with_results(last, &found.chain_id, nanos, executed, root(&results));
        if self.heights.contains(&height) {
            let kept = ReplayedBlock {
                hash: block.hash,
                events: Vec::new(),
                calls: calls(&block, &found.prefix),
                hidden,
            };
            found.blocks.insert(height, kept);
        }
        self.last = Some(block);
        Ok(())
    }
}

/// Returns a transaction, and the hash of its result as a leaf of the block's tree.
fn read(tx: ListedTx) -> Result<(Executed, Hash), ReplayError> {
    match tx {
        ListedTx::Whole(ExportedTx {
            bytes,
            code,
            gas_wanted,
            gas_used,
            data,
        }) => {
            let result = TxResult {
                code,
                gas_wanted,
                gas_used,
                data: data.into(),
                ..TxResult::default()
            };
            let result_hash = leaf_hash(&result_leaf(&result));
            Ok((Executed::new(bytes.into(), result), result_hash))
        }
        ListedTx::Hidden(HiddenTx { hash, result_hash }) => {
            let executed = Executed {
                hash: hash.to_array().map_err(malformed)?,
                bytes: Vec::new(),
                result: TxResult::default(),
            };
            Ok((executed, result_hash.to_array().map_err(malformed)?))
        }
    }
}

fn calls(block: &Block, prefix: &str) -> Vec<Call> {
    let succeeded = block.txs.iter().filter(|record| record.result.code == 0);
    let decoded = succeeded.filter_map(|record| tx::decode(record.bytes.clone(), prefix).ok());
    let messages = decoded.flat_map(|decoded| decoded.messages);
    let calls = messages.filter_map(|message| match message {
        Msg::Execute(call) => Some(Call {
            contract: call.contract,
            message: call.msg,
        }),
        _ => None,
    });
    calls.collect()
}
