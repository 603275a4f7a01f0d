//! Writes a group's first lines, when it first has dues.

use folkmoot_rules::SeatId;
use jiff::Span;
use jiff::civil::Date;

use super::item::Item;
use super::ledger::Ledger;
use super::line::{Event, Line};
use super::period::Offset;
use super::types::{AccountAmount, Fund};
use crate::base::context::Context;

/// How many days before the first dues a payment counts towards them without a question.
const EARLY_DAYS: i32 = 31;

pub(crate) fn callers_offset(cx: Context<'_>) -> Offset {
    let now = jiff::Timestamp::from_second(cx.now().cast_signed()).unwrap_or_default();
    Offset(cx.words.zone.to_offset(now).seconds())
}

/// Gives an item's dues to another account, or to none. With `asks`, the treasurer is asked whether that is right.
pub(crate) fn reassign(
    ledger: &Ledger,
    item: &Item,
    to: Option<SeatId>,
    asks: bool,
    at: u64,
) -> Vec<Line> {
    let mut before = ledger.parts(item);
    before.retain(|part| part.fund == Fund::Dues);
    let mut after = Vec::new();
    for part in &before {
        after.extend(to.map(|account| AccountAmount { account, ..*part }));
    }
    let mut lines = Line::carrying(&item.id, &before, &after, at);
    if !asks && (!lines.is_empty() || ledger.is_question(item)) {
        lines.push(Line::new(Event::Reviewed(item.id.clone()), at));
    }
    lines
}

/// Keeps the payments from before a day out of the accounts. Those of the last three months raise a question.
pub(crate) fn leave_out_before(ledger: &Ledger, day: Date, at: u64) -> Vec<Line> {
    let recent = day.saturating_sub(Span::new().months(3));
    let mut lines = Vec::new();
    for item in &ledger.items {
        if item.date < day && ledger.lines_about(item).is_empty() {
            lines.extend(reassign(ledger, item, None, item.date >= recent, at));
        }
    }
    lines
}

pub(super) fn first_lines(ledger: &Ledger, first_day: Date, at: u64) -> Vec<Line> {
    leave_out_before(
        ledger,
        first_day.saturating_sub(Span::new().days(EARLY_DAYS)),
        at,
    )
}
