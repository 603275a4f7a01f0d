//! The writer's task. It owns the account's sequence, and signs again if the sequence is wrong or the fee too low.

use std::ops::Range;
use std::sync::Arc;

use tokio::sync::mpsc;
use tracing::info;

use super::batch::{events_of, failed_job, message_ranges, parts, split_fee};
use super::batch_retry::{BatchError, BatchQueue};
use super::broadcast_retry::{Delivered, Delivery};
use super::config::WriterConfig;
use super::error::{WriteError, is_unpaid};
use super::job::{Gas, Included, Job, PendingTx, QueuedJob};
use super::prices::GasPriceTooHigh;
use super::progress::Progress;
use crate::clock::Clock;
use crate::{
    Account, BlockFeed, ChainError, Draft, GasPrice, Node, Refusal, Signed, Signer, Status,
    TxResult, coin,
};

/// The gas limit for simulations. Like wallets, we pass 0 for no limit.
const NO_GAS: u64 = 0;
/// The most jobs in one transaction.
const MAX_BATCH_JOBS: usize = 50;

pub(super) struct Actor<N> {
    node: N,
    signer: Arc<dyn Signer>,
    clock: Arc<dyn Clock>,
    config: WriterConfig,
    address: String,
    /// The cached account number and sequence, or `None` if they must be queried.
    account: Option<Account>,
    progress: Arc<Progress>,
}

impl<N: Node> Actor<N> {
    pub(super) fn new(
        node: N,
        signer: Arc<dyn Signer>,
        clock: Arc<dyn Clock>,
        config: WriterConfig,
        address: String,
    ) -> Self {
        Self {
            node,
            signer,
            clock,
            config,
            address,
            account: None,
            progress: Arc::default(),
        }
    }

    pub(super) fn progress(&self) -> Arc<Progress> {
        Arc::clone(&self.progress)
    }

    pub(super) async fn run(mut self, mut queue: mpsc::Receiver<QueuedJob>) {
        let most = match self.config.joined_gas {
            0 => 1,
            _ => MAX_BATCH_JOBS,
        };
        let mut entries = Vec::new();
        while queue.recv_many(&mut entries, most).await > 0 {
            let mut batches = BatchQueue::of(std::mem::take(&mut entries));
            while let Some(batch) = batches.next() {
                let jobs: Vec<&Job> = batch.iter().map(|entry| &entry.job).collect();
                match self.write(&jobs).await {
                    Ok(parts) => {
                        for (entry, part) in batch.into_iter().zip(parts) {
                            entry.end(Ok(part));
                        }
                    }
                    Err(failure) => {
                        // After any failure, the cached sequence may be wrong.
                        self.account = None;
                        batches.retry_or_fail(batch, failure);
                    }
                }
            }
        }
    }

    /// Sends the jobs in one transaction, and returns each job's part of the result.
    async fn write(&mut self, jobs: &[&Job]) -> Result<Vec<Included>, BatchError> {
        let ranges = message_ranges(jobs);
        for attempt in 1..=self.config.attempts {
            let price = self.price()?;
            // Subscribe before signing, so that no block that could include the transaction is missed.
            let blocks = self.config.blocks.as_ref().map(BlockFeed::subscribe);
            let account = self.account().await?;
            let status = self.node.status().await?;
            let gas = match self.gas(jobs, &ranges, account, &status).await {
                Err(failure) if failure.expected_sequence().is_some() => {
                    self.resync(account, failure.expected_sequence());
                    continue;
                }
                gas => gas?,
            };
            let fee = price.fee(gas);
            let draft = self.draft(jobs, account, &status, gas, fee);
            let signed = draft.sign(self.signer.as_ref()).await?;
            let pending = PendingTx {
                hash: signed.hash,
                from_height: status.height,
                timeout_height: draft.timeout_height,
                place: 0,
                fee,
                payer: self.payer().to_owned(),
            };
            announce(jobs, &ranges, &pending).await?;
            let delivery = self.delivery(&signed, pending.clone(), account.sequence);
            match delivery.run(blocks).await? {
                Delivered::Included(found) => {
                    for announce in jobs.iter().filter_map(|job| job.announce.as_ref()) {
                        announce.included(found.hash).await;
                    }
                    return self.included(account, &found, &ranges);
                }
                Delivered::WrongSequence(expected) => self.resync(account, Some(expected)),
                Delivered::TooCheap(refusal) => match &self.config.prices {
                    Some(prices)
                        if prices.refused(&refusal, &price, gas)
                            && attempt < self.config.attempts => {}
                    _ => {
                        let hash = pending.hash;
                        return Err(WriteError::Refused { hash, refusal }.into());
                    }
                },
                Delivered::Lost => {
                    return Err(WriteError::TimedOut {
                        hash: pending.hash,
                        timeout_height: pending.timeout_height,
                    }
                    .into());
                }
            }
        }
        Err(WriteError::Contended {
            address: self.address.clone(),
            attempts: self.config.attempts,
        }
        .into())
    }

    async fn account(&mut self) -> Result<Account, WriteError> {
        if let Some(account) = self.account {
            return Ok(account);
        }
        let found = self.node.account(&self.address).await?;
        let account = found.ok_or_else(|| WriteError::unpaid(&self.config, &self.address, None))?;
        self.account = Some(account);
        Ok(account)
    }

