//! News from the books that concerns the caller personally.

use folkmoot_api::funding::payee_seat;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Kind, Notice, RECENT};
use crate::base::{group_names, paths};
use crate::books::balances::load::balances_of;
use crate::books::balances::obligations::adjust;
use crate::books::balances::{notes, settlement_notes};
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::denom;
use crate::books::common::custody::joint_groups;
use crate::books::debts::list as obligations;
use crate::books::history::key::key;
use crate::books::history::movements;
use crate::books::ledger::lines;
use crate::books::ledger::records::{Party, Payment};
use crate::books::obligations::obligation::Obligation;
use crate::books::payments::bank_details;
use crate::books::recording::discards;

/// Returns the news from a group's own books, and from those of its present and former joint groups.
pub async fn updates(cx: Context<'_>, home: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if denom(cx, home).is_none() {
        return Ok(all);
    }
    let mut ledgers = vec![home];
    ledgers.extend(
        joint_groups(cx.chain).filter(|joint| joint.state.seats.last_of(home.address()).is_some()),
    );
    for books in ledgers {
        all.extend(discards::notices(cx, home, books).await?);
        all.extend(owed_to_caller(cx, home, books).await?);
        all.extend(settlement_notes::after_upgrade(cx, home, books).await?);
        all.extend(notes::after_upgrade(cx, home, books).await?);
    }
    Ok(all)
}

/// Whether the treasurer can't pay a member until that member gives bank details.
async fn lacks_bank_details(
    cx: Context<'_>,
    payer: &Group,
    home: &Group,
    seat: &SeatView,
) -> Result<bool, Error> {
    if bank_details::is_paid_elsewhere(cx, payer) {
        return Ok(false);
    }
    let (home, seat) = bank_details::seat_to_repay(cx, home, seat).await?;
    let saved = bank_details::load(cx, home, seat).await?;
    Ok(saved.changes_at.is_none() && saved.current.unwrap_or_default().is_empty())
}

/// Reports what the caller is owed, and then that it was paid. A short or bounced transfer gives a new notice. While the
/// treasurer lacks the caller's bank details, the notice is a task.
async fn owed_to_caller(
    cx: Context<'_>,
    home: &Group,
    payer: &Group,
) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if movements::count(payer) == 0 {
        return Ok(all);
    }
    let own = cx.member_of(home)?;
    let transfers = transfers_of(cx, payer).await?;
    let finished = transfers.finished.iter();
    let lately_paid = finished.filter(|(_, times, _)| cx.now() < RECENT.after(*times.end()));
    let positions: Vec<_> = transfers
        .unfinished
        .iter()
        .chain(lately_paid.map(|(position, ..)| position))
        .collect();
    for position in positions {
        let payment = movements::at(payer, position.index);
        let key = key(payment, *position);
        let rows = transfers.rows(&key);
        let at = rows.iter().map(|row| row.at).fold(payment.at, u64::max);
        let payee = payee_seat(&payment.other)
            .map(Party::Member)
            .or_else(|| Some(Payment::find(cx, payer, &payment.other)?.payee));
        let member = payee.and_then(|payee| payee.member(cx, payer));
        if member
            .is_none_or(|(group, seat)| group.address() != home.address() || seat.seat != own.seat)
        {
            continue;
        }
        let mut obligation = Obligation::of_payment(cx, payer, *position, &transfers);
        obligations::end_sides(cx, &mut obligation).await?;
        let paid: i64 = rows.iter().map(|row| row.moved()).sum();
        let owed = obligation.to_pay();
        let is_task = owed > 0 && lacks_bank_details(cx, payer, home, own).await?;
        let (message, topic, amount, page) = match owed {
            _ if is_task => ("owed-needs-bank-details", "owed", owed, "bank-details"),
            _ if RECENT.after(at) <= cx.now() => continue,
            1.. => ("update-owed-to-you", "owed", owed, "bank-details"),
            _ if paid > 0 && !obligation.is_cancelled => {
                ("update-paid-to-you", "paid", paid, "treasury")
            }
            _ => continue,
        };
        let amount = cx.words.money(&obligation.coin(amount));
        let title = say!(cx.words, message, amount = amount);
        let key = format!("{topic}/{}/{key}/{}", payer.address(), rows.len());
        let path = paths::below(home.address(), page);
        let mut notice = Notice::update(cx, payer, key, title, path, at).about_money(cx);
        let description = lines::payment(cx, payer, *position).description;
        notice
            .details
            .extend(description.map(|text| cx.words.foreign(&text)));
        if is_task {
            notice.set_kind(Kind::Task);
            notice.action = Some(say!(cx.words, "add-bank-details"));
        }
        all.push(notice.urgent(say!(cx.words, "mail-subject-account")));
    }
    Ok(all)
}

/// Announces the recent payments between a group and others, until they arrive. `member_since` is in Unix seconds.
pub(crate) async fn new_debts(
    cx: Context<'_>,
    group: &Group,
    member_since: u64,
) -> Result<Vec<Notice>, Error> {
    let since = cx.now().saturating_sub(RECENT.0).max(member_since);
    let name = |party: &Group| group_names::label(cx.chain, cx.words, party);
    let mut all = Vec::new();
    for payer in cx.chain.groups.values() {
        for position in movements::payments_since(payer, since) {
            let payment = movements::at(payer, position.index);
            let is_own = [payer.address(), &payment.other].contains(&group.address());
            let Some(payee) = cx.chain.group(&payment.other).filter(|_| is_own) else {
                continue;
            };
            // A share isn't due until all partners have agreed, and a member group's dues are no news for the others.
            if payee.state.seats.last_of(payer.address()).is_some() {
                continue;
            }
            let transfers = transfers_of(cx, payer).await?;
            let mut debt = Obligation::of_payment(cx, payer, position, &transfers);
            let balances = balances_of(cx, payer).await?;
            adjust(cx, &balances, &mut debt);
            obligations::end_sides(cx, &mut debt).await?;
            if let Some(creditor) = debt.side(Role::Payee).filter(|side| side.owed() > 0) {
                let title = say!(
                    cx.words,
                    "update-debt",
                    payer = name(debt.debtor()),
                    payee = name(creditor.group),
                    amount = cx.words.money(&debt.coin(creditor.owed()))
                );
                let key = format!(
                    "update/{}/debt/{}/{}",
                    payer.address(),
                    position.index,
                    debt.at
                );
                let path = paths::below(group.address(), "books");
                all.push(Notice::update(cx, group, key, title, path, debt.at).about_money(cx));
            }
        }
    }
    Ok(all)
}
