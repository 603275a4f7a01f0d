//! Keeps a former partner's late costs, over all periods together, within what it got back.

use std::collections::HashMap;

use folkmoot_api::accounts::Period;
use folkmoot_api::joint_books::split;
use folkmoot_rules::SeatId;

use crate::books::common::amounts::{signed, total};

/// How much the other partners owe a group, or how much it owes them if that is negative.
#[derive(Clone)]
pub(crate) struct Difference {
    pub(crate) seat: SeatId,
    pub(crate) group: String,
    pub(crate) amount: i64,
}

/// Adds to a group's difference. A group that has joined again has two seats, and keeps the first that is named.
pub(crate) fn add_difference(all: &mut Vec<Difference>, seat: SeatId, group: &str, amount: i64) {
    match all.iter_mut().find(|other| other.group == group) {
        Some(other) => other.amount = other.amount.saturating_add(amount),
        None => all.push(Difference {
            seat,
            group: group.to_owned(),
            amount,
        }),
    }
}

/// Report settlements and claims in the order in which they arose, so that a new one changes no earlier claim.
#[derive(Clone, Default)]
pub(crate) struct LossLimit<'a> {
    /// Each account's refund or latest part, by its group, its seat and whether it is a withheld amount.
    parts: HashMap<(&'a str, u32, bool), i64>,
    /// Each group's gain outside the joint books.
    outside: HashMap<String, i64>,
    /// Each former partner, with the period in which it left.
    former: Vec<(SeatId, &'a str, &'a Period)>,
}

impl<'a> LossLimit<'a> {
    pub(crate) fn note_settlement(&mut self, period: &'a Period) {
        for (account, part) in period.accounts.iter().zip(period.parts()) {
            let group = account.group.as_str();
            let worth = if account.stays() {
                part.kept
            } else {
                part.refund
            };
            self.parts
                .insert((group, account.seat.0, account.is_withheld), signed(worth));
            if !account.is_withheld {
                self.former.retain(|(_, other, _)| *other != group);
                self.former
                    .extend(account.exit.map(|_| (account.seat, group, period)));
            }
        }
    }

    /// Counts a claim, or money that moved in a group's bank account and never reached the joint books.
    pub(crate) fn note_gain(&mut self, group: &str, amount: i64) {
        let gain = self.outside.entry(group.to_owned()).or_default();
        *gain = gain.saturating_add(amount);
    }

    /// Returns what a group would have left after these differences were paid.
    fn remainder(&self, group: &str, differences: &[Difference]) -> i64 {
        let parts = self.parts.iter().filter(|((other, ..), _)| *other == group);
        let own = differences.iter().filter(|other| other.group == group);
        total([
            total(parts.map(|(_, part)| *part)),
            total(own.map(|difference| difference.amount)),
            self.outside.get(group).copied().unwrap_or(0),
        ])
    }

    /// Moves each former partner's deficit to its last partners, in proportion to what they have left. It is released
    /// from any new debt that they can't bear.
    pub(crate) fn apply(&self, differences: &mut Vec<Difference>) {
        for &(seat, group, period) in &self.former {
            let deficit = self.remainder(group, differences).saturating_neg();
            if deficit <= 0 {
                continue;
            }
            let partners = Vec::from_iter(
                period
                    .accounts
                    .iter()
                    .filter(|account| !account.is_withheld),
            );
            let remainders = partners
                .iter()
                .map(|account| self.remainder(&account.group, differences).max(0));
            let remainders = Vec::from_iter(remainders);
            let moved = deficit.min(total(remainders.iter().copied()));
            let weights = Vec::from_iter(
                remainders
                    .iter()
                    .map(|left| u128::from(left.unsigned_abs())),
            );
            for (account, piece) in partners
                .iter()
                .zip(split(moved.unsigned_abs().into(), &weights))
            {
                add_difference(
                    differences,
                    account.seat,
                    &account.group,
                    -signed(piece.into()),
                );
            }
            add_difference(differences, seat, group, moved);
            for debt in differences
                .iter_mut()
                .filter(|own| own.group == group && own.amount < 0)
            {
                debt.amount = debt.amount.saturating_add(deficit - moved).min(0);
            }
        }
    }
}

/// Pairs debtors with creditors, and returns each pair with its amount. Whatever has no counterpart is left out.
pub(crate) fn pair_off(differences: &[Difference]) -> Vec<(&Difference, &Difference, i64)> {
    let debtors = differences
        .iter()
        .filter(|difference| difference.amount < 0);
    let mut debts = Vec::from_iter(debtors.map(|debtor| (debtor, debtor.amount.saturating_neg())));
    let mut pairs = Vec::new();
    for creditor in differences
        .iter()
        .filter(|difference| difference.amount > 0)
    {
        let mut lacking = creditor.amount;
        for (debtor, debt) in &mut debts {
            let amount = lacking.min(*debt);
            lacking -= amount;
            *debt -= amount;
            pairs.push((*debtor, creditor, amount));
        }
    }
    pairs
}
