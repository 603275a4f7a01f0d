//! Records income, charges and reversals.
//!
//! Each operation takes a secret `key`. The same key and input give the same entry, and the site accepts an entry only
//! once, so a request that is sent twice records once.

use std::collections::HashMap;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::{group_payments, similar};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invited;
use crate::base::register::PrivateText;
use crate::books::balances::advances;
use crate::books::common::access::{
    denom, is_account_holder, record_order, require_books, require_recorder,
};
use crate::books::common::input::{check_amount, check_line, checked_date, date_of, invalid};
use crate::books::common::payer::by_reference;
use crate::books::common::types::{DraftEntry, NewCharge, NewIncome, ReversibleIncome};
use crate::books::dues::review::protect;
use crate::books::history::amounts::units;
use crate::books::history::periods::{is_shared_out, spendable};
use crate::books::history::timeline::has_balances;
use crate::books::ledger::lines::{Source, latest_entry_lines};
use crate::books::ledger::position::LinePosition;
use crate::books::ledger::records::{EntryKind, Income, IncomeItem, ItemId, public_id};

/// Stores the details of an entry, and returns the order that records it.
pub(crate) async fn draft(
    cx: Context<'_>,
    group: &Group,
    income: &Income,
    key: &str,
) -> Result<DraftEntry, Error> {
    let denom = require_books(cx, group)?;
    let recorder = require_recorder(cx, group)?;
    if is_shared_out(group) {
        if income.lowers_balance() && !is_account_holder(group, recorder.address()) {
            return Err(Error::conflict("late-cost-of-holder"));
        }
    } else if income.kind == EntryKind::Charge && income.lowers_balance() {
        check_covered(cx, group, &Coin::new(income.total(), &denom))?;
    }
    let secret = format!("{key} {}", group.history.entries().len());
    let text = PrivateText::record(income).salted_by(&secret);
    let entry = Entry {
        amount: Coin::new(income.total(), &denom),
        reference: text.reference().to_string(),
        reversal: income.lowers_balance(),
    };
    cx.keep_private(group.address(), &[text]).await?;
    Ok(DraftEntry {
        order: record_order(cx, group, recorder, entry.clone()),
        warning: similar::warning(cx, group, &entry, income),
        entry,
        details: income.in_words(cx, group, &denom),
    })
}

/// Like [`draft`]. If joint books can't cover the account holder's entry, it returns the entry for an advance instead.
pub(crate) async fn draft_with_advance(
    cx: Context<'_>,
    group: &Group,
    income: Income,
    key: &str,
) -> Result<DraftEntry, Error> {
    let amount = Coin::new(income.total(), require_books(cx, group)?);
    let may_advance = has_balances(group)
        && !is_shared_out(group)
        && is_account_holder(group, require_recorder(cx, group)?.address());
    let missing = amount
        .amount
        .saturating_sub(charge_limit(group, &amount.denom));
    if !may_advance || !income.lowers_balance() || missing.is_zero() {
        return draft(cx, group, &income, key).await;
    }
    let advance = advances::before(cx, income, units(&Coin::new(missing, &amount.denom)));
    let mut entry = draft(cx, group, &advance, key).await?;
    entry.details.push(say!(
        cx.words,
        "balance-advance-first",
        amount = cx.words.money(&amount)
    ));
    Ok(entry)
}

/// Returns the largest charge that the contract accepts once all waiting income has been confirmed.
fn charge_limit(group: &Group, denom: &str) -> Uint256 {
    let waiting = group
        .history
        .pending_entries()
        .map(|recorded| &recorded.entry);
    let income = waiting.filter(|entry| !entry.reversal && entry.amount.denom == denom);
    income
        .map(|entry| entry.amount.amount)
        .fold(spendable(group, denom), Uint256::saturating_add)
}

fn check_covered(cx: Context<'_>, group: &Group, charge: &Coin) -> Result<(), Error> {
    let limit = charge_limit(group, &charge.denom);
    if charge.amount <= limit {
        return Ok(());
    }
    Err(Error::conflict("charge-too-large").because(say!(
        cx.words,
        "charge-limit",
        amount = cx.words.money(charge),
        limit = cx.words.money(&Coin::new(limit, &charge.denom))
    )))
}

pub(crate) fn check_payer(group: &Group, payer: Option<SeatId>) -> Result<(), Error> {
    match payer.filter(|seat| !invited::is_known(group, *seat)) {
        Some(seat) => Err(invalid(detail!("no-such-member", member = seat))),
        None => Ok(()),
    }
}

fn checked_item(cx: Context<'_>, group: &Group, new: NewIncome) -> Result<IncomeItem, Error> {
    require_recorder(cx, group)?;
    check_amount(new.amount)?;
    check_line("description", &new.description, MAX_TITLE)?;
    check_payer(group, new.payer)?;
    let date = checked_date(cx, new.date.as_deref())?;
    let referenced = by_reference(group, &new.description);
    if new.opening == Some(true) && (new.payer.is_some() || group.joint_books().is_some()) {
        return Err(invalid(say!(cx.words, "fault-opening-entry")));
    }
    Ok(IncomeItem {
        date: date.to_string(),
        amount: new.amount,
        payer: new.payer.or(referenced
            .first()
            .copied()
            .filter(|_| referenced.len() == 1)),
        description: new.description,
        is_imported: false,
        may_be_dues: false,
        opening: new.opening,
        is_correction: false,
    })
}