    fn price(&self) -> Result<GasPrice, GasPriceTooHigh> {
        match &self.config.prices {
            Some(prices) => prices.current(),
            None => Ok(self.config.gas_price.clone()),
        }
    }

    /// Returns the account that pays the fees.
    fn payer(&self) -> &str {
        self.config.fee_granter.as_deref().unwrap_or(&self.address)
    }

    fn resync(&mut self, account: Account, expected: Option<u64>) {
        info!(
            account = self.address,
            had = account.sequence,
            ?expected,
            "corrected the sequence"
        );
        self.account = expected.map(|sequence| Account {
            sequence,
            ..account
        });
    }

    fn draft(
        &self,
        jobs: &[&Job],
        account: Account,
        status: &Status,
        gas_limit: u64,
        fee: u128,
    ) -> Draft {
        let fee = match fee {
            0 => Vec::new(),
            fee => vec![coin(fee, self.config.gas_price.denom())],
        };
        Draft {
            messages: jobs.iter().flat_map(|job| job.messages.clone()).collect(),
            memo: jobs
                .first()
                .map_or_else(String::new, |job| job.memo.clone()),
            timeout_height: status
                .height
                .saturating_add(self.config.timeout_blocks.max(1)),
            gas_limit,
            fee,
            granter: self.config.fee_granter.clone(),
            chain_id: status.chain_id.clone(),
            account,
        }
    }

    /// Returns the gas limit for a batch. A job with fixed gas is always alone in its batch.
    async fn gas(
        &self,
        jobs: &[&Job],
        ranges: &[Range<usize>],
        account: Account,
        status: &Status,
    ) -> Result<u64, BatchError> {
        let gas = match jobs {
            [
                Job {
                    gas: Gas::Fixed(gas),
                    ..
                },
            ] => *gas,
            _ => self.simulated(jobs, ranges, account, status).await?,
        };
        let max = match jobs.len() {
            1 => self.config.max_gas,
            _ => self.config.max_gas.min(self.config.joined_gas),
        };
        if gas > max {
            return Err(WriteError::TooMuchGas { gas, max }.into());
        }
        Ok(gas)
    }

    async fn simulated(
        &self,
        jobs: &[&Job],
        ranges: &[Range<usize>],
        account: Account,
        status: &Status,
    ) -> Result<u64, BatchError> {
        let draft = self.draft(jobs, account, status, NO_GAS, 0);
        let tx = draft.unsigned(self.signer.public_key());
        let simulation = match self.node.simulate(tx).await {
            Ok(simulation) => simulation,
            Err(ChainError::Refused { refusal, .. }) if is_unpaid(&refusal) => {
                return Err(WriteError::unpaid(&self.config, &self.address, Some(&refusal)).into());
            }
            Err(ChainError::Refused { refusal, .. }) => {
                let job = failed_job(&refusal, ranges);
                return Err(BatchError::by(job, WriteError::Simulated(refusal)));
            }
            Err(error) => return Err(error.into()),
        };
        for (index, (job, range)) in jobs.iter().zip(ranges).enumerate() {
            let Some(check) = &job.foresight else {
                continue;
            };
            let reason = match jobs.len() {
                1 => check(&simulation.events),
                _ => check(&events_of(&simulation.events, range)),
            };
            if let Some(reason) = reason {
                return Err(BatchError::by(index, WriteError::Foreseen(reason)));
            }
        }
        Ok(self.with_margin(simulation.gas))
    }

    fn with_margin(&self, simulated: u64) -> u64 {
        let gas = simulated.saturating_mul(self.config.gas_percent);
        gas.div_ceil(100)
    }

    fn delivery<'a>(
        &'a self,
        signed: &'a Signed,
        pending: PendingTx,
        sequence: u64,
    ) -> Delivery<'a, N> {
        Delivery {
            node: &self.node,
            clock: self.clock.as_ref(),
            config: &self.config,
            address: &self.address,
            progress: &self.progress,
            signed,
            pending,
            sequence,
        }
    }

    fn included(
        &mut self,
        account: Account,
        found: &TxResult,
        ranges: &[Range<usize>],
    ) -> Result<Vec<Included>, BatchError> {
        if found.code != 0 {
            // `run` clears the cached account, because a transaction that fails early doesn't consume its sequence.
            let refusal = Refusal {
                code: found.code,
                codespace: found.codespace.clone(),
                log: found.log.clone(),
            };
            let job = failed_job(&refusal, ranges);
            let error = WriteError::Failed {
                hash: found.hash,
                height: found.height,
                refusal,
            };
            return Err(BatchError::by(job, error));
        }
        self.account = Some(Account {
            sequence: account.sequence.saturating_add(1),
            ..account
        });
        Ok(parts(found, self.payer(), ranges))
    }
}

/// Calls each job's hook before the broadcast, with its share of the fee.
async fn announce(
    jobs: &[&Job],
    ranges: &[Range<usize>],
    whole: &PendingTx,
) -> Result<(), BatchError> {
    let fees = split_fee(jobs, whole.fee);
    for (index, ((job, range), fee)) in jobs.iter().zip(ranges).zip(fees).enumerate() {
        let Some(announce) = &job.announce else {
            continue;
        };
        let pending = PendingTx {
            place: u64::try_from(range.start).unwrap_or(u64::MAX),
            fee,
            ..whole.clone()
        };
        let result = announce.signed(&pending).await;
        result.map_err(|reason| BatchError::by(index, WriteError::Unannounced(reason)))?;
    }
    Ok(())
}
