//! Finds the coins that a group owes to others, and the messages that pay them. The books have their own job.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_api::charter::Proposers;
use folkmoot_api::limits::MAX_BATCHED_QUERIES;
use folkmoot_api::msg::{
    ClaimView, Claimant, ExecuteMsg, Initiator, Origin, ProposalView, QueryMsg, TreasurySum,
};
use folkmoot_chain::ChainError;
use folkmoot_rules::{ProposalId, SeatId};

use super::{Contract, Listed};

/// The coins that a group holds for others, as far as anybody may send them.
///
/// If the node refuses a query, for example for its gas, nothing is due. That must not stop the group's other jobs.
pub(crate) struct Debts<'a> {
    contract: Contract<'a>,
    sums: Vec<TreasurySum>,
}

impl<'a> Debts<'a> {
    pub(crate) async fn read(contract: Contract<'a>) -> Result<Self, ChainError> {
        let mut sums = match contract.treasury_view().await {
            Err(error) if error.refusal().is_some() => Vec::new(),
            read => read?.sums,
        };
        sums.retain(|sum| !is_booked(&sum.balance));
        Ok(Self { contract, sums })
    }

    /// Returns when the next payment is due, in Unix seconds. 0 means at once.
    pub(crate) async fn due_at(&self) -> Result<Option<u64>, ChainError> {
        match self.earliest_payment().await {
            Err(error) if error.refusal().is_some() => Ok(None),
            read => read,
        }
    }

    async fn earliest_payment(&self) -> Result<Option<u64>, ChainError> {
        let mut times: Vec<u64> = self.claims().await?.iter().map(|(at, _)| *at).collect();
        times.extend(self.first_cycle_end().await?);
        if !self.deposits().await?.is_empty() {
            times.push(0);
        }
        Ok(times.into_iter().min())
    }

    /// Lists the messages that pay claims, each with the time from which to send it.
    pub(crate) async fn claims(&self) -> Result<Vec<(u64, ExecuteMsg)>, ChainError> {
        if self.sums.iter().all(|sum| sum.claims.amount.is_zero()) {
            return Ok(Vec::new());
        }
        let mut claims = self.contract.claims().await?;
        claims.retain(|claim| !is_booked(&claim.amount));
        let payable_from = self.payable_seats(&claims).await?;
        let steps = claims.into_iter().filter_map(|claim| {
            let at = match &claim.claimant {
                Claimant::Seat(seat) => *payable_from.get(seat)?,
                Claimant::Address(_) => 0,
            };
            let message = ExecuteMsg::PayClaim {
                claimant: claim.claimant,
                denom: claim.amount.denom,
            };
            Some((at, message))
        });
        Ok(steps.collect())
    }

    /// Returns when each claimant can be paid. It omits the seats that are frozen or have no payout address.
    async fn payable_seats(
        &self,
        claims: &[ClaimView],
    ) -> Result<BTreeMap<SeatId, u64>, ChainError> {
        let frozen = self.frozen_seats().await?;
        let seats = claims.iter().filter_map(|claim| match claim.claimant {
            Claimant::Seat(seat) => (!frozen.contains(&seat)).then_some(seat),
            Claimant::Address(_) => None,
        });
        let seats: Vec<SeatId> = seats.collect();
        let mut payable_from = BTreeMap::new();
        for chunk in seats.chunks(MAX_BATCHED_QUERIES) {
            let queries = chunk.iter().map(|&seat| QueryMsg::PayOut { seat });
            let client = self.contract.prefetch(queries.collect()).await?;
            let contract = Contract::new(&client, self.contract.address());
            for &seat in chunk {
                let pay_out = contract.pay_out(seat).await?;
                let at = match (pay_out.address, pay_out.from) {
                    (None, from) => from,
                    // She may have lost the old address. A former member can't cancel a thief's change, so it isn't
                    // waited for.
                    (Some(_), Some(from)) if contract.seat(seat).await?.left_at.is_none() => {
                        Some(from)
                    }
                    (Some(_), _) => Some(0),
                };
                payable_from.extend(at.map(|at| (seat, at)));
            }
        }
        Ok(payable_from)
    }

