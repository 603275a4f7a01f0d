//! The joint money that an account holder's own treasurer has seen arrive.
//!
//! Every entry in joint books needs the account holder. Paying no more than those entries therefore never touches the
//! holder's own money, whatever balance the joint group's host reports.

use std::collections::{BTreeMap, VecDeque};

use cosmwasm_std::Uint128;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::items::{Roster, Transfer};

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
    /// Whether the joint group's site names this site's group as the account holder.
    pub is_holder: bool,
    pub balance: Uint128,
    /// The shares of the partners that have had no refund, by address.
    pub paid_in: BTreeMap<String, Uint128>,
    refunded: Vec<String>,
    recent: VecDeque<Entry>,
    /// Checked payments that the balance doesn't cover yet.
    waiting: Vec<Approval>,
}

impl Funds {
    /// Notes who holds the account. Only a new holder takes the earlier shares from the roster.
    pub fn update(&mut self, own: &str, roster: &Roster) {
        let was_holder = std::mem::replace(&mut self.is_holder, roster.account_holder == own);
        for seat in roster.seats.iter().filter(|seat| seat.votes) {
            let Some(group) = seat
                .group
                .as_ref()
                .filter(|group| !self.refunded.contains(group))
            else {
                continue;
            };
            let is_first_turn = !was_holder && self.recent.is_empty();
            let paid_in = self.paid_in.entry(group.clone()).or_default();
            if is_first_turn {
                *paid_in = seat.paid_in;
            }
        }
    }

    /// Takes in a step of this site's own treasurer.
    pub fn note(&mut self, step: EntryStep, entry: Entry) {
        let place = self.recent.iter().position(|known| *known == entry);
        match (step, place) {
            (EntryStep::Record | EntryStep::Confirm, None) if self.is_holder => self.add(entry),
            (EntryStep::AcceptHandover, None) => self.add(entry),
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
        // A share's reference is its payer, a height and a proposal. A handover has no proposal.
        let payer = entry.reference.split_once('/').map(|(payer, _)| payer);
        let payer = payer.filter(|_| !entry.reference.ends_with("/0"));
        if let Some(paid_in) = payer.and_then(|payer| self.paid_in.get_mut(payer)) {
            apply(paid_in);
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
                Ok(rest) => {
                    self.balance = rest;
                    released.push(payment);
                }
                Err(_) => self.waiting.push(payment),
            }
        }
        released
    }

    /// Approves a partner's only refund, if it is within that partner's part of the balance.
    pub fn refund(&mut self, refund: &Transfer) -> Option<Approval> {
        let own = *self.paid_in.get(&refund.to)?;
        let shares = self.paid_in.values();
        let all = shares.fold(Uint128::zero(), |sum, share| sum.saturating_add(*share));
        let part = match all.is_zero() {
            true => self.balance / Uint128::from(self.paid_in.len() as u64),
            false => self.balance.checked_multiply_ratio(own, all).ok()?,
        };
        // The contract rounds the largest remainders up, which each earlier refund may have shifted.
        let rounding = Uint128::from(self.refunded.len() as u64 + 1);
        if refund.amount > part.saturating_add(rounding) {
            return None;
        }
        let approval = self.take("refund", Cause::Refund, refund)?;
        self.paid_in.remove(&refund.to);
        self.refunded.push(refund.to.clone());
        Some(approval)
    }

    /// Approves handing the balance to the next account holder.
    pub fn hand_over(&mut self, handover: &Transfer) -> Option<Approval> {
        self.take("handover", Cause::Handover, handover)
    }

    fn take(&mut self, name: &str, cause: Cause, transfer: &Transfer) -> Option<Approval> {
        self.balance = self.balance.checked_sub(transfer.amount).ok()?;
        Some(Approval {
            id: format!("{name}-{}", crate::secret::id_of(&transfer.to)),
            cause,
            payee: transfer.to.clone(),
            amount: transfer.amount,
        })
    }
}
