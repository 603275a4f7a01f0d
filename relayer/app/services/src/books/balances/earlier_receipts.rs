//! Counts a refund that the venture's site no longer lists towards its partner's balance.
//!
//! A restore may have lost that refund, or it was paid while the site was down. Only one side then has a record of it.

use std::collections::BTreeMap;

use folkmoot_journal::{Group, Movement};

use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind, Transfers, standing};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{CLAIM, Key};
use crate::books::history::movements::{self, ENTRY};
use crate::books::obligations::obligation::Obligation;

fn is_unlisted_refund(joint: &Group, partner: &Group, key: &Key<'_>) -> bool {
    let mut alike = movements::with_reference(joint, partner.address())
        .filter(|payment| payment.coin.amount == key.amount);
    key.payee == partner.address()
        && key.suffix.is_none_or(|suffix| suffix == CLAIM)
        && alike.all(|payment| {
            payment.height != key.height && payment.cause == Movement::PARTNER_SETTLED
        })
}

/// Returns the amounts that one side has recorded, by key.
fn recorded(
    joint: &Group,
    partner: &Group,
    transfers: &Transfers,
    role: Role,
) -> BTreeMap<String, i64> {
    let mut all = BTreeMap::new();
    let crosses_sites = joint.remote().or(partner.remote()).is_some();
    if role == Role::Payee && crosses_sites {
        for entry in movements::since_height(partner, 0) {
            if let Some((payer, key)) =
                Key::of_entry(&entry.other, partner.address(), entry.coin.amount)
                && payer == joint.address()
                && entry.cause == ENTRY
                && is_unlisted_refund(joint, partner, &key)
            {
                all.insert(key.to_string(), units(&entry.coin));
            }
        }
    }
    for key in &transfers.unmatched {
        let mut rows = transfers.rows(key).to_vec();
        rows.retain(|row| row.receiver.is_empty() == (role == Role::Payer));
        if !rows.is_empty()
            && Key::parse(key).is_some_and(|key| is_unlisted_refund(joint, partner, &key))
        {
            all.insert(
                key.clone(),
                total(standing(&rows).iter().map(Transfer::paid)),
            );
        }
    }
    all
}

fn is_refund_to(obligation: &Obligation<'_>, partner: &Group) -> bool {
    let is_from_bank = obligation.between.as_ref().is_none_or(|between| {
        between.payment.cause == Movement::PARTNER_SETTLED && !between.is_internal()
    });
    obligation.kind == ObligationKind::Refund
        && obligation.payee_address() == partner.address()
        && is_from_bank
}

/// Whether a payer on another site may have recorded the same transfer again. This site keeps its copy of a row that
/// the payer has lost in a restore.
fn may_have_repeated(side: &Side<'_>) -> bool {
    side.role == Role::Payer && side.bank.remote().is_some() && side.is_stated
}

/// Adds a row that is never stored. The unlisted refund keeps the transfer and its entry.
fn credit(refund: &mut Obligation<'_>, role: Role, amount: i64) {
    for side in refund
        .sides
        .iter_mut()
        .filter(|side| side.role == role && amount != 0)
    {
        let row = side.row(refund.payer, &refund.key, TransferKind::Carried, refund.at);
        side.rows.insert(
            0,
            Transfer {
                amount,
                number: u32::MAX,
                ..row
            },
        );
        if role == Role::Payee {
            side.booked = side.booked.saturating_add(amount);
        }
    }
}

pub(super) fn count(
    joint: &Group,
    partner: &Group,
    transfers: &Transfers,
    list: &mut [Obligation<'_>],
) {
    let Some(last) = list
        .iter()
        .rposition(|obligation| is_refund_to(obligation, partner))
    else {
        return;
    };
    for role in [Role::Payer, Role::Payee] {
        let unlisted = recorded(joint, partner, transfers, role);
        let mut left = total(unlisted.values().copied());
        for (index, obligation) in list.iter_mut().enumerate() {
            if unlisted.contains_key(&obligation.key) {
                for side in obligation.sides.iter_mut().filter(|side| side.role == role) {
                    side.change_due(side.owed().saturating_neg(), role == Role::Payee);
                }
            } else if left > 0 && is_refund_to(obligation, partner) {
                if role == Role::Payee
                    && obligation.between.is_some()
                    && obligation.change.is_none()
                {
                    obligation.change_by(0);
                }
                let owed = obligation.side(role).map_or(0, Side::owed);
                let is_repeated = obligation.side(role).is_some_and(may_have_repeated);
                let amount = if index == last && !is_repeated {
                    left
                } else {
                    owed.clamp(0, left)
                };
                credit(obligation, role, amount);
                left -= amount;
            }
        }
    }
}
