//! Points out a typed entry that the books seem to have already. Two sums can be alike, so it is only a warning.

use folkmoot_api::books::Entry;
use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;

use crate::base::context::Context;
use crate::books::ledger::index::{self, around};
use crate::books::ledger::lines::Source;
use crate::books::ledger::records::{Income, IncomeItem};

/// Dues and takings recur, so only items within this many days are compared.
const DAYS: i32 = 5;

/// Compares the payer if there is one, and otherwise the description.
fn is_alike(cx: Context<'_>, group: &Group, item: &IncomeItem, other: &IncomeItem) -> bool {
    let days = item
        .date
        .parse::<Date>()
        .ok()
        .zip(other.date.parse::<Date>().ok());
    let is_same_text = item.description.to_lowercase() == other.description.to_lowercase();
    // A warning would tell an ordinary member who has paid the earlier item.
    !other.is_confidential(cx, group)
        && item.amount == other.amount
        && item.payer == other.payer
        && (item.payer.is_some() || is_same_text)
        && days.is_some_and(|(day, other_day)| (day - other_day).get_days().abs() <= DAYS)
}

/// Warns if a new or waiting entry resembles an item that is confirmed, or is in another waiting entry.
pub(crate) fn warning(
    cx: Context<'_>,
    group: &Group,
    entry: &Entry,
    record: &Income,
) -> Option<String> {
    let [item] = record.items.as_slice() else {
        return None;
    };
    if item.is_imported || item.is_correction || record.reverses.is_some() {
        return None;
    }
    let denom = &entry.amount.denom;
    let day: Date = item.date.parse().ok()?;
    let times = around(
        day.saturating_sub(DAYS.days()),
        day.saturating_add(DAYS.days()),
    );
    let mut others = Vec::new();
    for line in index::during(cx, group, denom, &times).1 {
        if let Source::Item { item, .. } = line.source
            && line.movement.is_incoming != entry.reversal
        {
            others.push(item);
        }
    }
    for waiting in group.history.pending_entries() {
        let other = &waiting.entry;
        if other.reversal == entry.reversal && other.reference != entry.reference {
            let found = Income::find(cx, group, &other.reference, &other.amount);
            others.extend(found.into_iter().flat_map(|found| found.items));
        }
    }
    let other = others
        .iter()
        .rfind(|other| is_alike(cx, group, item, other))?;
    let shown = other.in_words(cx, group, denom, &record.kind);
    (!item.is_confidential(cx, group)).then(|| say!(cx.words, "entry-repeated", item = shown))
}