pub async fn record_income(
    cx: Context<'_>,
    group: &Group,
    new: NewIncome,
    key: &str,
) -> Result<DraftEntry, Error> {
    cx.mail_hints.only_caller();
    let is_unrelated = new.unrelated;
    let item = checked_item(cx, group, new)?;
    let warning = group_payments::check(cx, group, &item, is_unrelated).await?;
    let income = Income::of(EntryKind::Income, vec![item]);
    let mut entry = draft(cx, group, &income, key).await?;
    entry.warning = entry.warning.or(warning);
    Ok(entry)
}

/// Records money that the bank has taken without a transfer. A second member confirms it, instead of a vote.
pub async fn record_charge(
    cx: Context<'_>,
    group: &Group,
    charge: NewCharge,
    key: &str,
) -> Result<DraftEntry, Error> {
    let new = NewIncome {
        amount: charge.amount,
        description: charge.description,
        payer: None,
        date: charge.date,
        opening: None,
        unrelated: false,
    };
    let mut item = checked_item(cx, group, new)?;
    protect(cx, group, vec![&mut item], true).await?;
    draft_with_advance(cx, group, Income::of(EntryKind::Charge, vec![item]), key).await
}

/// Returns the confirmed income and charges that have no reversal, not even a waiting one, newest first.
fn items_in_force<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> impl Iterator<Item = (LinePosition, ItemId, IncomeItem, EntryKind)> {
    let waiting = group.history.pending_entries().filter_map(|recorded| {
        Income::find(cx, group, &recorded.entry.reference, &recorded.entry.amount)?.reverses
    });
    // A reversal is newer than its item, so it is seen first. It cancels only one copy of an entry that was confirmed twice.
    let mut reversals: HashMap<ItemId, usize> = HashMap::new();
    for id in waiting {
        *reversals.entry(id).or_default() += 1;
    }
    latest_entry_lines(cx, group).filter_map(move |line| {
        let position = LinePosition::of(&line);
        let is_incoming = line.movement.is_incoming;
        let Source::Item {
            id,
            item,
            reverses,
            kind,
        } = line.source
        else {
            return None;
        };
        if let Some(reversed) = reverses {
            *reversals.entry(reversed).or_default() += 1;
        }
        if let Some(count @ 1..) = reversals.get_mut(&id) {
            *count -= 1;
            return None;
        }
        let is_original = match kind {
            EntryKind::Income => is_incoming,
            EntryKind::Charge => !is_incoming,
            EntryKind::Return(_) => false,
        };
        (is_original && !item.is_correction).then_some((position, id, item, kind))
    })
}

pub(crate) fn is_in_force(cx: Context<'_>, group: &Group, item: ItemId) -> bool {
    items_in_force(cx, group).any(|(_, id, ..)| id == item)
}

fn heading(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
    item: &IncomeItem,
    kind: &EntryKind,
) -> String {
    let item = item.in_words(cx, group, denom, kind);
    match kind {
        EntryKind::Charge => format!("{item} · {}", say!(cx.words, "charge")),
        EntryKind::Income | EntryKind::Return(_) => item,
    }
}

/// Returns the ID and the description of each item of income that can be reversed, newest first. It reads the books only as
/// far as it is advanced.
pub fn reversible<'a>(cx: Context<'a>, group: &'a Group) -> impl Iterator<Item = (String, String)> {
    let denom = denom(cx, group).unwrap_or_default();
    items_in_force(cx, group)
        .map(move |(_, id, item, kind)| (public_id(id), heading(cx, group, &denom, &item, &kind)))
}

/// Returns a page of the income that can be reversed, newest first.
pub fn reversible_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<ReversibleIncome>, Error> {
    let denom = require_books(cx, group)?;
    let page = PageRequest::<LinePosition>::new(query)?;
    let items = items_in_force(cx, group);
    let rest = items.filter(|(position, ..)| page.after.is_none_or(|after| *position < after));
    let found = page.take(rest, |(position, ..)| *position);
    Ok(found.map(|(_, id, item, kind)| ReversibleIncome {
        id: public_id(id),
        heading: heading(cx, group, &denom, &item, &kind),
        money: (&Coin::new(item.amount, &denom)).into(),
        description: item.shown_description(cx, group, &kind),
        date: item.date,
    }))
}

pub async fn reverse_income(
    cx: Context<'_>,
    group: &Group,
    item: &str,
    key: &str,
) -> Result<DraftEntry, Error> {
    require_recorder(cx, group)?;
    let found = items_in_force(cx, group).find(|(_, id, ..)| public_id(*id) == item);
    let (_, id, item, kind) = found.ok_or_else(|| Error::missing("not-waiting"))?;
    let reversal = IncomeItem {
        is_imported: false,
        date: date_of(cx, cx.now()).to_string(),
        ..item
    };
    let income = Income {
        reverses: Some(id),
        ..Income::of(kind, vec![reversal])
    };
    draft_with_advance(cx, group, income, key).await
}
