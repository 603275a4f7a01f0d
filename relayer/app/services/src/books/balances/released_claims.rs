//! Names the claims that release 0.1.2 made for late entries, so that links and scripts that quote them find the balance.
//!
//! An open claim was never stored, and its ID covers its amount. A claim that a cap or a limit had changed isn't found.

use std::collections::BTreeMap;

use folkmoot_api::accounts::{Account, Period};
use folkmoot_api::joint_books::split;
use folkmoot_balance::Item;

use super::facts::Facts;
use crate::books::bank_transfers::claim::Claim;
use crate::books::history::amounts::signed;
use crate::books::history::key::CLAIM;

/// Returns how much more each partner should have had of an amount.
fn differences<'p>(
    own: &'p Period,
    counted_in: &'p Period,
    amount: i64,
) -> Vec<(&'p Account, i64)> {
    let total = signed(own.total).saturating_add(amount).max(0);
    let parts = own
        .parts()
        .into_iter()
        .zip(own.parts_of(total.unsigned_abs().into()));
    let gains = parts.map(|(before, after)| {
        signed(after.kept.max(after.refund)) - signed(before.kept.max(before.refund))
    });
    let mut all: Vec<_> = own.accounts.iter().zip(gains).collect();
    let weights: Vec<_> = counted_in
        .accounts
        .iter()
        .map(|account| account.weight.u128())
        .collect();
    for (account, piece) in counted_in
        .accounts
        .iter()
        .zip(split(amount.unsigned_abs().into(), &weights))
    {
        let counted = amount.signum() * signed(piece.into());
        match all
            .iter_mut()
            .find(|(other, _)| other.group == account.group)
        {
            Some((_, gain)) => *gain = gain.saturating_sub(counted),
            None => all.push((account, -counted)),
        }
    }
    all
}

/// Returns each debtor with a creditor and an amount.
fn pair_off(differences: Vec<(&Account, i64)>) -> Vec<(&Account, &Account, i64)> {
    let (creditors, mut debtors): (Vec<_>, Vec<_>) =
        differences.into_iter().partition(|(_, amount)| *amount > 0);
    let mut pairs = Vec::new();
    for (creditor, mut lacking) in creditors {
        for (debtor, debt) in &mut debtors {
            let amount = lacking.min(debt.saturating_neg());
            lacking -= amount;
            *debt += amount;
            pairs.extend((amount > 0).then_some((*debtor, creditor, amount)));
        }
    }
    pairs
}

/// `until` is the Unix time of the upgrade.
pub(super) fn all(facts: &Facts<'_>, until: u64) -> Vec<Claim> {
    let periods = &facts.timeline.periods;
    let entries = facts.joint.history.entries();
    let mut sums = BTreeMap::<_, i64>::new();
    for fact in facts.all.iter().filter(|fact| fact.recorded_at <= until) {
        if let (
            Some(entry),
            &Item::Late {
                amount,
                belongs_to,
                counted_in,
            },
        ) = (fact.entry, &fact.item)
        {
            let sum = sums.entry((entry, belongs_to, counted_in)).or_default();
            *sum = sum.saturating_add(amount);
        }
    }
    let mut all = Vec::new();
    for ((entry, own, counted_in), sum) in sums {
        for (debtor, creditor, amount) in pair_off(differences(
            &periods[own].period,
            &periods[counted_in].period,
            sum,
        )) {
            all.push(Claim {
                debtor: debtor.group.clone(),
                creditor: creditor.group.clone(),
                height: entries[entry].height,
                fixed_amount: amount,
                suffix: format!("{CLAIM}.{}.{entry}.{own}", debtor.seat.0),
                ..Claim::default()
            });
        }
    }
    all
}
