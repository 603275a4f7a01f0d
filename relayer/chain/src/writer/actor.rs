//! The task that owns an account's sequence.

use std::ops::Range;
use std::sync::Arc;

use tokio::sync::mpsc;
use tracing::info;

use super::super::{
    Account, BlockFeed, ChainError, Draft, GasPrice, Node, Refusal, Signed, Signer, Status,
    TxResult, coin,
};
use super::bundle::{Bundles, Setback, culprit, events_of, parts, places};
use super::delivery::{Delivered, Delivery};
use super::error::is_unpaid;
use super::progress::Progress;
use super::{Gas, Included, Job, Ticket, TooDear, Work, WriteError, WriterConfig};
use crate::clock::Clock;

/// The gas to simulate with: as wallets do, no limit.
const NO_GAS: u64 = 0;
/// Jobs in one transaction at most.
const MAX_JOINED: usize = 50;

pub(super) struct Actor<N> {
    node: N,
    signer: Arc<dyn Signer>,
    clock: Arc<dyn Clock>,
    config: WriterConfig,
    address: String,
    /// What the next signature covers; `None` when it has to be asked for.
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

    pub(super) async fn run(mut self, mut queue: mpsc::Receiver<Work>) {
        let most = match self.config.joined_gas {
            0 => 1,
            _ => MAX_JOINED,
        };
        let mut works = Vec::new();
        while queue.recv_many(&mut works, most).await > 0 {
            let mut bundles = Bundles::of(std::mem::take(&mut works));
            while let Some(bundle) = bundles.next() {
                let jobs: Vec<&Job> = bundle.iter().map(|work| &work.job).collect();
                match self.write(&jobs).await {
                    Ok(parts) => {
                        for (work, part) in bundle.into_iter().zip(parts) {
                            work.end(Ok(part));
                        }
                    }
                    Err(setback) => {
                        // whatever went wrong, what is known of the account may be wrong too
                        self.account = None;
                        bundles.come_apart(bundle, setback);
                    }
                }
            }
        }
    }

