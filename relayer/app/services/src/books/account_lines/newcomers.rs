//! Keeps a new member from being charged the usual dues, if her own are likely to differ.
//!
//! The site gives her a rate of 0 that has no author. She owes nothing until the treasurer replaces that rate.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::ledger::Ledger;
use super::line::{Event, Line};
use super::listed_amounts::rate_drafts;
use super::types::{DuesRate, Frequency, OwnRate};
use crate::base::register::members::Entry;

/// Individual rates are a group's custom if at least one member in this many has one.
const CUSTOM_ONE_IN: usize = 4;

/// Returns the lines that suspend the newcomers' dues, and a draft of the rates that their list gave. `charges` are about
/// to be written, and must be computed again if there are any such lines.
pub(super) fn suspensions(group: &Group, ledger: &Ledger, charges: &[Line], now: u64) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut listed_rates = Vec::new();
    for entry in newcomers(group, ledger, charges, now) {
        let joined_on = ledger.offset.day_of(entry.since);
        // If it began later, the treasurer couldn't keep her from owing the whole period at the usual rate.
        let from = ledger.rates.start_of_period(joined_on).unwrap_or(joined_on);
        let rate = DuesRate {
            amount: 0,
            every: Frequency::Week,
            first_day: from.to_string(),
            voters_only: false,
            groups_too: false,
            founders_too: false,
        };
        let event = Event::Rate {
            from,
            rate: Some(rate),
        };
        lines.push(Line::new(event, now).for_account(Some(entry.account)));
        listed_rates.extend(listed_rate(ledger, &entry, now));
    }
    lines.extend(rate_drafts(&listed_rates, now));
    lines
}

fn newcomers<'a>(
    group: &'a Group,
    ledger: &'a Ledger,
    charges: &[Line],
    now: u64,
) -> Vec<Entry<'a>> {
    let mut accounts = BTreeSet::new();
    let custom_since = custom_since(group, ledger, now);
    if custom_since.is_some() {
        accounts.extend(charges.iter().flat_map(Line::accounts));
    }
    let listed = ledger.list.figures().iter();
    let listed = listed.filter(|(_, figures)| figures.dues.is_some());
    accounts.extend(listed.map(|(number, _)| ledger.list.current(*number)));
    let usual = ledger.rates.set_for(None, ledger.offset.day_of(now));
    let is_new = |entry: &Entry<'_>| {
        let has_other_rate = listed_rate(ledger, entry, now)
            .is_some_and(|own| usual.is_none_or(|usual| usual.amount != own.rate.amount));
        entry.is_member()
            && entry.seat.is_none_or(|seat| !seat.holder.is_group())
            && (has_other_rate || custom_since.is_some_and(|at| entry.since > at))
            && ledger.rates.key(entry.account).is_none()
            && ledger.charges(entry.account).is_empty()
    };
    let entries = accounts
        .into_iter()
        .filter_map(|account| ledger.list.entry(group, account));
    entries.filter(is_new).collect()
}

/// Returns the Unix time at which a member first got a rate of her own, if many members have one today.
fn custom_since(group: &Group, ledger: &Ledger, now: u64) -> Option<u64> {
    let today = ledger.offset.day_of(now);
    let has_own_rate = |account: &SeatId| {
        let rate = ledger.rates.latest_own(*account, today);
        rate.is_some_and(|rate| rate.amount > 0)
    };
    // A seller counts although she has left, because her buyer is the newcomer.
    let count = ledger.rates.with_own().filter(has_own_rate).count();
    if group.is_federation() || count < 2 || count * CUSTOM_ONE_IN < ledger.list.counts().members {
        return None;
    }
    let mut lines = ledger.lines.iter();
    let first =
        lines.find(|line| matches!(line.event, Event::Rate { .. }) && !line.ranges().is_empty());
    first.map(|line| line.at)
}

/// Returns the dues on a newcomer's list, from the start of the group's next period.
fn listed_rate(ledger: &Ledger, entry: &Entry<'_>, now: u64) -> Option<OwnRate> {
    let amount = ledger.list.figures().get(&entry.number)?.dues?;
    let first_day = ledger.rates.next_day(None, ledger.offset.day_of(now))?;
    let rate = DuesRate {
        amount: amount.unsigned_abs(),
        first_day: first_day.to_string(),
        ..ledger.rates.set_for(None, first_day)?.clone()
    };
    Some(OwnRate {
        account: entry.account,
        rate,
    })
}