    async fn frozen_seats(&self) -> Result<BTreeSet<SeatId>, ChainError> {
        let all = match self.contract.all_keys().await {
            Err(error) if error.is_unknown_query() => Vec::new(),
            read => read?,
        };
        let frozen = all.into_iter().filter_map(|keys| {
            (keys.recovery?.initiator != Initiator::AllOthers).then_some(keys.seat)
        });
        Ok(frozen.collect())
    }

    async fn first_cycle_end(&self) -> Result<Option<u64>, ChainError> {
        let mut ends = Vec::new();
        for sum in self.sums.iter().filter(|sum| !sum.pools.amount.is_zero()) {
            let mut cycles = self.contract.cycles(&sum.pools.denom).await?;
            cycles.retain(|cycle| !cycle.unsettled.amount.is_zero());
            ends.extend(cycles.iter().map(|cycle| cycle.ends_at));
        }
        Ok(ends.into_iter().min())
    }

    /// Lists the messages that turn the shares of ended funding cycles into claims.
    pub(crate) async fn settlements(&self, now: u64) -> Result<Vec<ExecuteMsg>, ChainError> {
        let mut messages = Vec::new();
        if self.first_cycle_end().await?.is_none_or(|end| now < end) {
            return Ok(messages);
        }
        for chunk in self.contract.seats().await?.chunks(MAX_BATCHED_QUERIES) {
            let seats = chunk.iter().map(|seat| seat.seat);
            let queries = seats.clone().map(|seat| QueryMsg::Stakes { seat });
            let client = self.contract.prefetch(queries.collect()).await?;
            let contract = Contract::new(&client, self.contract.address());
            for seat in seats {
                for stake in contract.stakes(seat).await? {
                    let denom = stake.denom;
                    let has_ended = stake.committed.is_some_and(|share| share.ends_at <= now);
                    if has_ended && self.sums.iter().any(|sum| sum.pools.denom == denom) {
                        messages.push(ExecuteMsg::Settle { seat, denom });
                    }
                }
            }
        }
        Ok(messages)
    }

    /// If the group holds more deposits than its unfinished proposals explain, lists the finished proposals that came
    /// with one, newest first. No query tells which of those have been returned.
    pub(crate) async fn deposits(&self) -> Result<Vec<ProposalId>, ChainError> {
        if self.sums.iter().all(|sum| sum.deposits.amount.is_zero()) {
            return Ok(Vec::new());
        }
        let mut finished = Vec::new();
        let mut held: BTreeMap<String, Uint256> = BTreeMap::new();
        for listed in self.contract.proposals(ProposalId(0)).await? {
            let Listed::Known(view) = listed else {
                continue;
            };
            if !matches!(view.origin, Origin::Outside { .. }) {
                continue;
            }
            if view.status.is_final() {
                finished.push(view.proposal);
            } else if let Some(deposit) = self.deposit_of(&view).await? {
                let total = held.entry(deposit.denom).or_default();
                *total = total.saturating_add(deposit.amount);
            }
        }
        let is_explained = |sum: &TreasurySum| {
            let held = held.get(sum.deposits.denom.as_str());
            sum.deposits.amount <= held.copied().unwrap_or_default()
        };
        if self.sums.iter().all(is_explained) {
            finished.clear();
        }
        finished.reverse();
        Ok(finished)
    }

    /// Returns the deposit that the rules required when the proposal opened.
    async fn deposit_of(&self, proposal: &ProposalView) -> Result<Option<Coin>, ChainError> {
        let mut rules = self.contract.charter().await?;
        while rules.version > 1 && proposal.opened_height <= rules.since_height {
            rules = self
                .contract
                .charter_version(Some(rules.version - 1))
                .await?;
        }
        let mut procedures = rules.charter.procedures.into_iter();
        let procedure = procedures.find(|procedure| procedure.name == proposal.procedure);
        Ok(procedure.and_then(|procedure| match procedure.proposers {
            Proposers::Anybody { deposit } => Some(deposit),
            _ => None,
        }))
    }
}
