//! Gives a claim its two sides, and reads how much of a debt each side has dealt with.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;

use crate::base::context::Context;
use crate::books::bank_transfers::claim::{Claim, Purpose};
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{TransferKind, Transfers};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::denom;
use crate::books::common::custody::bank_of;
use crate::books::history::amounts::total;
use crate::books::obligations::obligation::Obligation;

pub(crate) fn coin(cx: Context<'_>, joint: &Group, amount: i64) -> Coin {
    Coin::new(amount.unsigned_abs(), denom(cx, joint).unwrap_or_default())
}

/// Returns the claims that have rows, with nothing due.
pub(crate) fn stored_claims(joint: &Group, transfers: &Transfers) -> Vec<Claim> {
    let claims = transfers.unmatched.iter().filter_map(|key| {
        let at = transfers.rows(key).iter().map(|row| row.at).min()?;
        Some(Claim {
            at,
            ..Claim::parse(joint, key)?
        })
    });
    claims.collect()
}

pub(crate) fn of_claim<'a>(
    cx: Context<'a>,
    joint: &'a Group,
    claim: &Claim,
    transfers: &Transfers,
) -> Obligation<'a> {
    let kind = match claim.purpose() {
        Some(Purpose::Refund) => ObligationKind::Refund,
        _ => ObligationKind::Claim,
    };
    let due = claim.due.max(0);
    let amount = coin(cx, joint, due.max(claim.fixed_amount));
    let mut new = Obligation::new(kind, joint, claim.key(), amount, claim.at);
    new.is_balance = claim.purpose().is_some();
    for (role, address) in [(Role::Payer, &claim.debtor), (Role::Payee, &claim.creditor)] {
        // A former partner's site doesn't know the groups that joined later.
        let Some(group) = cx.chain.group(address) else {
            continue;
        };
        let bank = bank_of(cx.chain, group);
        let stored = match role {
            Role::Payer => transfers.side(&new.key, ""),
            Role::Payee => transfers.side(&new.key, bank.address()),
        };
        let owner = if claim.holder() == Some(address.as_str()) {
            joint
        } else {
            group
        };
        let mut side = Side::new(cx, role, (owner, bank), due, stored);
        if claim.is_own_money_of(joint, address) {
            side.booked = 0;
            side.enters_transfers = true;
        }
        new.sides.push(side);
    }
    new
}

/// Whether a side has given up the rest, or has settled it outside the site.
pub(crate) fn is_given_up(side: &Side<'_>) -> bool {
    side.settlement().is_some() || side.sum(TransferKind::WrittenOff) != 0
}

/// Returns the amount that a side has transferred or given up.
pub(crate) fn cleared(side: &Side<'_>) -> i64 {
    match side.settlement() {
        // Earlier releases stored no amount.
        Some(row) if row.amount == 0 && side.due != 0 => side.due,
        _ => total([
            side.paid(),
            side.sum(TransferKind::WrittenOff),
            side.sum(TransferKind::Settled),
        ]),
    }
}

/// Returns the highest amount that either side has cleared, so that no transfer is asked for again.
pub(crate) fn most_cleared(obligation: &Obligation<'_>) -> i64 {
    obligation.sides.iter().map(cleared).max().unwrap_or(0)
}
