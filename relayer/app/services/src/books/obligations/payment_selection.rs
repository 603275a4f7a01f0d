//! Chooses the payments whose obligations a caller needs. Most of a group's payments were completed long ago.

use std::sync::{Arc, PoisonError};

use folkmoot_journal::Group;

use super::obligation::Obligation;
use crate::base::context::Context;
use crate::books::bank_transfers::transfers::{Transfer, Transfers};
use crate::books::bank_transfers::types::Role;
use crate::books::common::custody::{bank_for, is_same};
use crate::books::history::amounts::total;
use crate::books::history::dated::{Completed, PaymentsToGroup, Times, spanning};
use crate::books::history::key::PaymentPosition;
use crate::books::history::movements::{self, positions_to};

/// Every selection has the payments that aren't complete.
#[derive(Default)]
pub(crate) struct Selection<'s> {
    /// Adds the completed payments that were approved, waiting or transferred in these times.
    times: Option<Times>,
    /// The bank account and the denomination that `earlier` is about.
    account: Option<(&'s Group, &'s str)>,
    /// The bank account's change through the payments that were completed before those times, if there are any.
    pub(crate) earlier: Option<i64>,
    /// The payee's address and the reference of its entry, for each payment to a group that was left out.
    pub(crate) skipped_entries: Vec<(String, String)>,
}

impl<'s> Selection<'s> {
    pub(crate) fn during(times: Times) -> Self {
        Self {
            times: Some(times),
            ..Self::default()
        }
    }

    pub(crate) fn for_account(times: Times, bank: &'s Group, denom: &'s str) -> Self {
        Self {
            account: Some((bank, denom)),
            ..Self::during(times)
        }
    }

    fn includes(&self, times: &Times) -> bool {
        self.times
            .as_ref()
            .is_some_and(|wanted| times.end() >= wanted.start() && times.start() <= wanted.end())
    }

    /// Returns the bank account if a payment counts towards `earlier`.
    fn earlier_account(
        &self,
        payer: &Group,
        position: PaymentPosition,
        times: &Times,
    ) -> Option<&'s Group> {
        let (bank, denom) = self.account?;
        let is_earlier = times.end() < self.times.as_ref()?.start();
        (is_earlier && movements::at(payer, position.index).coin.denom == denom).then_some(bank)
    }

    pub(crate) fn add_earlier(&mut self, amount: i64) {
        self.earlier = Some(self.earlier.unwrap_or_default().saturating_add(amount));
    }

    /// Returns the selected payments of a group, oldest first.
    pub(crate) fn of_payer(
        &mut self,
        cx: Context<'_>,
        payer: &Group,
        transfers: &Transfers,
    ) -> Vec<PaymentPosition> {
        let is_to_group = |position: &PaymentPosition| {
            cx.chain
                .groups
                .contains_key(&movements::at(payer, position.index).other)
        };
        let mut positions = transfers.unfinished.clone();
        positions.retain(|position| !is_to_group(position));
        let finished = match self.times {
            Some(_) => transfers.finished.as_slice(),
            None => &[],
        };
        for (position, times, amount) in finished {
            if is_to_group(position) {
                continue;
            }
            if self.includes(times) {
                positions.push(*position);
            } else if let Some(bank) = self.earlier_account(payer, *position, times)
                && is_same(bank_for(cx.chain, payer, position.index), bank)
            {
                self.add_earlier(-amount);
            }
        }
        for payee in cx.chain.groups.keys() {
            positions.extend(self.between(cx, payer, payee, transfers));
        }
        positions.sort_by_key(|position| position.index);
        positions
    }

    /// Returns the selected payments of one group to another, oldest first.
    pub(crate) fn between(
        &mut self,
        cx: Context<'_>,
        payer: &Group,
        payee: &str,
        transfers: &Transfers,
    ) -> Vec<PaymentPosition> {
        let all = positions_to(cx, payer, payee);
        let Some(sorted) = sorted(cx, payer, payee, &all, transfers) else {
            return all;
        };
        let mut positions = sorted.others.clone();
        for payment in &sorted.completed {
            if self.includes(&payment.times) {
                positions.push(payment.position);
            } else if self.account.is_some() {
                self.skipped_entries
                    .push((payee.to_owned(), payment.reference.clone()));
            }
            let bank = self.earlier_account(payer, payment.position, &payment.times);
            for (address, amount) in &payment.moved {
                if bank.is_some_and(|bank| bank.address() == address) {
                    self.add_earlier(*amount);
                }
            }
        }
        positions.sort_by_key(|position| position.index);
        positions
    }
}

/// Returns `None` if there are no payments, or the payee isn't a group.
fn sorted(
    cx: Context<'_>,
    payer: &Group,
    payee: &str,
    positions: &[PaymentPosition],
    transfers: &Transfers,
) -> Option<Arc<PaymentsToGroup>> {
    positions.first()?;
    let groups = [
        cx.chain.groups.get(payer.address())?,
        cx.chain.groups.get(payee)?,
    ]
    .map(Arc::downgrade);
    let mut cache = transfers
        .to_groups
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = cache.get(payee)
        && known
            .groups
            .iter()
            .zip(&groups)
            .all(|(then, now)| then.ptr_eq(now))
    {
        return Some(Arc::clone(known));
    }
    let mut sorted = PaymentsToGroup {
        groups,
        completed: Vec::new(),
        others: Vec::new(),
    };
    for position in positions {
        match completed(
            &Obligation::of_payment(cx, payer, *position, transfers),
            transfers,
        ) {
            Some(payment) => sorted.completed.push(payment),
            None => sorted.others.push(*position),
        }
    }
    let sorted = Arc::new(sorted);
    cache.insert(payee.to_owned(), Arc::clone(&sorted));
    Some(sorted)
}

/// Accepts only plain transfers. Any other row's effect depends on signatures, or on records that the caller may lack.
fn completed(obligation: &Obligation<'_>, transfers: &Transfers) -> Option<Completed> {
    let between = obligation.between.as_ref()?;
    let receiver = obligation.side(Role::Payee)?.bank.address();
    let is_plain =
        |row: &Transfer| row.moved() != 0 && (row.receiver.is_empty() || row.receiver == receiver);
    let confirmed_at = movements::at(between.payee, between.confirmation?).at;
    if between.booked_elsewhere != 0
        || obligation.is_cancelled
        || obligation.is_open()
        || !transfers.rows(&obligation.key).iter().all(is_plain)
    {
        return None;
    }
    let rows = obligation.sides.iter().flat_map(|side| &side.rows);
    let mut moved = Vec::new();
    for side in obligation.sides.iter().filter(|side| !side.rows.is_empty()) {
        let amount = total(side.rows.iter().map(Transfer::moved));
        moved.push((side.bank.address().to_owned(), side.signed(amount)));
    }
    Some(Completed {
        position: obligation.position?,
        times: spanning(obligation.at, rows.map(|row| row.at).chain([confirmed_at])),
        moved,
        reference: between.entry.reference.clone(),
    })
}
