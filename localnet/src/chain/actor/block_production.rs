//! Block production.

use std::sync::Arc;

use cosmwasm_std::{BlockInfo, Timestamp};

use super::Actor;
use super::command::{PreparedTx, TxStatus};
use crate::chain::block::{Block, Executed};
use crate::chain::error::{AbciError, Kind};
use crate::chain::machine::TxResult;
use crate::chain::persistence::outages;
use crate::chain::tx::DecodedTx;
use crate::chain::{query, search};
use crate::supervisor::Trial;

impl Actor {
    /// Executes a transaction in a block of its own.
    pub(super) fn include(&mut self, prepared: &PreparedTx) -> TxStatus {
        let nanos = match self.begin_block() {
            Ok(nanos) => nanos,
            Err(error) => return TxStatus::Rejected(error),
        };
        let PreparedTx {
            tx,
            signature_checks,
        } = prepared;
        let delivered = self.parts.machine.deliver(tx, signature_checks, 0);
        match delivered.and_then(|result| self.admit(tx, result)) {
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

    /// Returns the result of a transaction, unless the supervisor refuses it.
    fn admit(&mut self, tx: &DecodedTx, result: TxResult) -> Result<TxResult, AbciError> {
        let Some(supervisor) = &self.parts.supervisor else {
            return Ok(result);
        };
        // The last query may have come from a client with a lower limit.
        self.parts.machine.params.gas_cap = u64::MAX;
        let machine = &self.parts.machine;
        let trial = Trial {
            signers: &tx.signers,
            events: &result.events,
            query: &|address, message| query::contract(machine, address, message).ok(),
            query_before: &|address, message| {
                let read = || query::contract(machine, address, message).ok();
                machine.journal.without_open_block(read)
            },
            earlier_events: &|kind, address| search::events(&self.ledger, kind, address),
        };
        supervisor.admit(&trial).map_err(refused)?;
        Ok(result)
    }

    /// Produces a block from the mempool. If the supervisor allows no block, time stands still in this one.
    pub(super) fn make_block(&mut self) {
        let nanos = self.begin_block();
        let nanos = nanos.unwrap_or_else(|_| self.last_nanos().saturating_add(1));
        self.make_block_at(nanos);
    }

    /// Produces an empty block, so that time and height advance on a quiet chain.
    pub(super) fn make_idle_block(&mut self) {
        let Ok(nanos) = self.begin_block() else {
            return;
        };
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
    fn begin_block(&mut self) -> Result<u64, AbciError> {
        let last = self.last_nanos();
        let supervised = self.supervised_time(last).transpose()?;
        let nanos = supervised.unwrap_or_else(|| self.parts.clock.next(last));
        self.begin_block_at(nanos);
        Ok(nanos)
    }

    fn last_nanos(&self) -> u64 {
        self.ledger.last().map_or(0, |block| block.nanos)
    }

    /// Asks the supervisor, if there is one, for the time of the block after one at `last`.
    pub(super) fn supervised_time(&self, last: u64) -> Option<Result<u64, AbciError>> {
        let supervisor = self.parts.supervisor.as_ref()?;
        let time = supervisor.block_time(last).and_then(|time| {
            if let Some(outage) = time.outage {
                let recorded = outages::record(&self.parts.database, outage);
                recorded.map_err(|error| error.to_string())?;
            }
            Ok(time.nanos.max(last.saturating_add(1)))
        });
        Some(time.map_err(refused))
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

fn refused(reason: String) -> AbciError {
    AbciError::new(Kind::InvalidRequest, reason)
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
