//! Tracks whether the accounts that pay fees can afford them.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_chain::{BlockView, GasPrice};

/// The gas that an account must be able to pay for: one roll-up, with a margin.
const VOTE_GAS: u64 = 500_000;

/// The accounts that pay fees, with their last known balances. Clones share their state.
#[derive(Debug, Clone, Default)]
pub struct FeePayers(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    payers: BTreeMap<String, Payer>,
    /// The number of polls so far.
    polls: u64,
}

#[derive(Debug, Default)]
struct Payer {
    balance: Option<u128>,
    /// The poll in which the balance was last queried, or 0 to query it first.
    polled_in: u64,
    /// Why the chain rejected the account's last fee payment, if it did.
    refused: Option<String>,
}

impl FeePayers {
    fn state(&self) -> MutexGuard<'_, State> {
        // Each update leaves the state consistent, so a poisoned lock is safe to use.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn add(&self, address: &str) {
        self.state().payers.entry(address.to_owned()).or_default();
    }

    /// Picks the balances to query now: up to `most` that may have changed, or else the stalest one.
    pub(crate) fn next_to_query(&self, most: usize) -> Vec<String> {
        let mut state = self.state();
        state.polls += 1;
        let poll = state.polls;
        let mut payers: Vec<_> = state.payers.iter_mut().collect();
        payers.sort_by_key(|(_, payer)| payer.polled_in);
        let mut is_first = true;
        let is_due = |(_, payer): &(&String, &mut Payer)| {
            std::mem::take(&mut is_first) || payer.polled_in == 0
        };
        let chosen = payers.into_iter().take_while(is_due).take(most);
        chosen
            .map(|(address, payer)| {
                payer.polled_in = poll;
                address.clone()
            })
            .collect()
    }

    /// Whether every account's balance is known.
    pub(crate) fn are_known(&self) -> bool {
        let state = self.state();
        state.payers.values().all(|payer| payer.balance.is_some())
    }

    /// Records an account's balance. An account that received coins is assumed to be able to pay again.
    pub(crate) fn set_balance(&self, address: &str, amount: u128) {
        if let Some(payer) = self.state().payers.get_mut(address) {
            if payer.balance.is_some_and(|before| before < amount) {
                payer.refused = None;
            }
            payer.balance = Some(amount);
        }
    }

    /// Marks the balances of accounts that these blocks mention as stale.
    pub(crate) fn mark_stale(&self, blocks: &[BlockView]) {
        let mut state = self.state();
        let txs = blocks.iter().flat_map(|block| &block.txs);
        let attributes = txs
            .flat_map(|tx| &tx.events)
            .flat_map(|event| &event.attributes);
        for (_, value) in attributes {
            if let Some(payer) = state.payers.get_mut(value) {
                payer.polled_in = 0;
            }
        }
    }

    /// Records that the chain accepted an account's fee, or why it rejected it.
    pub(crate) fn record_fee_result(&self, address: &str, refused: Option<String>) {
        if let Some(payer) = self.state().payers.get_mut(address) {
            payer.refused = refused;
        }
    }

    /// Describes each account that can't pay for a vote at this price.
    pub(crate) fn underfunded(&self, price: &GasPrice) -> Vec<String> {
        let (needed, denom) = (price.fee(VOTE_GAS), price.denom());
        let state = self.state();
        let underfunded = state.payers.iter().filter_map(|(address, payer)| {
            let balance = payer.balance?;
            if balance < needed {
                return Some(format!(
                    "account {address} has {balance}{denom}, and a vote may take {needed}{denom}: send it some"
                ));
            }
            let reason = payer.refused.as_ref()?;
            Some(format!("account {address} could not pay: {reason}"))
        });
        underfunded.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_with_recent_activity_is_queried_first() {
        use folkmoot_chain::{Event, TxHash, TxResult};
        let payers = FeePayers::default();
        for address in ["a", "b", "c", "d"] {
            payers.add(address);
        }
        assert_eq!(payers.next_to_query(2), ["a", "b"]);
        assert_eq!(payers.next_to_query(2), ["c", "d"]);
        let event = Event {
            kind: "coin_spent".to_owned(),
            attributes: vec![("spender".to_owned(), "d".to_owned())],
        };
        let tx = TxResult {
            hash: TxHash::of(b"tx"),
            height: 1,
            code: 5,
            codespace: String::new(),
            log: String::new(),
            gas_wanted: 0,
            gas_used: 0,
            events: vec![event],
            data: vec![],
        };
        let block = BlockView {
            height: 1,
            time: 0,
            hash: String::new(),
            parent: String::new(),
            txs: vec![tx],
            events: vec![],
        };
        payers.mark_stale(&[block]);
        assert_eq!(payers.next_to_query(2), ["d"]);
        assert_eq!(payers.next_to_query(2), ["a"]);
    }

    #[test]
    fn an_underfunded_account_is_reported_with_its_balance_and_the_cost() {
        let payers = FeePayers::default();
        payers.add("a");
        let price = "0.01ustake".parse().unwrap();
        assert!(payers.underfunded(&price).is_empty() && !payers.are_known());
        payers.set_balance("a", 4_999);
        assert!(payers.are_known());
        let underfunded = payers.underfunded(&price);
        let words = "account a has 4999ustake, and a vote may take 5000ustake";
        assert!(underfunded[0].contains(words), "{underfunded:?}");
        payers.set_balance("a", 5_000);
        assert!(payers.underfunded(&price).is_empty());
        payers.record_fee_result("a", Some("no allowance".to_owned()));
        assert!(payers.underfunded(&price)[0].contains("no allowance"));
        payers.record_fee_result("a", None);
        assert!(payers.underfunded(&price).is_empty());
        payers.record_fee_result("a", Some("insufficient funds".to_owned()));
        payers.set_balance("a", 90_000);
        assert!(payers.underfunded(&price).is_empty());
    }
}
