//! Keeps a debt that only the upgrade from release 0.1.2 creates as a note, until both treasurers confirm it.

use folkmoot_balance::{HeldPeriod, Item};

use super::facts::Facts;
use super::netting::{Netting, transfer_for};
use super::sides;
use super::types::Balances;
use crate::base::context::Context;
use crate::books::bank_transfers::claim::{Claim, Purpose};
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::common::store::Setting;
use crate::books::history::amounts::total;
use crate::books::history::movements::was_confirmed;

/// The setting belongs to no group.
const SITE: &str = "";

/// Returns the Unix time from which this site has kept balances, unless it always has.
pub(crate) async fn time(cx: Context<'_>) -> sqlx::Result<Option<u64>> {
    Setting::BalancesSince.load(cx.db, SITE).await
}

pub(crate) fn has_confirmed(side: &Side<'_>) -> bool {
    side.rows.iter().any(|row| row.kind == TransferKind::Agreed)
}

/// Returns the items, with those from before the upgrade in the periods that release 0.1.2 gave them.
fn as_released<'f>(facts: &'f Facts<'_>, since: u64) -> impl Iterator<Item = Item> + 'f {
    let last = facts.timeline.periods.len().saturating_sub(1);
    facts
        .all
        .iter()
        .filter_map(move |fact| match fact.item.clone() {
            item if !fact.is_newly_dated || fact.recorded_at > since => Some(item),
            Item::Uncounted { amount, holder, .. } => Some(Item::Uncounted {
                amount,
                belongs_to: last,
                holder,
            }),
            _ => None,
        })
}

/// Whether release 0.1.2 made this claim for an entry that doesn't count.
fn is_for_uncounted_entry(facts: &Facts<'_>, claim: &Claim) -> bool {
    let index = claim
        .suffix
        .split('.')
        .nth(2)
        .and_then(|word| word.parse::<usize>().ok());
    let recorded = index.and_then(|index| facts.joint.history.entries().get(index));
    let is_late_cost = facts.late_cost_heights.contains(&claim.height);
    !is_late_cost && recorded.is_some_and(|recorded| !was_confirmed(facts.joint, recorded))
}

/// Returns each earlier leaver with the part of its balance that release 0.1.2 didn't ask for.
fn new_debts(facts: &Facts<'_>, netting: &Netting<'_>, since: u64) -> Vec<(String, i64)> {
    let released = facts.replay(as_released(facts, since));
    let old_claims = || {
        netting
            .claims
            .iter()
            .filter(|claim| claim.purpose().is_none())
    };
    let paid: Vec<_> = old_claims().map(transfer_for).collect();
    let mut all = Vec::new();
    for (group, figures) in &netting.fair.groups {
        let settlements = facts.joint.history.settlements().periods.iter();
        let earlier = settlements.filter(|settled| settled.at <= since);
        let had_left = earlier
            .filter_map(|settled| settled.period.partner(group))
            .any(|account| account.exit.is_some());
        let disputed = old_claims().filter(|claim| is_for_uncounted_entry(facts, claim));
        let received = total(disputed.map(|claim| transfer_for(claim).received_by(group)));
        let redated = figures
            .difference()
            .saturating_sub(released.figures(group).difference());
        let balance = netting.fair.balance(group, &paid);
        let amount = redated
            .saturating_sub(received)
            .clamp(balance.min(0), balance.max(0));
        if had_left && amount != 0 && group != facts.timeline.holder() {
            all.push((group.clone(), amount));
        }
    }
    all
}

/// Whether a group's money was counted by a rule that has changed.
fn is_affected(balances: &Balances, group: &str, since: u64) -> bool {
    let has_left = balances
        .standing(group)
        .is_some_and(|standing| standing.has_left);
    let mut earlier = balances
        .items
        .iter()
        .filter(|item| item.recorded_at <= since);
    earlier.any(|item| item.concerns(group) && (item.counts() || has_left))
        || balances
            .claims
            .iter()
            .any(|claim| claim.purpose().is_none() && claim.involves(group))
}

/// Like [`Netting::finish`], on a site that was upgraded at the Unix time `since`.
pub(super) fn finish(
    cx: Context<'_>,
    facts: &Facts<'_>,
    mut netting: Netting<'_>,
    since: u64,
) -> Balances {
    let holder = facts.timeline.holder();
    let is_confirmed = |claim: &Claim| {
        let sides = sides::of_claim(cx, facts.joint, claim, facts.transfers).sides;
        claim.purpose() == Some(Purpose::Upgrade) && sides.iter().all(has_confirmed)
    };
    let stored = sides::stored_claims(facts.joint, facts.transfers);
    let mut debts = new_debts(facts, &netting, since);
    debts.retain(|(group, _)| {
        !stored
            .iter()
            .any(|claim| claim.creditor == *group && is_confirmed(claim))
    });
    for (group, amount) in &debts {
        let adjustment = &mut netting.fair.figures_mut(group).adjustment;
        *adjustment = adjustment.saturating_sub(*amount);
        // Running books keep the amount meanwhile. After closing, it stays with the holder.
        if facts
            .timeline
            .periods
            .last()
            .is_some_and(HeldPeriod::is_last)
        {
            let adjustment = &mut netting.fair.figures_mut(holder).adjustment;
            *adjustment = adjustment.saturating_add(*amount);
        }
    }
    let mut balances = netting.finish();
    for index in 0..balances.partners.len() {
        let is_affected = is_affected(&balances, &balances.partners[index].group, since);
        let standing = &mut balances.partners[index];
        standing.upgraded_at = is_affected.then_some(since);
        if let Some((group, amount)) = debts.iter().find(|(group, _)| *group == standing.group) {
            standing.unconfirmed = *amount;
            standing.confirmation =
                Some(Claim::new(facts.joint, holder, group, Purpose::Upgrade, 0));
        }
    }
    balances
}
