//! Reads the ledger's lines for a period, and only adds up the earlier ones.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError};

use folkmoot_journal::{Group, Movement};
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::lines::{Line, Source, lines_at};
use super::position::LinePosition;
use crate::base::context::Context;
use crate::base::register::Reference;
use crate::books::history::amounts::units;
use crate::books::history::dated::{DatedEntry, DatedLedger, DatedMovement, Times, spanning};
use crate::books::history::key::PaymentPosition;
use crate::books::history::movements::{self, positioned};

/// Returns a range that includes these days in every time zone. The caller compares the dates within it.
pub(crate) fn around(first: Date, last: Date) -> Times {
    const MARGIN: u64 = 2 * 86_400;
    let seconds = |day: Date| match day.to_zoned_datetime(TimeZone::UTC) {
        Ok(midnight) => midnight.timestamp().as_second().max(0).cast_unsigned(),
        Err(_) if day.year() < 0 => 0,
        Err(_) => u64::MAX,
    };
    seconds(first).saturating_sub(MARGIN)..=seconds(last).saturating_add(MARGIN)
}

pub(crate) fn signed(movement: &Movement) -> i64 {
    if movement.is_incoming {
        units(&movement.coin)
    } else {
        -units(&movement.coin)
    }
}

/// After a change, it reads only the records of the new entries.
pub(crate) fn of(cx: Context<'_>, group: &Group) -> Arc<DatedLedger> {
    let register = cx.readable.current_or_former(group.address());
    let (generation, until) = register.map(|register| register.lineage()).unzip();
    let key = (
        group.address().to_owned(),
        until.map(|until| until.unwrap_or(u64::MAX)),
    );
    let lock = || {
        cx.ledgers()
            .dated
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    };
    let known = lock().get(&key).cloned();
    let known = known
        .filter(|known| known.generation == generation)
        .unwrap_or_default();
    let mut ledger = DatedLedger {
        source: movements::version(group),
        register: register.map(Arc::downgrade).unwrap_or_default(),
        generation,
        ..DatedLedger::default()
    };
    if known.source.ptr_eq(&ledger.source) && known.register.ptr_eq(&ledger.register) {
        return known;
    }
    for (movement, position) in positioned(group, 0..movements::count(group)) {
        let earlier = known
            .movements
            .get(position.index)
            .and_then(|dated| dated.entry.clone());
        let entry = earlier
            .filter(|entry| entry.movement == *movement)
            .or_else(|| read_entry(cx, group, position).map(Arc::new));
        ledger.movements.push(DatedMovement {
            position,
            times: entry
                .as_ref()
                .map_or(movement.at..=movement.at, |entry| entry.times.clone()),
            amount: signed(movement),
            entry,
        });
    }
    ledger.apply_reversals();
    let ledger = Arc::new(ledger);
    lock().insert(key, Arc::clone(&ledger));
    ledger
}

fn read_entry(cx: Context<'_>, group: &Group, position: PaymentPosition) -> Option<DatedEntry> {
    let movement = movements::at(group, position.index);
    let reference = Reference::parse(&movement.other)?;
    let lines = lines_at(cx, group, position);
    let first = lines.first()?;
    let Source::Item { reverses, .. } = first.source else {
        return None;
    };
    Some(DatedEntry {
        movement: movement.clone(),
        reference,
        times: spanning(first.movement.at, lines.iter().map(|line| line.movement.at)),
        amounts: lines.iter().map(|line| signed(&line.movement)).collect(),
        reverses,
        is_return: first.is_return(),
    })
}

impl DatedLedger {
    /// Earlier releases could confirm one entry twice, so each reversal cancels only the oldest copy that still counts. A
    /// reversal without such a copy has changed the balance, and counts like any other line.
    fn apply_reversals(&mut self) {
        let mut copies: HashMap<Reference, Vec<(usize, Arc<DatedEntry>)>> = HashMap::new();
        for index in 0..self.movements.len() {
            let Some(entry) = self.movements[index].entry.clone() else {
                continue;
            };
            let Some((reference, place)) = entry.reverses else {
                copies
                    .entry(entry.reference)
                    .or_default()
                    .push((index, entry));
                continue;
            };
            let amount = self.movements[index].amount;
            let mut earlier = copies.get(&reference).into_iter().flatten();
            let found = earlier.find(|(copy, original)| {
                original.amounts.get(place) == Some(&amount.saturating_neg())
                    && !self.reversed.contains(&(*copy, place))
            });
            if let Some(&(copy, _)) = found {
                let original = &mut self.movements[copy];
                original.amount = original.amount.saturating_add(amount);
                self.movements[index].amount = 0;
                self.reversed.insert((copy, place));
                self.reversed
                    .extend((0..entry.amounts.len()).map(|own| (index, own)));
            }
        }
    }

    /// Whether a line is a reversed item, or the reversal of one.
    pub(crate) fn is_reversed(&self, line: &Line<'_>) -> bool {
        let position = LinePosition::of(line);
        self.reversed.contains(&(position.movement, position.item))
    }

    /// Returns a movement's lines, without reversed items and their reversals.
    pub(crate) fn lines<'a>(
        &self,
        cx: Context<'_>,
        group: &'a Group,
        dated: &DatedMovement,
    ) -> Vec<Line<'a>> {
        let mut lines = lines_at(cx, group, dated.position);
        lines.retain(|line| !self.is_reversed(line));
        lines
    }
}

/// Returns the total of some lines from before these times, and every other line up to their end. It may add later lines.
pub(crate) fn during<'a>(
    cx: Context<'_>,
    group: &'a Group,
    denom: &str,
    times: &Times,
) -> (i64, Vec<Line<'a>>) {
    let ledger = of(cx, group);
    let mut earlier = 0_i64;
    let mut lines = Vec::new();
    for dated in &ledger.movements {
        let movement = movements::at(group, dated.position.index);
        if movement.coin.denom != denom || dated.times.start() > times.end() {
            continue;
        }
        if dated.times.end() < times.start() {
            earlier = earlier.saturating_add(dated.amount);
        } else {
            lines.extend(ledger.lines(cx, group, dated));
        }
    }
    (earlier, lines)
}
