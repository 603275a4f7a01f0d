//! Compares the members' payments in any period with any amount. It is the only report for dues in coins.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, PoisonError};

use cosmwasm_std::Coin;
use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use jiff::civil::Date;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::MemberList;
use crate::books::account_lines::dues_cache::{DuesCache, DuesKey, DuesReport, RunningReport};
use crate::books::account_lines::item::Item;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::Fund;
use crate::books::common::access::denom;
use crate::books::common::input::date_of;
use crate::books::history::movements;

/// `period` is in Unix seconds.
pub async fn dues(
    cx: Context<'_>,
    group: &Group,
    amount: &Coin,
    period: &Range<u64>,
) -> Result<Arc<DuesReport>, Error> {
    // Only the register says who paid what into the books. Coins are public.
    if is_booked(amount) {
        cx.require(group, Operation::ReadArrears)?;
    }
    if denom(cx, group).as_ref() == Some(&amount.denom) {
        let ledger = load(cx, group, Purpose::Payments).await?;
        return Ok(from_books(cx, group, &ledger, amount, period));
    }
    let key = DuesKey {
        movements: movements::version(group),
        seats: Arc::downgrade(&group.state.seats),
        amount: amount.clone(),
        period: period.clone(),
    };
    let compute = || {
        DuesReport::new(
            &group.state.seats,
            movements::since_height(group, 0),
            amount,
            period,
        )
    };
    Ok(cx.caches.get::<DuesCache>().get(key, compute))
}

/// Unlike an account, the report also counts the payments from before the group had dues.
fn payers(ledger: &Ledger, item: &Item) -> Vec<(SeatId, i64)> {
    if ledger.is_answered(item) || item.amount < 0 {
        let dues = ledger
            .parts(item)
            .into_iter()
            .filter(|part| part.fund == Fund::Dues);
        return dues.map(|part| (part.account, part.amount)).collect();
    }
    item.payer
        .map(|payer| (payer, item.amount))
        .into_iter()
        .collect()
}

/// Returns the membership that a payment counts for. Somebody who left and came back owes only once.
fn membership(group: &Group, account: SeatId, period: &Range<u64>) -> Option<SeatId> {
    let seats = &group.state.seats;
    let seat = seats.get(account)?;
    if seat.left_at.is_none() {
        return (seat.since < period.end).then_some(account);
    }
    let mut all = seats.with_key(seat.holder.keys().first()?).into_iter();
    let held = all.rfind(|seat| {
        seat.since < period.end && seat.left_at.is_none_or(|at| at >= period.start)
    })?;
    Some(held.seat)
}

/// Returns the accounts of a period's members who hadn't signed in by its end.
fn without_seat_in(cx: Context<'_>, group: &Group, period: &Range<u64>) -> BTreeSet<SeatId> {
    let list = MemberList::of(cx, group);
    let members = list.starting_at(SeatId(0)).filter(|entry| {
        entry.seat.is_none_or(|seat| seat.since >= period.end) && entry.was_member_during(period)
    });
    members.map(|entry| entry.account).collect()
}

/// Reads only the items that have been added since the same report was last shown.
fn from_books(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    amount: &Coin,
    period: &Range<u64>,
) -> Arc<DuesReport> {
    let last = match period.end {
        u64::MAX => Date::MAX,
        end => date_of(cx, end.saturating_sub(1)),
    };
    let days = date_of(cx, period.start)..=last;
    let seats = &group.on_chain().state.seats;
    let mut cached = ledger
        .derived
        .report
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    cached.take_if(|known| !known.is_for(seats, amount, period) || known.read > ledger.items.len());
    let running = cached.get_or_insert_with(|| {
        let mut running = RunningReport::new(seats, amount, period);
        let report = Arc::make_mut(&mut running.report);
        report.add_listed(without_seat_in(cx, group, period));
        report.remove_ended(MemberList::of(cx, group).ended_throughout(period));
        running
    });
    let report = Arc::make_mut(&mut running.report);
    for item in ledger.items[running.read..]
        .iter()
        .filter(|item| !item.is_reversed && days.contains(&item.date))
    {
        let midnight = cx
            .words
            .zone
            .to_timestamp(item.date.into())
            .unwrap_or_default();
        let at = u64::try_from(midnight.as_second()).unwrap_or_default();
        let mut rest = item.amount;
        for (account, part) in payers(ledger, item) {
            let listed = report.is_listed(account).then_some(account);
            let payer = listed.or_else(|| membership(group, account, period));
            if let Some(seat) = payer.filter(|seat| !report.has_ended(*seat)) {
                let total = running.paid.entry(seat).or_default();
                *total = total.saturating_add(part);
                report.set_paid(seat, (*total).max(0).unsigned_abs().into(), at);
                rest = rest.saturating_sub(part);
            }
        }
        if rest > 0
            && let Some(movement) = movements::get(group, item.position.0)
        {
            let payer = movement
                .other
                .split_once('/')
                .map_or("", |(address, _)| address);
            report.from_others.push(Movement {
                at,
                other: payer.to_owned(),
                coin: Coin::new(rest.unsigned_abs(), &amount.denom),
                ..movement.clone()
            });
        }
    }
    running.read = ledger.items.len();
    Arc::clone(&running.report)
}
