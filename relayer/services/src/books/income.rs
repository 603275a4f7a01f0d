//! Records income and reversals.
//!
//! Each operation takes a secret `key`. The same key and input give the same entry, and the contract lets only one such
//! entry wait, so a request that is sent twice records once.

use std::collections::HashSet;

use cosmwasm_std::Coin;
use folkmoot_api::books::Entry;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;

use super::access::{denom, record_order, require_books, require_recorder, require_running};
use super::input::{check_amount, check_line, date_of, invalid, past_date};
use super::lines::{Source, latest_entry_lines};
use super::position::LinePosition;
use super::records::{Income, IncomeItem, ItemId};
use super::types::{DraftEntry, NewIncome, ReversibleIncome};
use crate::context::Context;
use crate::error::Error;
use crate::paging::{PageQuery, PageRequest, Paged};
use crate::register::PrivateText;

/// Stores the details of an entry, and returns the order that records it.
pub(super) async fn draft(
    cx: Context<'_>,
    group: &Group,
    income: &Income,
    key: &str,
) -> Result<DraftEntry, Error> {
    let denom = require_running(cx, group)?;
    let recorder = require_recorder(cx, group)?;
    let secret = format!("{key} {}", group.history.entries().len());
    let text = PrivateText::record(income).salted_by(&secret);
    let entry = Entry {
        amount: Coin::new(income.total(), &denom),
        reference: text.reference().to_string(),
        reversal: income.reverses.is_some(),
    };
    cx.keep_private(group.address(), &[text]).await?;
    Ok(DraftEntry {
        order: record_order(cx, group, recorder, entry.clone()),
        entry,
        details: income.in_words(cx, group, &denom),
    })
}

pub async fn record_income(
    cx: Context<'_>,
    group: &Group,
    new: NewIncome,
    key: &str,
) -> Result<DraftEntry, Error> {
    require_recorder(cx, group)?;
    check_amount(new.amount)?;
    check_line("description", &new.description, MAX_TITLE)?;
    if let Some(seat) = new
        .payer
        .filter(|seat| group.state.seats.get(*seat).is_none())
    {
        return Err(invalid(format!("the group has no member {seat}")));
    }
    let today = date_of(cx, cx.now());
    let date = match &new.date {
        Some(text) => past_date(cx, text).ok_or_else(|| {
            invalid(format!(
                "the date is {text:?}, and must be from 1970-01-01 to {today}"
            ))
        })?,
        None => today,
    };
    let item = IncomeItem {
        date: date.to_string(),
        amount: new.amount,
        payer: new.payer,
        description: new.description,
        is_imported: false,
    };
    let income = Income {
        items: vec![item],
        reverses: None,
    };
    draft(cx, group, &income, key).await
}

/// Returns the confirmed items that have no reversal, not even a waiting one, newest first.
fn items_in_force<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> impl Iterator<Item = (LinePosition, ItemId, IncomeItem)> {
    let waiting = group.history.pending_entries().filter_map(|recorded| {
        Income::find(cx, group, &recorded.entry.reference, &recorded.entry.amount)?.reverses
    });
    // A reversal is newer than its item, so it is seen first.
    let mut reversed: HashSet<ItemId> = waiting.collect();
    latest_entry_lines(cx, group).filter_map(move |line| {
        let position = LinePosition::of(&line);
        let Source::Item { id, item, reverses } = line.source else {
            return None;
        };
        if !line.movement.is_incoming {
            reversed.extend(reverses);
            return None;
        }
        (!reversed.contains(&id)).then_some((position, id, item))
    })
}

fn public_id((entry, place): ItemId) -> String {
    format!("{}-{place}", entry.hex())
}

/// Returns the ID and the description of each item of income that can be reversed, newest first. It reads the books only as
/// far as it is advanced.
pub fn reversible<'a>(cx: Context<'a>, group: &'a Group) -> impl Iterator<Item = (String, String)> {
    let denom = denom(cx, group).unwrap_or_default();
    items_in_force(cx, group)
        .map(move |(_, id, item)| (public_id(id), item.in_words(cx, group, &denom)))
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
    Ok(found.map(|(_, id, item)| ReversibleIncome {
        id: public_id(id),
        heading: item.in_words(cx, group, &denom),
        money: (&Coin::new(item.amount, &denom)).into(),
        date: item.date,
        description: item.description,
    }))
}

pub async fn reverse_income(
    cx: Context<'_>,
    group: &Group,
    item: &str,
    key: &str,
) -> Result<DraftEntry, Error> {
    require_recorder(cx, group)?;
    let found = items_in_force(cx, group).find(|(_, id, _)| public_id(*id) == item);
    let (_, id, item) = found.ok_or_else(|| Error::missing("not-waiting"))?;
    let reversal = IncomeItem {
        is_imported: false,
        date: date_of(cx, cx.now()).to_string(),
        ..item
    };
    let income = Income {
        items: vec![reversal],
        reverses: Some(id),
    };
    draft(cx, group, &income, key).await
}
