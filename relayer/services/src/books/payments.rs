//! The approved payments that a treasurer makes at the bank, and then marks as paid.

use std::collections::HashMap;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmwasm_std::Uint256;
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::funding::payee_seat;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::{Group, Movement, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;
use tokio::sync::Mutex;

use super::access::{
    belongs_to, has_own_account, is_running, keeper, not_the_treasurer, recorder, require_books,
};
use super::confirmation::Checks;
use super::custody::{bank_for, is_same, with_held};
use super::input::{check_line, iban_fault};
use super::lines::{self, Source};
use super::names::named;
use super::records::Payment;
use super::repeats::Receipts;
use super::store::{self, Made};
use super::to_check::PaymentToCheck;
use super::transfers::{
    Transfer, all_payments, is_cancellable, is_cancelled, is_payment, key, positioned,
};
use super::types::PaymentToMake;
use super::{after_restore, bank_details, cancellations};
use crate::context::Context;
use crate::error::Error;
use crate::ledger_cache::PaymentPosition;
use crate::permissions::Operation;
use crate::preflight::require_proposer;
use crate::register::Reference;
use crate::restores::Restore;

/// An approved payment that is waiting for its mark.
pub(super) struct Due<'a> {
    pub(super) payer: &'a Group,
    bank: &'a Group,
    pub(super) movement: &'a Movement,
    pub(super) position: PaymentPosition,
    pub(super) key: String,
    warning: Option<String>,
}

/// One list can have the payments of several groups, so a joint group's or a committee's ID includes its address.
pub(super) fn id(payer: &Group, key: &str) -> String {
    match has_own_account(payer) {
        true => key.to_owned(),
        false => format!("{key}-{}", payer.address()),
    }
}

impl Due<'_> {
    pub(super) fn id(&self) -> String {
        id(self.payer, &self.key)
    }

    /// False once another group has recorded that the money has arrived.
    pub(super) fn can_be_cancelled(&self, cx: Context<'_>) -> bool {
        let transfer = Transfer::of(cx, self.payer, self.position);
        is_running(self.payer)
            && is_cancellable(cx, self.payer, self.movement)
            && transfer.is_none_or(|transfer| transfer.recorded().is_none())
    }

    /// Returns the caller's seat in their own group, if they are the payee and can cancel the payment.
    pub(super) fn own_seat(&self, cx: Context<'_>) -> Option<SeatId> {
        let record = Payment::find(cx, self.payer, &self.movement.other);
        let (home, payee) = match record {
            Some(record) => record.payee.member(cx, self.payer)?,
            None => (self.payer, self.payer.state.seats.of(&self.movement.other)?),
        };
        let own = cx.member_of(home).ok()?.seat;
        let is_own = own == payee.seat && !home.is_frozen(own, cx.now());
        // The mark is kept on this site, so a treasurer on another site would never see it.
        let is_paid_here = self.bank.remote().is_none();
        (is_own && is_paid_here && self.can_be_cancelled(cx)).then_some(own)
    }
}

fn keyed(movements: &[Movement]) -> Mutex<Vec<(String, PaymentPosition)>> {
    let payments = all_payments(movements);
    Mutex::new(
        payments
            .map(|(payment, position)| (key(payment, position), position))
            .collect(),
    )
}