    /// Writes jobs in one transaction, and gives each its part of what came of it.
    async fn write(&mut self, jobs: &[&Job]) -> Result<Vec<Included>, Setback> {
        let places = places(jobs);
        for attempt in 1..=self.config.attempts {
            let price = self.price()?;
            // from before it is signed: no block that can hold it is missed
            let blocks = self.config.blocks.as_ref().map(BlockFeed::follow);
            let account = self.account().await?;
            let status = self.node.status().await?;
            let gas = match self.gas(jobs, &places, account, &status).await {
                Err(setback) if setback.expected_sequence().is_some() => {
                    self.resync(account, setback.expected_sequence());
                    continue;
                }
                gas => gas?,
            };
            let fee = price.fee(gas);
            let draft = self.draft(jobs, account, &status, gas, fee);
            let signed = draft.sign(self.signer.as_ref()).await?;
            let ticket = Ticket {
                hash: signed.hash,
                from_height: status.height,
                timeout_height: draft.timeout_height,
                place: 0,
                fee,
                payer: self.payer().to_owned(),
            };
            announce(jobs, &places, &ticket).await?;
            let delivery = self.delivery(&signed, ticket.clone(), account.sequence);
            match delivery.run(blocks).await? {
                Delivered::Included(found) => {
                    for announce in jobs.iter().filter_map(|job| job.announce.as_ref()) {
                        announce.included(found.hash).await;
                    }
                    return self.included(account, &found, &places);
                }
                Delivered::WrongSequence(expected) => self.resync(account, Some(expected)),
                Delivered::TooCheap(refusal) => match &self.config.prices {
                    Some(prices)
                        if prices.refused(&refusal, &price, gas)
                            && attempt < self.config.attempts => {}
                    _ => {
                        let hash = ticket.hash;
                        return Err(WriteError::Refused { hash, refusal }.into());
                    }
                },
                Delivered::Lost => {
                    return Err(WriteError::TimedOut {
                        hash: ticket.hash,
                        timeout_height: ticket.timeout_height,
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
        let account =
            found.ok_or_else(|| self.unfunded("the chain has no such account".to_owned()))?;
        self.account = Some(account);
        Ok(account)
    }

    fn price(&self) -> Result<GasPrice, TooDear> {
        match &self.config.prices {
            Some(prices) => prices.current(),
            None => Ok(self.config.gas_price.clone()),
        }
    }

    /// The account that pays the fees.
    fn payer(&self) -> &str {
        self.config.fee_granter.as_deref().unwrap_or(&self.address)
    }

    fn unfunded(&self, reason: String) -> WriteError {
        WriteError::Unfunded {
            address: self.payer().to_owned(),
            denom: self.config.gas_price.denom().to_owned(),
            reason,
        }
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

    /// The gas that jobs get together. Those whose gas is not simulated are alone.
    async fn gas(
        &self,
        jobs: &[&Job],
        places: &[Range<usize>],
        account: Account,
        status: &Status,
    ) -> Result<u64, Setback> {
        let gas = match jobs {
            [
                Job {
                    gas: Gas::Fixed(gas),
                    ..
                },
            ] => *gas,
            _ => self.simulated(jobs, places, account, status).await?,
        };
        let max = match jobs.len() {
            1 => self.config.max_gas,
            _ => self.config.max_gas.min(self.config.joined_gas),
        };
        match gas > max {
            true => Err(WriteError::TooMuchGas { gas, max }.into()),
            false => Ok(gas),
        }
    }

    async fn simulated(
        &self,
        jobs: &[&Job],
        places: &[Range<usize>],
        account: Account,
        status: &Status,
    ) -> Result<u64, Setback> {
        let draft = self.draft(jobs, account, status, NO_GAS, 0);
        let tx = draft.unsigned(self.signer.public_key());
        let simulation = match self.node.simulate(tx).await {
            Ok(simulation) => simulation,
            Err(ChainError::Refused { refusal, .. }) if is_unpaid(&refusal) => {
                return Err(self.unfunded(refusal.to_string()).into());
            }
            Err(ChainError::Refused { refusal, .. }) => {
                let job = culprit(&refusal, places);
                return Err(Setback::by(job, WriteError::Simulated(refusal)));
            }
            Err(error) => return Err(error.into()),
        };
        for (index, (job, place)) in jobs.iter().zip(places).enumerate() {
            let Some(look) = &job.foresight else {
                continue;
            };
            let reason = match jobs.len() {
                1 => look(&simulation.events),
                _ => look(&events_of(&simulation.events, place)),
            };
            if let Some(reason) = reason {
                return Err(Setback::by(index, WriteError::Foreseen(reason)));
            }
        }
        Ok(self.with_reserve(simulation.gas))
    }

    fn with_reserve(&self, simulated: u64) -> u64 {
        let gas = simulated.saturating_mul(self.config.gas_percent);
        gas.div_ceil(100)
    }

    fn delivery<'a>(
        &'a self,
        signed: &'a Signed,
        ticket: Ticket,
        sequence: u64,
    ) -> Delivery<'a, N> {
        Delivery {
            node: &self.node,
            clock: self.clock.as_ref(),
            config: &self.config,
            address: &self.address,
            progress: &self.progress,
            signed,
            ticket,
            sequence,
        }
    }

    fn included(
        &mut self,
        account: Account,
        found: &TxResult,
        places: &[Range<usize>],
    ) -> Result<Vec<Included>, Setback> {
        if found.code != 0 {
            // `run` forgets the account: a transaction that failed early has not used its sequence up
            let refusal = Refusal {
                code: found.code,
                codespace: found.codespace.clone(),
                log: found.log.clone(),
            };
            let job = culprit(&refusal, places);
            let error = WriteError::Failed {
                hash: found.hash,
                height: found.height,
                refusal,
            };
            return Err(Setback::by(job, error));
        }
        self.account = Some(Account {
            sequence: account.sequence.saturating_add(1),
            ..account
        });
        Ok(parts(found, self.payer(), places))
    }
}

/// Tells all whose messages are in a transaction that it is about to leave, each with its share of the fee.
async fn announce(jobs: &[&Job], places: &[Range<usize>], whole: &Ticket) -> Result<(), Setback> {
    let count = u128::try_from(jobs.len()).unwrap_or(u128::MAX).max(1);
    for (index, (job, place)) in jobs.iter().zip(places).enumerate() {
        let Some(announce) = &job.announce else {
            continue;
        };
        let rest = match index {
            0 => whole.fee % count,
            _ => 0,
        };
        let ticket = Ticket {
            place: u64::try_from(place.start).unwrap_or(u64::MAX),
            fee: (whole.fee / count).saturating_add(rest),
            ..whole.clone()
        };
        let told = announce.signed(&ticket).await;
        told.map_err(|reason| Setback::by(index, WriteError::Unannounced(reason)))?;
    }
    Ok(())
}
