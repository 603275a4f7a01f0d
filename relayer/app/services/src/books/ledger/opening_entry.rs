//! Says which entry is the money with which the books began.
//!
//! A signed record can't change, so a later choice by the treasurer is stored beside it.

use std::collections::BTreeMap;

use folkmoot_api::books::Entry;
use folkmoot_journal::Group;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::index;
use super::lines::{self, Line, Source};
use super::records::{EntryKind, Income, IncomeItem, ItemId, public_id};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::access::require_statement;
use crate::books::common::input::invalid;
use crate::books::common::store::Setting;
use crate::books::history::movements;

/// How many of the earliest items the treasurer chooses from.
const MAX_CANDIDATES: usize = 30;

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OpeningEntry {
    /// The ID of an item of income, as it is listed for reversals. Without it, the books have no opening entry.
    pub id: Option<String>,
}

pub struct Candidate {
    pub id: String,
    pub heading: String,
    pub is_opening: bool,
}

/// Whether an item is the opening balance, by its ID. It overrides the item's record.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct OpeningMarks(BTreeMap<String, bool>);

impl OpeningMarks {
    pub(crate) async fn load(cx: Context<'_>, group: &Group) -> sqlx::Result<Self> {
        let stored = Setting::OpeningEntry.load(cx.db, group.address()).await?;
        Ok(stored.unwrap_or_default())
    }

    pub(crate) fn is_opening(&self, id: ItemId, item: &IncomeItem) -> bool {
        if !self.0.is_empty()
            && let Some(is_marked) = self.0.get(&public_id(id))
        {
            return *is_marked;
        }
        item.is_opening_balance()
    }
}

/// Returns the income in the entries with the earliest dates.
fn items<'a>(cx: Context<'a>, group: &'a Group) -> impl Iterator<Item = (ItemId, IncomeItem)> {
    let ledger = index::of(cx, group);
    let mut order: Vec<usize> = (0..ledger.movements.len()).collect();
    order.retain(|place| ledger.movements[*place].amount > 0);
    order.sort_by_key(|place| *ledger.movements[*place].times.start());
    order.truncate(MAX_CANDIDATES);
    let lines = order
        .into_iter()
        .flat_map(move |place| ledger.lines(cx, group, &ledger.movements[place]));
    lines.filter_map(income_in)
}

fn income_in(line: Line<'_>) -> Option<(ItemId, IncomeItem)> {
    match line.source {
        Source::Item {
            id,
            item,
            kind: EntryKind::Income,
            ..
        } if line.movement.is_incoming => Some((id, item)),
        _ => None,
    }
}

/// Whether a waiting or confirmed entry was recorded as an opening balance.
pub(crate) fn is_in_entry(cx: Context<'_>, group: &Group, entry: &Entry) -> bool {
    let record = Income::find(cx, group, &entry.reference, &entry.amount);
    record.is_some_and(|record| {
        !record.lowers_balance() && record.items.iter().any(IncomeItem::is_opening_balance)
    })
}

/// Whether the books are young, and have no opening entry. The treasurer may have recorded other income first, or have
/// reversed a wrong balance.
pub async fn is_missing(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    if group.joint_books().is_some() || movements::count(group) >= MAX_CANDIDATES {
        return Ok(false);
    }
    let marks = OpeningMarks::load(cx, group).await?;
    Ok(!items(cx, group).any(|(id, item)| marks.is_opening(id, &item)))
}

/// Returns the earliest items of income, for the treasurer to choose from.
pub async fn candidates(cx: Context<'_>, group: &Group) -> Result<Vec<Candidate>, Error> {
    let denom = require_statement(cx, group)?;
    let marks = OpeningMarks::load(cx, group).await?;
    let earliest = items(cx, group)
        .filter(|(_, item)| item.payer.is_none())
        .take(MAX_CANDIDATES);
    let candidates = earliest.map(|(id, item)| Candidate {
        id: public_id(id),
        heading: item.in_words(cx, group, &denom, &EntryKind::Income),
        is_opening: marks.is_opening(id, &item),
    });
    Ok(candidates.collect())
}

/// Makes one item the opening entry, in place of any other. The balance stays the same.
pub async fn mark(cx: Context<'_>, group: &Group, chosen: &OpeningEntry) -> Result<(), Error> {
    require_statement(cx, group)?;
    let mut marks = OpeningMarks::default();
    for (id, item) in lines::itemise(cx, group).into_iter().filter_map(income_in) {
        let id = public_id(id);
        let is_chosen = chosen.id.as_ref() == Some(&id);
        if is_chosen && item.payer.is_some() {
            return Err(invalid(say!(cx.words, "fault-opening-entry")));
        }
        if is_chosen || item.is_opening_balance() {
            marks.0.insert(id, is_chosen);
        }
    }
    if chosen
        .id
        .as_ref()
        .is_some_and(|id| !marks.0.contains_key(id))
    {
        return Err(Error::missing("no-such-payment"));
    }
    Ok(Setting::OpeningEntry
        .save(cx.db, group.address(), json!(marks))
        .await?)
}
