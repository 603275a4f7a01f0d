//! Keeps the transfers whose obligation has gone: a restore lost it, or another bank account now receives the money.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;

use super::obligation::Obligation;
use crate::base::context::Context;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{Transfer, Transfers};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::denom;
use crate::books::common::custody::{bank_for, bank_of, is_same, with_held};
use crate::books::history::key::{DISCARD, HANDOVER, Key};
use crate::books::history::movements::{self, REPEAT_WINDOW, entries_for, net_amount};

/// Returns an obligation for each side that has rows, and that none of the payer's `known` obligations has.
pub(crate) fn beside<'a>(
    cx: Context<'a>,
    payer: &'a Group,
    known: &[Obligation<'a>],
    transfers: &Transfers,
) -> Vec<Obligation<'a>> {
    let sides = |key: &str| {
        transfers
            .rows(key)
            .chunk_by(|row, next| row.receiver == next.receiver)
    };
    let mut found = Vec::new();
    for key in &transfers.unmatched {
        if known.iter().all(|obligation| obligation.key != *key) {
            found.extend(sides(key).filter_map(|rows| of_side(cx, payer, rows, true)));
        }
    }
    for obligation in known {
        let receiver = obligation
            .side(Role::Payee)
            .map_or("", |side| side.bank.address());
        let strays = sides(&obligation.key)
            .filter(|rows| !["", receiver].contains(&rows[0].receiver.as_str()));
        for mut stray in strays.filter_map(|rows| of_side(cx, payer, rows, false)) {
            if let (Some(handover), [side]) = (&obligation.handover, stray.sides.as_mut_slice()) {
                side.due = handover.received_by(side.bank.address());
                side.booked = side.due;
            }
            found.push(stray);
        }
    }
    found
}

/// An accepted handover counts as transferred. If a lost one has the real transfer, that would count the money twice, so
/// the treasurer is asked to move the transfer over instead.
pub(crate) fn reopen_handovers(of_payer: &mut [Obligation<'_>]) {
    let (lost, known): (Vec<_>, Vec<_>) = of_payer
        .iter_mut()
        .partition(|obligation| obligation.kind == ObligationKind::Lost);
    for handover in known.into_iter().filter(|known| known.handover.is_some()) {
        let twins = lost
            .iter()
            .filter(|lost| lost.amount == handover.amount || is_earlier_version(lost, handover));
        let overpaid: Vec<_> = twins
            .flat_map(|twin| &twin.sides)
            .filter(|side| side.owed() < 0)
            .collect();
        for side in &mut handover.sides {
            let has_twin = overpaid
                .iter()
                .any(|other| other.role == side.role && is_same(other.bank, side.bank));
            if has_twin && side.implied().is_some() {
                side.rows.pop();
                side.is_stated = true;
            }
        }
    }
}

/// A restore that also loses income or a payment repeats a handover with another amount.
fn is_earlier_version(lost: &Obligation<'_>, handover: &Obligation<'_>) -> bool {
    let is_handover = Key::parse(&lost.key).is_some_and(|key| key.suffix == Some(HANDOVER));
    is_handover && lost.at <= handover.at && lost.resembles(handover)
}

fn of_side<'a>(
    cx: Context<'a>,
    payer: &'a Group,
    rows: &[Transfer],
    has_vanished: bool,
) -> Option<Obligation<'a>> {
    let first = rows.first()?;
    let key = Key::parse(&first.key).filter(|key| key.suffix != Some(DISCARD))?;
    let local = rows.iter().find(|row| row.is_local());
    let side = if first.receiver.is_empty() {
        // The journal may lack a group's early history.
        movements::get(payer, 0).filter(|oldest| oldest.height <= key.height)?;
        // Only another site's treasurer can deal with its rows, so they are shown for a limited time.
        let is_reported =
            payer.remote().is_none() && first.at.saturating_add(REPEAT_WINDOW) > cx.now();
        if local.is_none() && !is_reported {
            return None;
        }
        let recorder = local.and_then(|row| cx.chain.group(&row.source));
        let bank = recorder.unwrap_or_else(|| bank_of(cx.chain, payer));
        Side::new(cx, Role::Payer, (payer, bank), 0, rows.to_vec())
    } else {
        let payee = cx.chain.group(key.payee)?;
        let bank = cx.chain.group(&local?.receiver)?;
        let held = with_held(cx.chain, bank);
        held.iter().find(|group| is_same(group, payee))?;
        let reference = key.entry_reference(payer.address());
        let is_booked = movements::with_reference(payee, &reference)
            .next()
            .is_some()
            || payee
                .history
                .pending_entries()
                .any(|recorded| recorded.entry.reference == reference);
        let mut entries = entries_for(cx, payee, &reference);
        entries.retain(|index| is_same(bank_for(cx.chain, payee, *index), bank));
        let due = if !entries.is_empty() {
            net_amount(payee, &entries).min(key.units())
        } else if has_vanished && is_booked {
            key.units()
        } else {
            0
        };
        // A handover's key names the successor, but the money stays the venture's.
        let owner = match key.suffix {
            Some(HANDOVER) => payer,
            _ => payee,
        };
        Side::new(cx, Role::Payee, (owner, bank), due, rows.to_vec())
    };
    let amount = Coin::new(key.amount, denom(cx, side.group)?);
    let mut lost = Obligation::new(
        ObligationKind::Lost,
        payer,
        first.key.clone(),
        amount,
        first.at,
    );
    lost.sides.push(side);
    Some(lost)
}
