//! News from the books that concerns the caller personally, and needs no answer.

use folkmoot_api::funding::payee_seat;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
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
use crate::books::ledger::records::{Party, Payment};
use crate::books::obligations::obligation::Obligation;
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

/// Reports what the caller is owed, and then that it was paid. A short or bounced transfer gives a new notice.
async fn owed_to_caller(
    cx: Context<'_>,
    home: &Group,
    payer: &Group,
) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if movements::count(payer) == 0 {
        return Ok(all);
    }
    let own = cx.member_of(home)?.seat;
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
        if RECENT.after(at) <= cx.now() {
            continue;
        }
        let payee = payee_seat(&payment.other)
            .map(Party::Member)
            .or_else(|| Some(Payment::find(cx, payer, &payment.other)?.payee));
        let member = payee.and_then(|payee| payee.member(cx, payer));
        if member.is_none_or(|(group, seat)| group.address() != home.address() || seat.seat != own)
        {
            continue;
        }
        let mut obligation = Obligation::of_payment(cx, payer, *position, &transfers);
        obligations::end_sides(cx, &mut obligation).await?;
        let paid: i64 = rows.iter().map(|row| row.moved()).sum();
        if obligation.to_pay() > 0 {
            let amount = cx.words.money(&obligation.coin(obligation.to_pay()));
            let title = say!(cx.words, "update-owed-to-you", amount = amount);
            let key = format!("owed/{}/{key}/{}", payer.address(), rows.len());
            let path = paths::below(home.address(), "bank-details");
            let notice = Notice::update(cx, payer, key, title, path, at);
            all.push(notice.urgent(say!(cx.words, "mail-subject-account")));
        } else if paid > 0 && !obligation.is_cancelled {
            let amount = cx.words.money(&obligation.coin(paid));
            let title = say!(cx.words, "update-paid-to-you", amount = amount);
            let key = format!("paid/{}/{key}/{}", payer.address(), rows.len());
            let path = paths::below(home.address(), "treasury");
            let notice = Notice::update(cx, payer, key, title, path, at);
            all.push(notice.urgent(say!(cx.words, "mail-subject-account")));
        }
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
