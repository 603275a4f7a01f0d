//! Finds out whether the books already have the rows that an entry copies from a statement.

use std::collections::HashMap;

use folkmoot_journal::Group;
use jiff::civil::Date;

use super::statement::Statement;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::custody::{bank_of, with_held};
use crate::books::ledger::index::{self, around};
use crate::books::ledger::lines::Source;
use crate::books::ledger::records::{Income, IncomeItem};

fn row_key(date: &str, amount: u64, is_incoming: bool, description: &str) -> String {
    format!("row {date} {amount} {is_incoming} {description}")
}

fn item_key(item: &IncomeItem, is_incoming: bool) -> Option<String> {
    item.is_imported
        .then(|| row_key(&item.date, item.amount, is_incoming, &item.description))
}

/// Returns a text for each imported item, which identical rows share.
pub(crate) fn keys(record: &Income) -> Vec<String> {
    let items = record.items.iter();
    items
        .filter_map(|item| item_key(item, !record.lowers_balance()))
        .collect()
}

/// Whether an entry would give the books more copies of a row than the bank has shown. Two transfers can be identical, and
/// a row can be recorded in any books whose money is in the account.
pub(crate) async fn repeats_a_row(
    cx: Context<'_>,
    books: &Group,
    record: &Income,
    denom: &str,
) -> Result<bool, Error> {
    let mut added: HashMap<String, usize> = HashMap::new();
    for key in keys(record) {
        *added.entry(key).or_default() += 1;
    }
    let days = record.items.iter();
    let days = days.filter_map(|item| item.date.parse::<Date>().ok());
    let period = days.clone().min().zip(days.max());
    let Some((first, last)) = period.filter(|_| !added.is_empty()) else {
        return Ok(false);
    };
    let bank = bank_of(cx.chain, books);
    let mut recorded = Vec::new();
    for group in with_held(cx.chain, bank) {
        for line in index::during(cx, group, denom, &around(first, last)).1 {
            if let Source::Item { item, .. } = &line.source {
                recorded.extend(item_key(item, line.movement.is_incoming));
            }
        }
        for waiting in group.history.pending_entries() {
            let entry = &waiting.entry;
            let other = Income::find(cx, group, &entry.reference, &entry.amount);
            recorded.extend(other.iter().flat_map(keys));
        }
    }
    let mut at_bank: HashMap<String, usize> = HashMap::new();
    for row in Statement::load(cx, bank).await?.known_rows() {
        let amount = row.amount.unsigned_abs();
        let key = row_key(&row.date, amount, row.amount > 0, &row.description);
        *at_bank.entry(key).or_default() += 1;
    }
    Ok(recorded.iter().any(|key| {
        added.get_mut(key).is_some_and(|count| {
            *count += 1;
            *count > at_bank.get(key).copied().unwrap_or(0)
        })
    }))
}
