//! The joint money that an account holder's own treasurer has seen arrive.
//!
//! Every entry in joint books needs the account holder. Paying no more than those entries therefore never touches the
//! holder's own money, whatever balance the joint group's host reports.

use std::collections::{BTreeMap, VecDeque};

use cosmwasm_std::{Uint128, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::items::Transfer;
use super::roster::Established;
use crate::books::PaymentReference;

/// The latest entries are remembered, so that a repeated or discarded one changes nothing.
const REMEMBERED_ENTRIES: usize = 200;
const MAX_WAITING: usize = 100;

/// Money that may leave the joint books once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Approval {
    pub id: String,
    pub cause: Cause,
    /// On the joint group's chain.
    pub payee: String,
    pub amount: Uint128,
    #[serde(default)]
    pub denom: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    Decision(ProposalId),
    Refund,
    Handover,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Funds {
    /// Whether this site's pages show its treasurer as the one who holds the money.
    pub is_holder: bool,
    pub balance: Uint128,
    /// The currency of the treasurer's first entry. Entries and payments in any other don't count.
    #[serde(default)]
    denom: String,
    /// Whether the money came from an earlier account holder, so that the shares in it are unknown.
    #[serde(default)]
    is_inherited: bool,
    /// The shares that the treasurer has entered, by address, for the partners that have had no refund.
    pub paid_in: BTreeMap<String, Uint128>,
    refunded: Vec<String>,
    /// The total by which refunds fell short of former partners' parts. This money can pay for decisions, but it goes to
    /// no other partner.
    withheld: Uint128,
    recent: VecDeque<Entry>,
    /// Checked payments that the balance doesn't cover yet.
    waiting: Vec<Approval>,
}

impl Approval {
    /// Whether it covers this amount. `denom` is `None` for a payment that is already marked as made.
    pub fn covers(&self, amount: Uint256, denom: Option<&str>) -> bool {
        Uint256::from(self.amount) == amount && denom.is_none_or(|denom| denom == self.denom)
    }
}

impl Funds {
    /// Notes who the partners are. The shares that a roster reports are ignored.
    pub fn update(&mut self, known: &Established) {
        let partners = known.partners.iter();
        let voting =
            partners.filter(|partner| partner.is_admitted && partner.votes_since.is_some());
        for group in voting.filter_map(|partner| partner.group.as_ref()) {
            if !self.refunded.contains(group) {
                self.paid_in.entry(group.clone()).or_default();
            }
        }
    }

    /// Takes in a step of this site's own treasurer.
    pub fn note(&mut self, step: EntryStep, entry: Entry) {
        if self.recent.is_empty() && self.balance.is_zero() {
            self.denom.clone_from(&entry.amount.denom);
        }
        if entry.amount.denom != self.denom {
            return;
        }
        let place = self.recent.iter().position(|known| *known == entry);
        match (step, place) {
            (EntryStep::Record | EntryStep::Confirm, None) if self.is_holder => self.add(entry),
            (EntryStep::AcceptHandover, None) => {
                self.is_inherited = true;
                self.add(entry);
            }
            (EntryStep::Discard, Some(place)) => {
                self.recent.remove(place);
                self.change(&entry, entry.reversal);
            }
            _ => {}
        }
    }

    fn add(&mut self, entry: Entry) {
        self.change(&entry, !entry.reversal);
        if self.recent.len() == REMEMBERED_ENTRIES {
            self.recent.pop_front();
        }
        self.recent.push_back(entry);
    }

    fn change(&mut self, entry: &Entry, is_rise: bool) {
        let amount = Uint128::try_from(entry.amount.amount).unwrap_or_default();
        let apply = |total: &mut Uint128| {
            *total = match is_rise {
                true => total.saturating_add(amount),
                false => total.saturating_sub(amount),
            };
        };
        apply(&mut self.balance);
        if let Some(payer) = share_payer(&entry.reference)
            && !self.refunded.iter().any(|group| group == payer)
        {
            apply(self.paid_in.entry(payer.to_owned()).or_default());
        }
    }

    /// Queues a payment that a checked decision has approved. [`Self::release`] returns it once the balance covers it.
    pub fn request(&mut self, payment: Approval) {
        let may_wait = self.is_holder && self.waiting.len() < MAX_WAITING;
        if may_wait || payment.amount <= self.balance {
            self.waiting.push(payment);
        }
    }

    /// Takes the waiting payments that the balance covers out of it, and returns them.
    pub fn release(&mut self) -> Vec<Approval> {
        let mut released = Vec::new();
        for payment in std::mem::take(&mut self.waiting) {
            match self.balance.checked_sub(payment.amount) {
                Ok(rest) if payment.denom == self.denom => {
                    self.balance = rest;
                    self.withheld = self.withheld.saturating_sub(payment.amount);
                    released.push(payment);
                }
                _ => self.waiting.push(payment),
            }
        }
        released
    }

    /// Approves a former partner's only refund, if it is within that partner's part of the balance.
    pub fn refund(&mut self, known: &Established, refund: &Transfer) -> Option<Approval> {
        if !known.has_departed(&refund.to) {
            return None;
        }
        let part = self.part_of(known, &refund.to)?;
        let rounding = self.rounding();
        if refund.amount > part.saturating_add(rounding) {
            return None;
        }
        let approval = self.take("refund", Cause::Refund, refund)?;
        if !self.is_inherited {
            let short = part.saturating_sub(refund.amount.saturating_add(rounding));
            self.withheld = self.withheld.saturating_add(short);
        }
        self.paid_in.remove(&refund.to);
        self.refunded.push(refund.to.clone());
        Some(approval)
    }

    /// Returns the most that a departing partner can get back, or `None` if it gets nothing.
    fn part_of(&self, known: &Established, group: &str) -> Option<Uint128> {
        let own = *self.paid_in.get(group)?;
        let shares = self.paid_in.values();
        let all = shares.fold(Uint128::zero(), |sum, share| sum.saturating_add(*share));
        let unspent = self.balance.saturating_sub(self.withheld);
        match (self.is_inherited, all.is_zero()) {
            // The holder's own refund stays in its bank account.
            (true, _) => (group == known.own).then_some(unspent),
            // Without shares, the money stays with the joint group until its last partners leave.
            (false, true) if known.remaining().next().is_some() => None,
            (false, true) => Some(unspent / Uint128::from(self.paid_in.len() as u64)),
            (false, false) => unspent.checked_multiply_ratio(own, all).ok(),
        }
    }

    /// The contract rounds the largest remainders up, which each earlier refund may have shifted.
    fn rounding(&self) -> Uint128 {
        Uint128::from(self.refunded.len() as u64 + 1)
    }

    /// Approves handing the balance to the remaining partner with the largest share, once this site's group has left by
    /// its own decision or a checked one. That group's own part stays.
    pub fn hand_over(&mut self, known: &Established, handover: &Transfer) -> Option<Approval> {
        let share = |group: &str| self.paid_in.get(group).copied().unwrap_or_default();
        let largest = known.remaining().map(share).max()?;
        let is_successor =
            known.remaining().any(|group| group == handover.to) && share(&handover.to) == largest;
        let own_part = self
            .part_of(known, &known.own)
            .filter(|_| !self.is_inherited);
        let kept = self.withheld.saturating_add(own_part.unwrap_or_default());
        let is_within = handover.amount <= self.balance.saturating_sub(kept);
        if !known.has_own_left || !is_successor || !is_within {
            return None;
        }
        self.take("handover", Cause::Handover, handover)
    }

    fn take(&mut self, name: &str, cause: Cause, transfer: &Transfer) -> Option<Approval> {
        self.balance = self.balance.checked_sub(transfer.amount).ok()?;
        Some(Approval {
            id: format!("{name}-{}", crate::secret::id_of(&transfer.to)),
            cause,
            payee: transfer.to.clone(),
            amount: transfer.amount,
            denom: self.denom.clone(),
        })
    }
}

/// Returns `None` unless the reference can be a share's. A share always has a proposal, and is never a repeat.
fn share_payer(reference: &str) -> Option<&str> {
    let reference = PaymentReference::parse(reference)?;
    let payer = reference.payer;
    let is_address = payer.starts_with(char::is_lowercase) && !payer.contains(' ');
    (is_address && reference.proposal.is_some() && !reference.is_repeat).then_some(payer)
}
