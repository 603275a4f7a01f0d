//! Tracks whether the accounts that pay fees can afford them.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_chain::{BlockView, FeeGrant, GasPrice};

use super::funds::{Payer, VOTE_GAS};

/// For how many seconds an account counts as unable to pay after the chain has rejected its fee.
const REFUSAL_LASTS: u64 = 600;

/// The accounts that sign or pay, with their last known balances and grants. Clones share their state.
#[derive(Debug, Clone, Default)]
pub struct FeePayers(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    payers: BTreeMap<String, Account>,
    /// The number of polls so far.
    polls: u64,
}

/// An account with a granter is polled for its grant, and any other for its balance.
#[derive(Debug, Default)]
struct Account {
    granter: Option<String>,
    is_known: bool,
    balance: u128,
    grant: Option<FeeGrant>,
    /// The poll in which the account was last queried, or 0 to query it first.
    polled_in: u64,
    /// When and why the chain rejected the account's last fee, if it did.
    refused: Option<(u64, String)>,
}

impl FeePayers {
    fn state(&self) -> MutexGuard<'_, State> {
        // Each update leaves the state consistent, so a poisoned lock is safe to use.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Tracks exactly these accounts from now on, and their granter.
    pub(super) fn track<'a>(
        &self,
        addresses: impl Iterator<Item = &'a str>,
        granter: Option<&'a str>,
    ) {
        let mut state = self.state();
        let mut before = std::mem::take(&mut state.payers);
        for address in addresses.chain(granter) {
            let granter = granter.filter(|granter| *granter != address);
            let known = before.remove(address);
            let known = known.filter(|known| known.granter.as_deref() == granter);
            let account = known.unwrap_or_else(|| Account {
                granter: granter.map(str::to_owned),
                ..Account::default()
            });
            state.payers.entry(address.to_owned()).or_insert(account);
        }
    }

    /// Picks the accounts to query now: up to `most` that may have changed, or else the stalest one.
    pub(crate) fn next_to_query(&self, most: usize) -> Vec<String> {
        let mut state = self.state();
        state.polls += 1;
        let poll = state.polls;
        let mut payers: Vec<_> = state.payers.iter_mut().collect();
        payers.sort_by_key(|(_, payer)| payer.polled_in);
        let mut is_first = true;
        let is_due = |(_, payer): &(&String, &mut Account)| {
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

    /// Whether every account has been queried.
    pub(crate) fn are_known(&self) -> bool {
        self.state().payers.values().all(|payer| payer.is_known)
    }

    /// Records a balance. After coins have arrived, the accounts that it pays for are assumed to be able to pay again.
    pub(crate) fn set_balance(&self, address: &str, amount: u128) {
        let mut state = self.state();
        let Some(payer) = state.payers.get_mut(address) else {
            return;
        };
        let has_risen = payer.is_known && payer.balance < amount;
        payer.balance = amount;
        payer.is_known = true;
        for (other, account) in &mut state.payers {
            if has_risen && account.granter.as_ref().unwrap_or(other) == address {
                account.refused = None;
            }
        }
    }

    /// Records an account's grant. After a change, the account is assumed to be able to pay again.
    pub(crate) fn set_grant(&self, address: &str, grant: Option<FeeGrant>) {
        if let Some(payer) = self.state().payers.get_mut(address) {
            if payer.is_known && payer.grant != grant {
                payer.refused = None;
            }
            payer.grant = grant;
            payer.is_known = true;
        }
    }

    /// Returns the known balances, by address.
    pub(crate) fn balances(&self) -> Vec<(String, u128)> {
        let state = self.state();
        let known = state
            .payers
            .iter()
            .filter(|(_, payer)| payer.is_known && payer.granter.is_none());
        known
            .map(|(address, payer)| (address.clone(), payer.balance))
            .collect()
    }

    /// Returns the last known state of an account, once it has been queried.
    pub(crate) fn payer(&self, address: &str) -> Option<Payer> {
        let state = self.state();
        let known = |address: &str| state.payers.get(address).filter(|payer| payer.is_known);
        let account = known(address)?;
        let paying = known(account.granter.as_deref().unwrap_or(address))?;
        Some(Payer {
            account: address.to_owned(),
            granter: account.granter.clone(),
            grant: account.grant,
            balance: paying.balance,
        })
    }

    /// Marks the accounts that these blocks mention as stale.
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

    /// Records that the chain accepted an account's fee, or when and why it rejected it.
    pub(crate) fn record_fee_result(&self, address: &str, refused: Option<(u64, String)>) {
        if let Some(payer) = self.state().payers.get_mut(address) {
            payer.refused = refused;
        }
    }

    /// Says why an account can't pay for a vote at this price and Unix time, if that is known.
    pub(crate) fn trouble(&self, address: &str, price: &GasPrice, now: u64) -> Option<String> {
        let needed = price.fee(VOTE_GAS);
        if needed > 0
            && let Some(payer) = self.payer(address)
            && let Err(shortfall) = payer.check(now, needed, "a vote", price.denom())
        {
            return Some(shortfall.detail);
        }
        let (at, reason) = self.state().payers.get(address)?.refused.clone()?;
        (now.abs_diff(at) < REFUSAL_LASTS).then_some(reason)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_with_recent_activity_is_queried_first() {
        use folkmoot_chain::{Event, TxHash, TxResult};
        let payers = FeePayers::default();
        payers.track(["a", "b", "c", "d"].into_iter(), None);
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
        payers.track(["a"].into_iter(), None);
        let price = "0.01ustake".parse().unwrap();
        let trouble = |now| payers.trouble("a", &price, now);
        assert!(trouble(0).is_none() && !payers.are_known());
        payers.set_balance("a", 4_999);
        assert!(payers.are_known());
        let words = "account a has 4999ustake, and a vote may take 5000ustake";
        assert!(trouble(0).unwrap().contains(words), "{:?}", trouble(0));
        payers.set_balance("a", 5_000);
        assert_eq!(trouble(0), None);
        let refusal = || Some((0, "insufficient funds".to_owned()));
        payers.record_fee_result("a", refusal());
        assert!(trouble(0).is_some() && trouble(REFUSAL_LASTS).is_none());
        payers.record_fee_result("a", None);
        assert_eq!(trouble(0), None);
        payers.record_fee_result("a", refusal());
        payers.set_balance("a", 90_000);
        assert_eq!(trouble(0), None);
    }

    #[test]
    fn one_accounts_grant_says_nothing_about_another() {
        let payers = FeePayers::default();
        payers.track(["a", "b", "g"].into_iter(), Some("g"));
        payers.set_balance("g", 90_000);
        payers.set_grant("a", None);
        payers.set_grant("b", Some(FeeGrant::default()));
        payers.record_fee_result("a", Some((0, "no allowance".to_owned())));
        let price = "0.01ustake".parse().unwrap();
        let troubles = ["a", "b", "g"].map(|address| payers.trouble(address, &price, 0));
        let missing = "account a has no fee grant from g".to_owned();
        assert_eq!(troubles, [Some(missing), None, None]);
    }
}
