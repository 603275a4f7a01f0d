//! Turns each partner's difference from the contract into one debt with the account holder.
//!
//! No row is rewritten. A refund or an earlier claim keeps what has been transferred for it, and the rest moves to the
//! partner's current claim. A waiting handover takes the difference itself.

use std::collections::BTreeSet;

use folkmoot_balance::{Fair, Transfer};
use folkmoot_journal::Movement;

use super::facts::Facts;
use super::sides::{self, cleared, is_given_up, most_cleared};
use super::types::{Balances, Change, Standing};
use crate::base::context::Context;
use crate::books::bank_transfers::claim::{Claim, Purpose};
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::is_running;
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{CLAIM, Key};
use crate::books::history::movements::{self, positions_to};
use crate::books::history::periods;
use crate::books::history::timeline::last_settled_at;
use crate::books::joint::handovers;
use crate::books::obligations::obligation::Obligation;

/// One of the contract's refunds or handovers.
struct Booked<'a> {
    obligation: Obligation<'a>,
    change: Change,
}

pub(super) struct Netting<'a> {
    cx: Context<'a>,
    facts: &'a Facts<'a>,
    pub(super) fair: Fair,
    pub(super) claims: Vec<Claim>,
    booked: Vec<Booked<'a>>,
    netted: BTreeSet<String>,
}

fn transfer(from: &str, to: &str, amount: i64) -> Transfer {
    Transfer {
        from: from.to_owned(),
        to: to.to_owned(),
        amount,
        is_old_claim: false,
    }
}

pub(super) fn transfer_for(claim: &Claim) -> Transfer {
    Transfer {
        is_old_claim: claim.purpose().is_none(),
        ..transfer(&claim.debtor, &claim.creditor, claim.due)
    }
}

impl<'a> Booked<'a> {
    fn new(obligation: Obligation<'a>, from: &str, to: &str) -> Self {
        let is_accepted = obligation
            .handover
            .as_ref()
            .is_some_and(|handover| handover.waiting.is_none());
        let change = Change {
            key: obligation.key.clone(),
            from: from.to_owned(),
            to: to.to_owned(),
            amount: if is_accepted {
                obligation.agreed_change()
            } else {
                0
            },
        };
        Self { obligation, change }
    }

    fn due(&self) -> i64 {
        self.obligation.side(Role::Payer).map_or(0, |side| side.due)
    }

    fn is_waiting_handover(&self) -> bool {
        self.obligation.handover.is_some() && self.obligation.awaited_entry().is_some()
    }

    fn outstanding(&self) -> Transfer {
        let amount = if self.obligation.handover.is_none() || self.is_waiting_handover() {
            total([self.due(), self.change.amount]).saturating_sub(most_cleared(&self.obligation))
        } else {
            0
        };
        transfer(&self.change.from, &self.change.to, amount)
    }
}

impl<'a> Netting<'a> {
    pub(super) fn new(cx: Context<'a>, facts: &'a Facts<'a>) -> Self {
        let mut netting = Self {
            cx,
            facts,
            fair: facts.fair(),
            claims: Vec::new(),
            booked: Vec::new(),
            netted: BTreeSet::new(),
        };
        for mut claim in sides::stored_claims(facts.joint, facts.transfers) {
            if claim.moves_money() {
                claim.due = netting.kept_by(&claim);
                // A balance that has been paid was still owed from its settlement onwards.
                let settled_at = claim
                    .partner()
                    .and_then(|partner| last_settled_at(facts.joint, partner));
                claim.at = claim.at.min(settled_at.unwrap_or(u64::MAX));
                netting.claims.push(claim);
            }
        }
        netting.read_refunds();
        netting.read_handovers();
        netting
    }

