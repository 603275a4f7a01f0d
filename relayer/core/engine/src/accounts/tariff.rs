//! Estimates the fees of messages that haven't been simulated yet. The figures are a little above those of wasmd.

use folkmoot_api::limits::MAX_ASKED_A_CALL;
use folkmoot_chain::GasPrice;
use folkmoot_store::Backlog;

use super::funds::VOTE_GAS;

/// The gas of a transaction with an empty contract call.
const TRANSACTION: u64 = 150_000;
const BALLOT: u64 = 30_000;
const ORDER: u64 = 60_000;
/// The further gas for each byte of an order.
const ORDER_BYTE: u64 = 45;
/// The same for a secret ballot, whose proofs the chain checks.
const SECRET_BYTE: u64 = 150;
/// The gas for asking one member group about a proposal.
const PARTNER: u64 = 35_000;
/// The most orders in one transaction. It is small because one order can cost as much as a proposal.
pub(crate) const ORDERS_PER_BATCH: usize = 10;

/// The current price of gas, with the margin on gas limits.
#[derive(Debug, Clone)]
pub(crate) struct Tariff {
    pub price: GasPrice,
    pub gas_percent: u64,
}

impl Tariff {
    pub(crate) fn is_free(&self) -> bool {
        self.vote() == 0
    }

    /// Returns the most that a roll-up costs.
    pub(crate) fn vote(&self) -> u128 {
        self.price.fee(VOTE_GAS)
    }

    /// Returns the fee for a proposal's ballots. Those that arrive together share a transaction.
    pub(crate) fn ballots(&self, count: u64) -> u128 {
        self.fee(TRANSACTION.saturating_add(count.saturating_mul(BALLOT)))
    }

    /// Returns what one more ballot adds to a batch.
    pub(crate) fn further_ballot(&self) -> u128 {
        self.fee(BALLOT)
    }

    pub(crate) fn orders(&self, backlog: &Backlog) -> u128 {
        let transactions = backlog.orders.div_ceil(ORDERS_PER_BATCH as u64);
        let parts = [
            (transactions, TRANSACTION),
            (backlog.orders, ORDER),
            (backlog.length, ORDER_BYTE),
            (backlog.secret_length, SECRET_BYTE - ORDER_BYTE),
        ];
        let fees = parts.map(|(count, gas)| self.fee(count.saturating_mul(gas)));
        fees.into_iter().fold(0, u128::saturating_add)
    }

    /// Returns the fee for putting a proposal to this many member groups.
    pub(crate) fn fan_out(&self, partners: usize) -> u128 {
        let transactions = partners.div_ceil(MAX_ASKED_A_CALL) as u64;
        self.fee(transactions * TRANSACTION + partners as u64 * PARTNER)
    }

    fn fee(&self, gas: u64) -> u128 {
        self.price.fee(gas.saturating_mul(self.gas_percent) / 100)
    }
}
