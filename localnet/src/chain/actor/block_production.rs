//! Block production.

use std::sync::Arc;

use cosmwasm_std::{BlockInfo, Timestamp};

use super::Actor;
use super::command::{PreparedTx, TxStatus};
use crate::chain::block::{Block, Executed};
use crate::chain::error::AbciError;
use crate::chain::machine::TxResult;
use crate::chain::tx::DecodedTx;

impl Actor {
    /// Executes a transaction in a block of its own.
    pub(super) fn include(&mut self, prepared: &PreparedTx) -> TxStatus {
        let nanos = self.begin_block();
        let PreparedTx {
            tx,
            signature_checks,
        } = prepared;
        match self.parts.machine.deliver(tx, signature_checks, 0) {
            Ok(result) => {
                self.parts.machine.charge(tx, &result);
                let block = self.end_block(nanos, vec![executed(tx, result)]);
                match block.txs.first() {
                    Some(record) => TxStatus::Included(Arc::clone(record)),
                    None => TxStatus::InMempool(0),
                }
            }
            Err(error) => {
                self.parts.machine.abandon();
                self.restore_latest_block();
                TxStatus::Rejected(error)
            }
        }
    }

    /// Produces a block from the mempool.
    pub(super) fn make_block(&mut self) {
        let nanos = self.begin_block();
        self.make_block_at(nanos);
    }

    /// Produces an empty block, so that time and height advance on a quiet chain.
    pub(super) fn make_idle_block(&mut self) {
        let nanos = self.begin_block();
        let block = self.ledger.append_idle(nanos);
        self.restore_latest_block();
        self.outbox.announce(block);
    }

    /// Produces a block from the mempool, with the given time.
    pub(super) fn make_block_at(&mut self, nanos: u64) {
        self.begin_block_at(nanos);
        let pending = std::mem::take(&mut self.pending);
        self.pending_hashes.clear();
        let mut done = Vec::with_capacity(pending.len());
        for (index, waiting) in (0..).zip(&pending) {
            let PreparedTx {
                tx,
                signature_checks,
            } = waiting.prepared.as_ref();
            let delivered = self.parts.machine.deliver(tx, signature_checks, index);
            let result = delivered.unwrap_or_else(|error| failed(tx, &error));
            done.push(executed(tx, result));
        }
        let block = self.end_block(nanos, done);
        for (waiting, record) in pending.into_iter().zip(&block.txs) {
            if let Some(reply) = waiting.reply {
                self.outbox
                    .hold(reply, Ok(TxStatus::Included(Arc::clone(record))));
            }
        }
    }

    /// Begins the next block, and returns its time.
    fn begin_block(&mut self) -> u64 {
        let last = self.ledger.last().map_or(0, |block| block.nanos);
        let nanos = self.parts.clock.next(last);
        self.begin_block_at(nanos);
        nanos
    }

    fn begin_block_at(&mut self, nanos: u64) {
        let height = self.ledger.height() + 1;
        self.set_block(height, nanos);
    }

    /// Points the application back at the latest block, which is the one that queries see.
    pub(super) fn restore_latest_block(&mut self) {
        let last = self
            .ledger
            .last()
            .map_or((0, 0), |block| (block.height, block.nanos));
        self.set_block(last.0, last.1);
    }

    pub(crate) fn set_block(&mut self, height: u64, nanos: u64) {
        let chain_id = self.parts.machine.params.chain_id.clone();
        self.parts.machine.set_block(BlockInfo {
            height,
            time: Timestamp::from_nanos(nanos),
            chain_id,
        });
    }

    /// Ends a block. Subscribers are notified once it is durable.
    pub(super) fn end_block(&mut self, nanos: u64, executed: Vec<Executed>) -> Arc<Block> {
        self.parts.machine.commit();
        let block = self.ledger.append(nanos, executed);
        self.restore_latest_block();
        self.outbox.announce(Arc::clone(&block));
        block
    }
}

fn executed(tx: &DecodedTx, result: TxResult) -> Executed {
    Executed {
        hash: tx.hash,
        bytes: tx.bytes.clone(),
        result,
    }
}

/// The result of a transaction that entered the mempool but failed the ante handler in its block.
fn failed(tx: &DecodedTx, error: &AbciError) -> TxResult {
    TxResult {
        code: error.code(),
        codespace: error.codespace().to_owned(),
        log: error.log().to_owned(),
        data: Vec::new(),
        gas_wanted: tx.fee.gas_limit,
        gas_used: 0,
        events: Vec::new(),
    }
}