    fn holder(&self) -> &'a str {
        self.facts.timeline.holder()
    }

    fn obligation(&self, claim: &Claim) -> Obligation<'a> {
        sides::of_claim(self.cx, self.facts.joint, claim, self.facts.transfers)
    }

    /// Whether a claim's amount can still follow its partner's balance.
    fn can_change(&self, claim: &Claim) -> bool {
        claim.fixed_amount == 0
            && claim.holder() == Some(self.holder())
            && !self.obligation(claim).sides.iter().any(is_given_up)
    }

    /// Returns the amount that stays with a claim that has rows.
    fn kept_by(&self, claim: &Claim) -> i64 {
        let obligation = self.obligation(claim);
        if self.can_change(claim) {
            // One side's typing error mustn't turn the debt around.
            return obligation.sides.iter().map(cleared).min().unwrap_or(0);
        }
        let is_final = obligation.sides.iter().any(is_given_up);
        match claim.fixed_amount {
            amount @ 1.. if is_final => amount,
            _ => most_cleared(&obligation),
        }
    }

    fn read_refunds(&mut self) {
        let Facts {
            joint,
            timeline,
            transfers,
            ..
        } = *self.facts;
        for (group, _) in self
            .fair
            .groups
            .iter()
            .filter(|(_, figures)| figures.has_left)
        {
            for position in positions_to(self.cx, joint, group) {
                if movements::at(joint, position.index).cause != Movement::PARTNER_SETTLED {
                    continue;
                }
                let refund = Obligation::of_payment(self.cx, joint, position, transfers);
                if refund
                    .between
                    .as_ref()
                    .is_some_and(|between| !between.is_internal())
                {
                    self.booked.push(Booked::new(
                        refund,
                        timeline.holder_of(position.index),
                        group,
                    ));
                }
            }
        }
    }

    fn read_handovers(&mut self) {
        for handover in handovers::of(self.cx.chain, self.facts.joint) {
            let from = handover
                .reference
                .split('/')
                .next()
                .unwrap_or_default()
                .to_owned();
            let to = handover.successor.address();
            let obligation = Obligation::of_handover(self.cx, handover, self.facts.transfers);
            self.booked.push(Booked::new(obligation, &from, to));
        }
    }

    fn transfers(&self) -> Vec<Transfer> {
        let changes = self.booked.iter().map(|booked| &booked.change);
        let changes = changes.map(|change| transfer(&change.from, &change.to, change.amount));
        self.claims
            .iter()
            .map(transfer_for)
            .chain(changes)
            .collect()
    }

    /// Whether the contract's refunds alone no longer say what a partner is owed.
    fn needs_netting(&self, group: &str) -> bool {
        let mut keys = self
            .facts
            .transfers
            .unmatched
            .iter()
            .filter_map(|key| Key::parse(key));
        let was_paid_early = keys.any(|key| key.payee == group && key.suffix == Some(CLAIM));
        was_paid_early
            || self.fair.balance(group, &self.transfers()) != 0
            || self.claims.iter().any(|claim| claim.involves(group))
    }

    /// Leaves a former partner's balance with the account holder that owed it at its handover. The handover is that much
    /// lower, so the new holder never receives the money.
    fn add_former_holders_claims(&mut self, others: &[String]) {
        let handovers = self
            .booked
            .iter()
            .filter(|booked| booked.obligation.handover.is_some());
        let handovers: Vec<_> = handovers
            .map(|booked| {
                (
                    booked.change.from.clone(),
                    booked.obligation.at,
                    booked.is_waiting_handover(),
                )
            })
            .collect();
        for (former, at, is_waiting) in handovers {
            let earlier = self.facts.all.iter().filter(|fact| fact.recorded_at <= at);
            let then = self.facts.replay(earlier.map(|fact| fact.item.clone()));
            for group in others {
                let settled_at =
                    last_settled_at(self.facts.joint, group).filter(|time| *time <= at);
                let has_left = self.fair.figures(group).has_left;
                let Some(settled_at) = settled_at.filter(|_| has_left && *group != former) else {
                    continue;
                };
                if former == self.holder() {
                    continue;
                }
                let transfers = self.transfers();
                let mut due = then
                    .balance(group, &transfers)
                    .min(self.fair.balance(group, &transfers));
                if !is_waiting {
                    // An earlier release had the whole amount handed over.
                    due = due.min(self.fair.balance(&former, &transfers).saturating_neg());
                }
                if due > 0 {
                    let alike = self.claims.iter().filter(|claim| {
                        claim.debtor == former
                            && claim.creditor == *group
                            && claim.purpose() == Some(Purpose::Refund)
                    });
                    let claim = Claim::new(
                        self.facts.joint,
                        &former,
                        group,
                        Purpose::Refund,
                        alike.count(),
                    );
                    self.claims.push(Claim {
                        due,
                        at: settled_at,
                        is_current: true,
                        ..claim
                    });
                }
            }
        }
    }

    fn add_current_claim(&mut self, group: &str) {
        let holder = self.holder();
        let mut balance = self.fair.balance(group, &self.transfers());
        let mut handovers = self
            .booked
            .iter_mut()
            .filter(|booked| booked.is_waiting_handover() && booked.due() > 0);
        if let Some(handover) = handovers.rfind(|booked| booked.change.from == group) {
            let kept = balance.min(handover.due());
            handover.change.amount = kept.saturating_neg();
            balance -= kept;
        }
        let (debtor, creditor, purpose) = match balance {
            0 => return,
            1.. => (holder, group, Purpose::Refund),
            _ => (group, holder, Purpose::Return),
        };
        let is_alike = |claim: &Claim| {
            claim.debtor == debtor && claim.creditor == creditor && claim.purpose() == Some(purpose)
        };
        let open = self
            .claims
            .iter()
            .position(|claim| is_alike(claim) && self.can_change(claim));
        let number = self.claims.iter().filter(|claim| is_alike(claim)).count();
        let mut claim = match open {
            Some(index) => self.claims.remove(index),
            None => Claim::new(self.facts.joint, debtor, creditor, purpose, number),
        };
        claim.due = claim.due.saturating_add(balance.saturating_abs());
        claim.is_current = true;
        claim.at = last_settled_at(self.facts.joint, group).unwrap_or(claim.at);
        self.claims.push(claim);
    }

    /// Returns what the obligations already bring into a group's own books, beyond the contract's refunds.
    fn entered_with_transfers(&self, group: &str) -> i64 {
        let claims = self
            .claims
            .iter()
            .filter(|claim| claim.is_own_money_of(self.facts.joint, group));
        let refunds = self
            .booked
            .iter()
            .filter(|booked| booked.obligation.handover.is_none() && booked.change.to == group);
        let amounts = claims.map(|claim| transfer_for(claim).received_by(group));
        total(amounts.chain(refunds.map(|refund| refund.change.amount)))
    }

    fn outstanding(&self) -> Vec<Transfer> {
        let claims = self.claims.iter().map(|claim| {
            let rest = claim
                .due
                .saturating_sub(most_cleared(&self.obligation(claim)));
            transfer(&claim.debtor, &claim.creditor, rest)
        });
        claims
            .chain(self.booked.iter().map(Booked::outstanding))
            .collect()
    }

    fn standing(&self, group: &str, transfers: &[Transfer], outstanding: &[Transfer]) -> Standing {
        let figures = self.fair.figures(group);
        let deferred = self.fair.deferred(group, transfers);
        let approved = self.facts.in_own_books.get(group).copied().unwrap_or(0);
        Standing {
            group: group.to_owned(),
            has_left: figures.has_left,
            booked_refunds: figures.booked_refunds,
            adjustment: figures.adjustment,
            borne: figures.borne,
            owed: if group == self.holder() {
                0
            } else {
                total(outstanding.iter().map(|rest| rest.received_by(group)))
            },
            is_netted: self.netted.contains(group),
            own_gain: total([figures.gain(), approved, deferred])
                .saturating_sub(self.entered_with_transfers(group)),
            deferred,
            ..Standing::default()
        }
    }

    /// Returns the money that partners owe back, and that the holder hasn't received.
    fn owed_back(&self) -> i64 {
        let returns = self
            .claims
            .iter()
            .filter(|claim| claim.purpose() == Some(Purpose::Return));
        total(returns.map(|claim| {
            let received = self.obligation(claim).side(Role::Payee).map_or(0, cleared);
            claim.due.saturating_sub(received).max(0)
        }))
    }

    pub(super) fn finish(mut self) -> Balances {
        let joint = self.facts.joint;
        let mut others: Vec<_> = self.fair.groups.keys().cloned().collect();
        others.retain(|group| group != self.holder());
        self.netted = others
            .iter()
            .filter(|group| self.needs_netting(group))
            .cloned()
            .collect();
        for refund in self
            .booked
            .iter_mut()
            .filter(|booked| booked.obligation.handover.is_none())
        {
            if self.netted.contains(&refund.change.to) {
                refund.change.amount = refund.outstanding().amount.saturating_neg();
            }
        }
        self.add_former_holders_claims(&others);
        for group in &others {
            self.add_current_claim(group);
        }
        let transfers = self.transfers();
        let outstanding = self.outstanding();
        let mut spendable = sides::coin(self.cx, joint, 0);
        spendable.amount = periods::spendable(joint, &spendable.denom);
        let correction = if is_running(joint) && joint.accounts().is_some() {
            self.fair
                .correction(&transfers, self.owed_back(), units(&spendable))
        } else {
            0
        };
        let groups = self.fair.groups.keys();
        let changes = self.booked.iter().map(|booked| booked.change.clone());
        Balances {
            periods: self.facts.changed_periods(&self.fair),
            items: self.facts.shown.clone(),
            partners: groups
                .map(|group| self.standing(group, &transfers, &outstanding))
                .collect(),
            changes: changes.filter(|change| change.amount != 0).collect(),
            correction,
            reserved: self.fair.waiting.saturating_sub(correction).max(0),
            unbooked: self
                .fair
                .surplus()
                .saturating_add(self.fair.kept_back(&transfers)),
            unpaid_dues: Vec::new(),
            claims: self.claims,
        }
    }
}