/// Returns the payments that neither this nor another process has marked. A mark is permanent, so only the payments
/// that had none at the last check are looked up.
pub(super) async fn unmarked(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<(String, PaymentPosition)>, Error> {
    let cached = cx.ledgers.outstanding.get(group, keyed);
    let mut payments = cached.lock().await.clone();
    let keys = payments.iter().map(|(key, _)| key.as_str()).collect();
    let made = store::made_among(cx.db, group.address(), keys).await?;
    payments.retain(|(key, _)| !made.contains(key));
    cached.lock().await.clone_from(&payments);
    Ok(payments)
}

/// Returns a group's payments, and those that it makes for joint groups and committees.
pub(super) async fn due<'a>(cx: Context<'a>, group: &'a Group) -> Result<Vec<Due<'a>>, Error> {
    Ok(by_confirmation(cx, group).await?.0)
}

/// Returns the payments that wait for two members.
pub(super) async fn unconfirmed(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<PaymentToCheck>, Error> {
    let payers = with_held(cx.chain, group);
    if payers.iter().all(|payer| payer.remote().is_none()) {
        return Ok(Vec::new());
    }
    Ok(by_confirmation(cx, group).await?.1)
}

/// Returns the payments that may be made, and those that are withheld. Only the account holder's site checks them.
async fn by_confirmation<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Result<(Vec<Due<'a>>, Vec<PaymentToCheck>), Error> {
    let mut sorted = (Vec::new(), Vec::new());
    let mut checks = Checks::new(cx);
    for mut payment in reported(cx, group).await? {
        let check = checks.payment(payment.payer, payment.position).await?;
        payment.warning = check.warning;
        match check.to_check {
            Some(waiting) => sorted.1.push(waiting),
            None => sorted.0.push(payment),
        }
    }
    Ok(sorted)
}

async fn reported<'a>(cx: Context<'a>, group: &'a Group) -> Result<Vec<Due<'a>>, Error> {
    let mut all = Vec::new();
    for payer in with_held(cx.chain, group) {
        let payer = cx.model.group(payer.address()).unwrap_or(payer);
        for (key, position) in unmarked(cx, payer).await? {
            let bank = bank_for(cx.chain, payer, position.index);
            let needs_mark = Transfer::of(cx, payer, position)
                .is_none_or(|transfer| !transfer.is_from_partner() && !transfer.is_settled());
            let needs_mark = needs_mark && !is_cancelled(cx, payer, position);
            if needs_mark && (is_same(payer, group) || is_same(bank, group)) {
                let movement = &payer.history.movements[position.index];
                all.push(Due {
                    payer,
                    bank,
                    movement,
                    position,
                    key,
                    warning: None,
                });
            }
        }
    }
    Ok(all)
}

/// Returns the total that the treasurer has yet to transfer to one member: repayments, and approved expenses.
pub(super) async fn owed_to(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
    denom: &str,
) -> Result<Uint256, Error> {
    let unpaid = unmarked(cx, group).await?;
    if unpaid.is_empty() {
        return Ok(Uint256::zero());
    }
    let requests = store::requests_for(cx.db, group.address(), seat).await?;
    let is_own = |to: &str| {
        payee_seat(to) == Some(seat)
            || Reference::from_address(to).is_some_and(|record| requests.contains(&record.hex()))
    };
    let movements = unpaid
        .iter()
        .filter(|(_, position)| !is_cancelled(cx, group, *position))
        .map(|(_, position)| &group.history.movements[position.index]);
    let own = movements.filter(|payment| payment.coin.denom == denom && is_own(&payment.other));
    Ok(own.fold(Uint256::zero(), |sum, payment| {
        sum.saturating_add(payment.coin.amount)
    }))
}

pub(super) async fn list(
    cx: Context<'_>,
    group: &Group,
    restores: &[Restore],
) -> Result<Vec<PaymentToMake>, Error> {
    // An account holder that has left must still make the payments that were approved before.
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let mut all = Vec::new();
    let mut receipts = HashMap::new();
    for payment in due(cx, group).await? {
        let mut item = describe(cx, &payment).await?;
        let payer = payment.payer;
        if item.receipt.is_some() && !receipts.contains_key(payer.address()) {
            let cancelled = store::cancelled(cx.db, payer.address()).await?;
            receipts.insert(payer.address(), Receipts::of(cx, payer, &cancelled));
        }
        let due_at = after_restore::earliest_due(payer, payment.movement);
        let warnings = [
            after_restore::warning(cx, restores, due_at),
            item.warning.take(),
            payment.warning.clone(),
            cancellations::is_on_hold(payer, payment.position)
                .then(|| say!(cx.words, "cancel-is-proposed")),
            receipts
                .get(payer.address())
                .and_then(|used| used.of_payment(cx, payment.position.index)),
            item.bank_details
                .as_deref()
                .and_then(|details| iban_fault(cx, details)),
        ];
        item.warning = warnings
            .into_iter()
            .flatten()
            .reduce(|first, second| format!("{first} {second}"));
        all.push(item);
    }
    Ok(all)
}

async fn describe(cx: Context<'_>, due: &Due<'_>) -> Result<PaymentToMake, Error> {
    let words = cx.words;
    let line = lines::payment(cx, due.payer, due.position);
    let shown = line
        .party
        .unwrap_or_else(|| words.foreign(&due.movement.other));
    let payee = cx.chain.group(&due.movement.other);
    let mut item = PaymentToMake {
        id: due.id(),
        heading: say!(
            words,
            "pay-member",
            coins = words.money(&due.movement.coin),
            name = shown
        ),
        money: (&due.movement.coin).into(),
        payee: payee.map_or(shown, |payee| payee.name().to_owned()),
        payer: named(due.payer),
        account_holder: named(due.bank),
        description: line.description.unwrap_or_default(),
        proposal: due.movement.proposal,
        receipt: None,
        bank_details: None,
        warning: None,
        may_pay: keeper(cx, due.bank, Operation::MarkPaid).is_some(),
        may_cancel: due.own_seat(cx).is_some(),
        may_propose_cancelling: due.can_be_cancelled(cx)
            && !cancellations::is_proposed(due.payer, &due.key)
            && require_proposer(cx, due.payer).is_ok(),
    };
    let Source::Payment(payment) = line.source else {
        // The site has no bank details of groups.
        item.bank_details =
            (item.may_pay && payee.is_some()).then(|| say!(words, "no-bank-details"));
        return Ok(item);
    };
    item.receipt = payment.receipt_file();
    item.payee = payment.payee.plain_name(cx, due.payer);
    let mut details = payment.bank_details;
    if let Some((home, member)) = payment.payee.member(cx, due.payer) {
        let (home, member) = bank_details::seat_to_repay(cx, home, member).await?;
        let saved = bank_details::load(cx, home, member).await?;
        details = saved.current.unwrap_or_default();
        item.warning = match saved.changes_at {
            _ if home.is_frozen(member.seat, cx.now()) => Some(say!(words, "payee-is-frozen")),
            Some(at) => Some(say!(
                words,
                "bank-details-changing",
                at = words.moment(at, cx.now())
            )),
            None => None,
        };
    }
    if details.is_empty() {
        details = say!(words, "no-bank-details");
    }
    item.bank_details = item.may_pay.then_some(details);
    Ok(item)
}

/// Returns a waiting payment that the caller may make, and the caller's seat in the group that holds the money.
async fn find_own<'a>(
    cx: Context<'a>,
    group: &'a Group,
    id: &str,
) -> Result<(Due<'a>, SeatId), Error> {
    require_books(cx, group)?;
    let mut payments = due(cx, group).await?.into_iter();
    let Some(payment) = payments.find(|payment| payment.id() == id) else {
        return Err(match recorder(cx, group) {
            Some(_) => Error::missing("not-waiting"),
            None => not_the_treasurer(cx, group),
        });
    };
    let treasurer = keeper(cx, payment.bank, Operation::MarkPaid);
    let treasurer = treasurer.ok_or_else(|| not_the_treasurer(cx, group))?;
    Ok((payment, treasurer.seat))
}

/// Refuses a caller who can't mark this payment as paid.
pub async fn require_payer(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    find_own(cx, group, id).await.map(drop)
}

/// Marks a payment as made. `group` is the payer or its account holder, and `reference` is the bank's.
pub async fn mark_paid(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    reference: &str,
) -> Result<(), Error> {
    let (payment, treasurer) = find_own(cx, group, id).await?;
    if cancellations::is_on_hold(payment.payer, payment.position) {
        return Err(Error::conflict("payment-on-hold"));
    }
    check_line("reference", reference, MAX_NAME)?;
    let made = Made {
        payment: payment.key,
        reference: reference.to_owned(),
        at: cx.now(),
        cancelled: false,
    };
    match store::mark(cx.db, payment.payer.address(), treasurer, made).await? {
        true => Ok(()),
        false => Err(Error::missing("not-waiting")),
    }
}

/// Returns the keys and positions of an executed proposal's payments from the books. It reads only the movements between
/// the proposal's opening and its execution.
pub(super) fn positions_of(group: &Group, proposal: &Proposal) -> Vec<(String, PaymentPosition)> {
    let pays = |action: &Action| action.coins().iter().any(is_booked);
    if proposal.view.status != Status::Executed || !proposal.content.actions.iter().any(pays) {
        return Vec::new();
    }
    let all = &group.history.movements;
    let is_own = |movement: &Movement| {
        movement.proposal == Some(proposal.view.proposal) && is_payment(movement)
    };
    let start_of = |height: u64| all.partition_point(|movement| movement.height < height);
    let mut later = all[start_of(proposal.view.opened_height.0)..].iter();
    let Some(first) = later.find(|movement| is_own(movement)) else {
        return Vec::new();
    };
    let end = start_of(first.height.saturating_add(1));
    positioned(all, start_of(first.height)..end)
        .filter(|(movement, _)| is_own(movement))
        .map(|(movement, position)| (key(movement, position), position))
        .collect()
}

/// Whether an executed proposal is waiting for a transfer. The books are private, so this is false for a non-member.
pub async fn is_unpaid(cx: Context<'_>, group: &Group, proposal: &Proposal) -> Result<bool, Error> {
    let mut keys = positions_of(group, proposal);
    if keys.is_empty() || !belongs_to(cx, group) {
        return Ok(false);
    }
    keys.retain(|(_, position)| {
        let transfer = Transfer::of(cx, group, *position);
        !is_cancelled(cx, group, *position)
            && transfer.is_none_or(|transfer| is_running(transfer.payee) && !transfer.is_settled())
    });
    let wanted = keys.iter().map(|(key, _)| key.as_str()).collect();
    Ok(store::made_among(cx.db, group.address(), wanted)
        .await?
        .len()
        < keys.len())
}

/// Returns a receipt to those who may read the group's register, and to a former account holder that must pay it.
pub async fn receipt(cx: Context<'_>, group: &str, id: &str) -> Result<Vec<u8>, Error> {
    let wallet = cx.wallet()?;
    if !cx.readable.contains_key(group) && !must_pay(cx, group, id).await? {
        return Err(Error::members_only());
    }
    let stored = store::receipt(cx.db, group, id, wallet).await?;
    let content = stored.and_then(|body| BASE64_STANDARD.decode(body).ok());
    content.ok_or_else(|| match cx.chain.group(group) {
        Some(joint) if crate::remote::spans_sites(cx.chain, joint) => {
            Error::missing("receipt-not-arrived")
        }
        _ => Error::missing("no-such-path"),
    })
}

async fn must_pay(cx: Context<'_>, group: &str, receipt: &str) -> Result<bool, Error> {
    let Some(payer) = cx.chain.group(group) else {
        return Ok(false);
    };
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let payments = due(cx, payer).await?.into_iter();
    let mut files = payments
        .filter(|payment| cx.member_of(payment.bank).is_ok())
        .filter_map(|payment| Payment::find(cx, payer, &payment.movement.other)?.receipt_file());
    Ok(files.any(|file| file.id == receipt))
}
