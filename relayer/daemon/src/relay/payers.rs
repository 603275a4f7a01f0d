//! Tracks whether the accounts that pay fees can afford them.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_chain::{BlockView, GasPrice};

/// The gas that an account must be able to pay for: one roll-up, with a margin.
const A_VOTE: u64 = 500_000;

/// The accounts that pay fees, with their last known balances. Clones share their state.
#[derive(Debug, Clone, Default)]
pub struct Payers(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    purses: BTreeMap<String, Purse>,
    /// The number of polls so far.
    looks: u64,
}

#[derive(Debug, Default)]
struct Purse {
    balance: Option<u128>,
    /// The poll in which the balance was last queried, or 0 to query it first.
    looked_at: u64,
    /// Why the chain rejected the account's last fee payment, if it did.
    refused: Option<String>,
}

impl Payers {
    fn state(&self) -> MutexGuard<'_, State> {
        // Each update leaves the state consistent, so a poisoned lock is safe to use.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn add(&self, address: &str) {
        self.state().purses.entry(address.to_owned()).or_default();
    }

    /// Picks the balances to query now: up to `most` that may have changed, or else the stalest one.
    pub(super) fn to_look_at(&self, most: usize) -> Vec<String> {
        let mut state = self.state();
        state.looks += 1;
        let look = state.looks;
        let mut purses: Vec<_> = state.purses.iter_mut().collect();
        purses.sort_by_key(|(_, purse)| purse.looked_at);
        let mut is_first = true;
        let is_due = |(_, purse): &(&String, &mut Purse)| {
            std::mem::take(&mut is_first) || purse.looked_at == 0
        };
        let chosen = purses.into_iter().take_while(is_due).take(most);
        chosen
            .map(|(address, purse)| {
                purse.looked_at = look;
                address.clone()
            })
            .collect()
    }

    /// Whether every account's balance is known.
    pub(super) fn are_known(&self) -> bool {
        let state = self.state();
        state.purses.values().all(|purse| purse.balance.is_some())
    }

    /// Records an account's balance. An account that received coins is assumed to be able to pay again.
    pub(super) fn has(&self, address: &str, amount: u128) {
        if let Some(purse) = self.state().purses.get_mut(address) {
            if purse.balance.is_some_and(|before| before < amount) {
                purse.refused = None;
            }
            purse.balance = Some(amount);
        }
    }

    /// Marks the balances of accounts that these blocks mention as stale.
    pub(super) fn read(&self, blocks: &[BlockView]) {
        let mut state = self.state();
        let txs = blocks.iter().flat_map(|block| &block.txs);
        let attributes = txs
            .flat_map(|tx| &tx.events)
            .flat_map(|event| &event.attributes);
        for (_, value) in attributes {
            if let Some(purse) = state.purses.get_mut(value) {
                purse.looked_at = 0;
            }
        }
    }

    /// Records that the chain accepted an account's fee, or why it rejected it.
    pub(crate) fn paid(&self, address: &str, refused: Option<String>) {
        if let Some(purse) = self.state().purses.get_mut(address) {
            purse.refused = refused;
        }
    }

    /// Describes each account that can't pay for a vote at this price.
    pub(crate) fn short(&self, price: &GasPrice) -> Vec<String> {
        let (needed, denom) = (price.fee(A_VOTE), price.denom());
        let state = self.state();
        let short = state.purses.iter().filter_map(|(address, purse)| {
            let balance = purse.balance?;
            if balance < needed {
                return Some(format!(
                    "account {address} has {balance}{denom}, and a vote may take {needed}{denom}: send it some"
                ));
            }
            let reason = purse.refused.as_ref()?;
            Some(format!("account {address} could not pay: {reason}"))
        });
        short.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_that_something_happened_to_comes_first() {
        use folkmoot_chain::{Event, TxHash, TxResult};
        let payers = Payers::default();
        for address in ["a", "b", "c", "d"] {
            payers.add(address);
        }
        assert_eq!(payers.to_look_at(2), ["a", "b"]);
        assert_eq!(payers.to_look_at(2), ["c", "d"]);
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
        payers.read(&[block]);
        assert_eq!(payers.to_look_at(2), ["d"]);
        assert_eq!(payers.to_look_at(2), ["a"]);
    }

    #[test]
    fn who_can_not_pay_for_a_vote_is_named_with_both_figures() {
        let payers = Payers::default();
        payers.add("a");
        let price = "0.01ustake".parse().unwrap();
        assert!(payers.short(&price).is_empty() && !payers.are_known());
        payers.has("a", 4_999);
        assert!(payers.are_known());
        let short = payers.short(&price);
        let words = "account a has 4999ustake, and a vote may take 5000ustake";
        assert!(short[0].contains(words), "{short:?}");
        payers.has("a", 5_000);
        assert!(payers.short(&price).is_empty());
        payers.paid("a", Some("no allowance".to_owned()));
        assert!(payers.short(&price)[0].contains("no allowance"));
        payers.paid("a", None);
        assert!(payers.short(&price).is_empty());
        payers.paid("a", Some("insufficient funds".to_owned()));
        payers.has("a", 90_000);
        assert!(payers.short(&price).is_empty());
    }
}
