//! Checks, when it is submitted, that the books don't already have what a prepared entry or write-off would add.
//!
//! The contract refuses a repeated reference only while the first entry is waiting, and never reads the records.

use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::load::balances_of;
use crate::books::bank_transfers::side::Side;
use crate::books::common::custody::bank_of;
use crate::books::debts::list as obligations;
use crate::books::debts::transfer_steps::Target;
use crate::books::history::amounts::units;
use crate::books::history::key::Key;
use crate::books::history::movements::{self, ENTRY, positions_to};
use crate::books::ledger::cancellations::has_return_entry;
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::ledger::records::{EntryKind, Income, Payment, payer_of, public_id};
use crate::books::obligations::obligation::Obligation;
use crate::books::recording::income::is_in_force;
use crate::books::statements::recorded_rows;
use crate::links::acts::address_to_partner;

const fn refuse_if(is_repeated: bool) -> Result<(), Error> {
    if is_repeated {
        return Err(Error::conflict("entry-recorded"));
    }
    Ok(())
}

/// Returns a key for each thing that the entry would put into the books, and fails if they have one already. A program's
/// own reference, such as `dues`, can be repeated.
pub(crate) async fn check_new_entry(
    cx: Context<'_>,
    books: &Group,
    entry: &Entry,
) -> Result<Vec<String>, Error> {
    let amount = &entry.amount;
    let own_key = format!("entry {} {amount} {}", entry.reference, entry.reversal);
    if let Some(payment) = confirmed_payment(cx, books, entry) {
        refuse_if(payment.booked > 0 && units(amount) > payment.rest())?;
        return Ok(vec![own_key]);
    }
    let Some(record) = Income::find(cx, books, &entry.reference, amount) else {
        // Outside joint books, money from another group arrives in one entry.
        let is_whole = books.joint_books().is_none() && payer_of(cx, &entry.reference).is_some();
        refuse_if(is_whole && is_in_balance(books, entry) == Some(true))?;
        return Ok(Vec::new());
    };
    refuse_if(is_recorded(books, entry))?;
    let mut keys = vec![own_key];
    if let Some(item) = record.reverses {
        refuse_if(!is_in_force(cx, books, item))?;
        keys.push(format!("reversal {}", public_id(item)));
    } else if let EntryKind::Return(payment) = &record.kind {
        let height = Key::parse(payment).map_or(0, |key| key.height);
        refuse_if(has_return_entry(cx, books, payment, amount, height))?;
        keys.push(format!("return {payment}"));
    } else if record.is_correction() && record.charges_to_follow.is_empty() {
        let needed = balances_of(cx, books).await?.correction;
        let is_outdated = needed.saturating_abs() != units(amount);
        let mut waiting = books.history.pending_entries();
        refuse_if(is_outdated || waiting.next().is_some())?;
        keys.push("correction".to_owned());
    } else {
        let is_repeated = recorded_rows::repeats_a_row(cx, books, &record, &amount.denom).await?;
        refuse_if(is_repeated)?;
        keys.extend(recorded_rows::keys(&record));
        keys.extend(Box::pin(check_difference(cx, books, entry)).await?);
    }
    Ok(keys)
}

/// Whether this very entry has been recorded. An entry that is prepared after a discard has another reference, and closed
/// books report a confirmed cost as discarded. But a program may have reversed an entry under its own reference.
fn is_recorded(books: &Group, entry: &Entry) -> bool {
    let mut recorded = books.history.entries().iter();
    recorded.any(|recorded| recorded.entry == *entry) && is_in_balance(books, entry) != Some(false)
}

/// Returns `None` unless an entry with this reference and amount has been confirmed.
fn is_in_balance(books: &Group, entry: &Entry) -> Option<bool> {
    let all = movements::with_reference(books, &entry.reference);
    let confirmed = all.filter(|movement| movement.cause == ENTRY && movement.coin == entry.amount);
    Some(confirmed.last()?.is_incoming != entry.reversal)
}

/// Finds the other group's payment whose arrival an entry confirms.
fn confirmed_payment<'a>(
    cx: Context<'a>,
    books: &Group,
    entry: &Entry,
) -> Option<GroupPayment<'a>> {
    let (_, key) = Key::of_entry(&entry.reference, "", entry.amount.amount)?;
    let mut payments = cx.chain.groups.values().flat_map(|payer| {
        let mut positions = positions_to(cx, payer, books.address());
        positions.retain(|position| movements::at(payer, position.index).height == key.height);
        positions
            .into_iter()
            .filter_map(move |position| GroupPayment::of(cx, payer, position))
    });
    payments.find(|payment| {
        !entry.reversal
            && signed_reference(cx, books, &payment.entry) == entry.reference
            && (payment.is_divisible || payment.entry.amount == entry.amount)
    })
}

/// Returns an entry's reference as its recorder signs it. Joint books on another site know the payer by another address.
fn signed_reference(cx: Context<'_>, books: &Group, entry: &Entry) -> String {
    let mut message = ExecuteMsg::JointEntry {
        path: vec![books.address().to_owned()],
        step: EntryStep::Record,
        entry: entry.clone(),
    };
    address_to_partner(cx.chain, &mut message);
    match message {
        ExecuteMsg::JointEntry { entry, .. } => entry.reference,
        _ => entry.reference.clone(),
    }
}

/// Finds the side of an obligation for which an entry or a payment with this reference was drafted.
fn drafted_for<'l, 'a>(
    list: &'l [Obligation<'a>],
    reference: &str,
) -> Option<(&'l Obligation<'a>, &'l Side<'a>)> {
    list.iter().find_map(|obligation| {
        let mut sides = obligation.sides.iter();
        let side = sides.find(|side| side.drafts.iter().any(|draft| draft == reference))?;
        Some((obligation, side))
    })
}

fn side_key(obligation: &Obligation<'_>, side: &Side<'_>) -> String {
    format!("difference {} {:?}", obligation.id(), side.role)
}

/// Checks an entry that brings the books to the bank for one obligation.
async fn check_difference(
    cx: Context<'_>,
    books: &Group,
    entry: &Entry,
) -> Result<Option<String>, Error> {
    let bank = bank_of(cx.chain, books);
    let drafted = obligations::difference_entries(cx, bank).await?;
    if !drafted.contains_key(&entry.reference) {
        return Ok(None);
    }
    let list = obligations::all(cx, bank).await?;
    let Some((obligation, side)) = drafted_for(&list, &entry.reference) else {
        return Ok(None);
    };
    let amount = units(&entry.amount);
    let needed = [side.lacks(), side.to_enter()].map(i64::saturating_abs);
    refuse_if(!needed.contains(&amount))?;
    Ok(Some(side_key(obligation, side)))
}

/// Like [`check_new_entry`], for a proposal that writes off a debt or pays a claim. An ordinary payment only gets a warning
/// if it resembles another.
pub(crate) async fn check_new_payments(
    cx: Context<'_>,
    books: &Group,
    actions: &[Action],
) -> Result<Vec<String>, Error> {
    let mut keys = Vec::new();
    for action in actions {
        if let Action::Spend { to, .. } = action
            && Payment::find(cx, books, to).is_some_and(|record| record.is_write_off)
        {
            let list = obligations::all(cx, bank_of(cx.chain, books)).await?;
            let Some((obligation, side)) = drafted_for(&list, to) else {
                continue;
            };
            let target = Target::new(cx, obligation, side.role)?;
            let is_needed = target.can_write_off() || target.can_propose_paying();
            refuse_if(!is_needed)?;
            keys.push(side_key(obligation, side));
        }
    }
    Ok(keys)
}
