//! The members' payments that have been recorded, and count once a second member confirms their entry.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::register::members;
use crate::books::history::amounts::units;
use crate::books::ledger::records::{Income, Payer, payer_of};

/// Returns each account's total. It checks no permission.
pub(crate) fn by_account(cx: Context<'_>, group: &Group) -> BTreeMap<SeatId, i64> {
    let mut totals: BTreeMap<SeatId, i64> = BTreeMap::new();
    let mut add = |payer: Option<SeatId>, amount: i64| {
        if let Some(payer) = payer {
            let total = totals
                .entry(members::account(cx, group, payer))
                .or_default();
            *total = total.saturating_add(amount);
        }
    };
    let waiting = group
        .history
        .pending_entries()
        .map(|recorded| &recorded.entry);
    for entry in waiting.filter(|entry| !entry.reversal) {
        if let Some(income) = Income::find(cx, group, &entry.reference, &entry.amount) {
            for item in income.items {
                add(item.payer, i64::try_from(item.amount).unwrap_or(i64::MAX));
            }
        } else if let Some(Payer::Known(payer)) = payer_of(cx, &entry.reference) {
            let seat = group.state.seats.last_of(payer.address());
            add(seat.map(|seat| seat.seat), units(&entry.amount));
        }
    }
    totals
}
