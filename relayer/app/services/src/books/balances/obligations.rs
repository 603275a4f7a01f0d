//! Adds a venture's balances to its obligations, in the same way on every site.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::types::{Balances, Standing};
use super::{earlier_receipts, sides};
use crate::base::context::Context;
use crate::books::bank_transfers::claim::{Claim, Purpose};
use crate::books::bank_transfers::transfers::{TransferKind, Transfers};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::names::quoted;
use crate::books::history::amounts::total;
use crate::books::obligations::obligation::Obligation;

/// Changes the amount of one of the contract's refunds or handovers, if its partner's balance differs.
pub(crate) fn adjust(cx: Context<'_>, balances: &Balances, obligation: &mut Obligation<'_>) {
    let Some(change) = balances
        .changes
        .iter()
        .find(|change| change.key == obligation.key)
    else {
        return;
    };
    let message = match obligation.kind {
        ObligationKind::Refund => "balance-rest-moved",
        ObligationKind::Handover => "balance-handover-changed",
        _ => return,
    };
    obligation.explanation = Some(say!(
        cx.words,
        message,
        venture = quoted(cx, obligation.payer),
        amount = cx.words.money(&obligation.amount)
    ));
    obligation.change_by(change.amount);
}

/// `list` has the obligations that the venture's contract records, and its lost ones.
pub(crate) fn apply<'a>(
    cx: Context<'a>,
    joint: &'a Group,
    balances: &Balances,
    transfers: &Transfers,
    list: &mut Vec<Obligation<'a>>,
) {
    for obligation in list.iter_mut() {
        adjust(cx, balances, obligation);
    }
    let mut claims = sides::stored_claims(joint, transfers);
    claims.retain(|stored| {
        balances
            .claims
            .iter()
            .all(|claim| claim.key() != stored.key())
    });
    claims.extend(balances.claims.iter().cloned());
    let keys: Vec<_> = claims.iter().map(Claim::key).collect();
    list.retain(|obligation| !keys.contains(&obligation.key));
    let mut added: Vec<_> = claims
        .iter()
        .map(|claim| (claim, sides::of_claim(cx, joint, claim, transfers)))
        .collect();
    for standing in &balances.partners {
        list.extend(own_entry(cx, joint, standing, transfers, &mut added));
    }
    for (claim, mut obligation) in added.into_iter().filter(|(claim, _)| claim.moves_money()) {
        let message = match claim.purpose() {
            Some(Purpose::Refund) => "balance-about-refund",
            Some(_) => "balance-about-return",
            None => "balance-about-old-claim",
        };
        obligation.explanation = Some(say!(cx.words, message, venture = quoted(cx, joint)));
        list.push(obligation);
    }
    for standing in balances
        .partners
        .iter()
        .filter(|standing| standing.is_netted)
    {
        if let Some(partner) = cx.chain.group(&standing.group) {
            earlier_receipts::count(joint, partner, transfers, list);
        }
        let own = claims
            .iter()
            .filter(|claim| claim.holder().is_some() && claim.involves(&standing.group));
        if let Some(claim) = own.max_by_key(|claim| claim.is_current) {
            let ids = remove_unpaid_refunds(&standing.group, list);
            let key = claim.key();
            if let Some(balance) = list.iter_mut().find(|obligation| obligation.key == key) {
                balance.earlier_ids.extend(ids);
            }
        }
    }
}

/// Removes a partner's refunds for which nothing has moved, and returns their IDs.
fn remove_unpaid_refunds(partner: &str, list: &mut Vec<Obligation<'_>>) -> Vec<String> {
    let replaced = list.extract_if(.., |refund| {
        refund.between.is_some()
            && refund.change.is_some()
            && refund.payee_address() == partner
            && refund
                .sides
                .iter()
                .all(|side| side.due == 0 && side.rows.is_empty())
    });
    replaced
        .flat_map(|refund| [refund.id(), refund.payment_id()])
        .collect()
}

/// Returns the entry that an account holder's own books need, because its part of the money never leaves its bank account.
///
/// Under release 0.1.2 a holder entered joint costs and claims in its own books. Those entries count towards this one.
fn own_entry<'a>(
    cx: Context<'a>,
    joint: &'a Group,
    standing: &Standing,
    transfers: &Transfers,
    claims: &mut [(&Claim, Obligation<'a>)],
) -> Option<Obligation<'a>> {
    let group = &standing.group;
    let mut entered = Vec::new();
    let mut drafts = Vec::new();
    for (claim, obligation) in claims.iter_mut().filter(|(claim, _)| claim.involves(group)) {
        let role = if claim.debtor == *group {
            Role::Payer
        } else {
            Role::Payee
        };
        let is_old_cost = claim.debtor == claim.creditor && claim.purpose().is_none();
        for side in obligation.sides.iter_mut().filter(|side| side.role == role) {
            // An entry on a side that was given up is for the amount that never moved.
            let is_joint_money = !side.enters_transfers
                && !sides::is_given_up(side)
                && (side.owed() == 0 || claim.fixed_amount > 0);
            if is_old_cost || is_joint_money {
                let amount = side.sum(TransferKind::Entered);
                side.booked = side.booked.saturating_sub(amount);
                entered.push(side.signed(amount));
                drafts.extend(side.drafts.iter().cloned());
            }
        }
    }
    let gain = standing.own_gain.saturating_sub(total(entered));
    let mut claim = Claim::new(joint, group, group, Purpose::Own, 0);
    claim.at = joint.history.settlements().periods.last()?.at;
    let mut own = sides::of_claim(cx, joint, &claim, transfers);
    own.sides
        .retain(|side| side.role == Role::Payee && side.bank.remote().is_none());
    let side = own.sides.first_mut()?;
    side.booked = gain.saturating_neg();
    side.drafts.extend(drafts);
    if gain == 0 && side.drafts.is_empty() {
        return None;
    }
    own.amount = own.coin(gain);
    let message = if gain < 0 {
        "balance-about-own-loss"
    } else {
        "balance-about-own-gain"
    };
    own.explanation = Some(say!(
        cx.words,
        message,
        venture = quoted(cx, joint),
        amount = cx.words.money(&own.amount)
    ));
    Some(own)
}
