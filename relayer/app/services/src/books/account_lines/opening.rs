//! Writes a group's first lines: when it first has dues, or from the dues that release 0.1.1 computed on every view.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use jiff::Span;
use jiff::civil::Date;
use serde::Deserialize;

use super::item::Item;
use super::ledger::Ledger;
use super::line::{Batch, Event, Line};
use super::period::Offset;
use super::rates::Rates;
use super::types::{AccountAmount, AccountChange, DuesRate, Fund};
use crate::base::context::Context;

/// How many days before the first dues a payment counts towards them without a question.
const EARLY_DAYS: i32 = 31;

/// The setting in which release 0.1.1 kept a group's dues. It is only read.
#[derive(Deserialize)]
pub(super) struct ReleasedPlan {
    rates: Vec<DuesRate>,
    /// Earlier payments didn't count.
    counts_from: String,
    set_by: SeatId,
    set_at: u64,
}

pub(super) fn callers_offset(cx: Context<'_>) -> Offset {
    let now = jiff::Timestamp::from_second(cx.now().cast_signed()).unwrap_or_default();
    Offset(cx.words.zone.to_offset(now).seconds())
}

/// Gives an item's dues to another account, or to none. With `asks`, the treasurer is asked whether that is right.
fn reassign(ledger: &Ledger, item: &Item, to: Option<SeatId>, asks: bool, at: u64) -> Vec<Line> {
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
fn leave_out_before(ledger: &Ledger, day: Date, at: u64) -> Vec<Line> {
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

/// Returns lines by which everybody owes what release 0.1.1 shows now, and a prepared correction for each overlap.
pub(super) fn migrate(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    plan: &ReleasedPlan,
) -> Vec<Line> {
    let now = cx.now();
    let mut rates = Rates::default();
    let mut lines = Vec::new();
    for rate in &plan.rates {
        let from = rate.first();
        rates.set(None, from, Some(rate.clone()));
        let mut line = Line::new(
            Event::Rate {
                from,
                rate: Some(rate.clone()),
            },
            plan.set_at,
        );
        line.by = Some(plan.set_by);
        lines.push(line);
    }
    lines.extend(released_charges(cx, group, &rates));
    let counts_from = plan.counts_from.parse().unwrap_or(Date::MIN);
    lines.extend(leave_out_before(ledger, counts_from, now));
    // Former members and member groups had no account. A member who came back kept her payments.
    let seats = &group.state.seats;
    for item in ledger.items.iter().filter(|item| item.date >= counts_from) {
        let Some(payer) = item.payer.and_then(|payer| seats.get(payer)) else {
            continue;
        };
        let current = payer.holder.keys().first().and_then(|key| seats.of(key));
        let current = current.filter(|seat| !seat.holder.is_group() && item.amount > 0);
        let current = current.map(|seat| seat.seat);
        if current != item.payer {
            lines.extend(reassign(ledger, item, current, false, now));
        }
    }
    lines.push(Line::new(Event::Billed(callers_offset(cx)), now));
    lines
}

/// Charges today's members by today's standing, and in full for a period that the next rate cut short.
fn released_charges(cx: Context<'_>, group: &Group, rates: &Rates) -> Vec<Line> {
    let now = cx.now();
    let today = callers_offset(cx).day_of(now);
    let mut charges = Batch::default();
    let mut prepared = Vec::new();
    for stretch in rates.stretches(None) {
        let voters_only = stretch.rate.is_some_and(|rate| rate.voters_only);
        for (period, amount) in stretch
            .charges()
            .take_while(|(period, _)| period.first <= today)
        {
            let end = period.end.min(stretch.days.end);
            let ends_at = cx.words.read_date(&end.to_string()).unwrap_or(u64::MAX);
            let mut is_charged = false;
            for member in group.state.seats.held() {
                if !member.holder.is_group()
                    && member.since < ends_at
                    && (!voters_only || member.standing.is_core())
                {
                    charges.add(
                        member.seat,
                        Event::Charge {
                            period,
                            is_own: false,
                        },
                        amount,
                    );
                    is_charged = true;
                }
            }
            if is_charged && end < period.end && end <= today {
                let change = AccountChange::Overlap {
                    first_day: period.first.to_string(),
                    from: end.to_string(),
                };
                prepared.push(Line::new(
                    Event::Requested {
                        change,
                        concerns: Vec::new(),
                        is_import: false,
                    },
                    now,
                ));
            }
        }
    }
    [charges.into_lines(now), prepared].concat()
}
