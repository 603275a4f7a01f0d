//! Applies the permission table to the books. In joint books, a partner's treasurer acts for that partner.

use folkmoot_api::accounts::Period;
use folkmoot_api::books::{self, Entry};
use folkmoot_api::joint_books::{EntryStep, VentureStage};
use folkmoot_api::msg::{ExecuteMsg, SeatView};
use folkmoot_api::reserved::is_federation;
use folkmoot_journal::Group;
use folkmoot_words::Denomination;

use super::custody::{self, NOW};
use super::types::Order;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{group_in_seat, has_joined, memberships};
use crate::base::permissions::Operation;
use crate::links::acts::address_to_partner;

/// Returns the denomination of a group's books, if it keeps any.
pub fn denom(cx: Context<'_>, group: &Group) -> Option<String> {
    if let Some(joint) = group.joint_books() {
        return Some(joint.denom.clone());
    }
    if let Some(budget) = group.budget() {
        return Some(budget.received.denom.clone());
    }
    let chosen = cx.profile(group).currency;
    if !chosen.is_empty() {
        return Some(books::denom(&chosen));
    }
    // A group that had no books names its currency when it becomes a federation.
    let mut documents = group.state.about.documents.iter();
    let marker = documents.rfind(|document| is_federation(&document.kind));
    let named = marker.map(|document| books::denom(&document.title));
    if let Some(denom) = named.filter(|denom| Denomination::of_books(denom).is_some()) {
        return Some(denom);
    }
    let mut held = group.state.treasury.sums.iter().map(|sum| &sum.balance);
    Some(held.find(|coin| books::is_booked(coin))?.denom.clone())
}

/// Returns the denomination that a group can bring into a joint venture. A committee can bring none.
pub(crate) fn venture_denom(cx: Context<'_>, group: &Group) -> Option<String> {
    denom(cx, group).filter(|_| group.budget().is_none())
}

/// False for a joint group and for a committee, whose money is in another group's bank account.
pub(crate) fn has_own_account(group: &Group) -> bool {
    group.joint_books().is_none() && group.budget().is_none()
}

/// Whether the caller belongs to a group, directly or through its partners.
pub(crate) fn belongs_to(cx: Context<'_>, group: &Group) -> bool {
    let through_partner = |wallet| !memberships(cx.chain, wallet, group.address()).is_empty();
    cx.member_of(group).is_ok() || cx.caller.wallet().is_some_and(through_partner)
}

/// Returns the denomination of books that the caller may read.
pub(crate) fn require_books(cx: Context<'_>, group: &Group) -> Result<String, Error> {
    if !cx.readable.contains_key(group.address()) {
        // An overseer reads the books only together with the group's register.
        cx.require(group, Operation::ReadBooks)?;
    } else if group.joint_books().is_none() {
        // Joint books skip this check, because the last partners of a closed venture go on reading them.
        cx.require(group, Operation::ReadLedger)?;
    }
    denom(cx, group).ok_or_else(|| Error::missing("no-books"))
}

/// Returns the denomination of the caller's own books, if they accept entries and payments.
pub fn require_running(cx: Context<'_>, group: &Group) -> Result<String, Error> {
    let denom = require_books(cx, group)?;
    if !is_running(group) {
        Err(Error::conflict("books-not-open"))
    } else if !belongs_to(cx, group) {
        Err(Error::members_only())
    } else {
        Ok(denom)
    }
}

/// False for a joint group that is still forming, or has ended.
pub(crate) fn is_running(group: &Group) -> bool {
    let books = group.joint_books();
    books.is_none_or(|books| matches!(books.stage, VentureStage::Running {}))
}

/// Whether these are closed joint books, which share any further income between the last partners.
pub(crate) fn takes_late_income(group: &Group) -> bool {
    group
        .accounts()
        .is_some_and(|accounts| accounts.current.ended_at.is_some())
}

/// Returns the caller's seat if they may perform a treasurer's operation in a group that has its own bank account.
pub(crate) fn keeper<'g>(
    cx: Context<'_>,
    group: &'g Group,
    operation: Operation,
) -> Option<&'g SeatView> {
    let seat = cx.member_of(group).ok()?;
    (has_own_account(group) && cx.may(group, operation)).then_some(seat)
}

/// Whether the caller's account is frozen in the group, or in a partner through which they belong to it.
pub(crate) fn is_frozen(cx: Context<'_>, group: &Group) -> bool {
    let wallet = cx.caller.wallet().unwrap_or_default();
    let all = memberships(cx.chain, wallet, group.address());
    all.iter()
        .any(|own| own.home.is_frozen(own.seat.seat, cx.now()))
}

/// Explains a refusal to somebody who may read the books. The table would call another partner's member a visitor.
pub(crate) fn not_the_treasurer(cx: Context<'_>, group: &Group) -> Error {
    if is_frozen(cx, group) {
        Error::forbidden("account-frozen")
    } else {
        Error::forbidden("treasurer-only")
    }
}

/// Whether the caller keeps the bank account that holds a group's money.
pub(crate) fn acts_for(cx: Context<'_>, group: &Group) -> bool {
    keeper(cx, custody::bank_of(cx.chain, group), Operation::KeepBooks).is_some()
}

/// Returns the partners for which the caller acts in a joint group's books, the account holder first.
pub(crate) fn own_partners<'a>(cx: Context<'a>, joint: &Group) -> Vec<&'a Group> {
    let current = joint.accounts().map(|accounts| &accounts.current);
    own_partners_in(
        cx,
        joint,
        current.filter(|period| period.ended_at.is_some()),
    )
}

/// Like [`own_partners`], among the partners of a period that has ended, or else among the current ones.
pub(crate) fn own_partners_in<'a>(
    cx: Context<'a>,
    joint: &Group,
    period: Option<&Period>,
) -> Vec<&'a Group> {
    let seats = joint.state.seats.of_groups().filter(|seat| match period {
        Some(period) => period
            .accounts
            .iter()
            .any(|account| account.seat == seat.seat && !account.is_withheld),
        None => seat.left_at.is_none() && has_joined(seat),
    });
    let partners = seats.filter_map(|seat| group_in_seat(cx.chain, seat));
    let mut own: Vec<_> = partners.filter(|partner| acts_for(cx, partner)).collect();
    own.sort_by_key(|partner| !is_account_holder(joint, partner.address()));
    own
}

pub(crate) fn is_account_holder(joint: &Group, address: &str) -> bool {
    let books = joint.joint_books();
    books.is_some_and(|books| books.account_holder == address)
}

/// Returns the group in whose name the caller records entries: the group itself, or one of its partners.
pub(crate) fn recorder<'a>(cx: Context<'a>, group: &'a Group) -> Option<&'a Group> {
    match group.joint_books() {
        Some(_) if is_running(group) || takes_late_income(group) => {
            own_partners(cx, group).first().copied()
        }
        _ => keeper(cx, group, Operation::KeepBooks).map(|_| group),
    }
}

/// Returns the group in whose name the caller records entries, or the reason why they can't.
pub fn require_recorder<'a>(cx: Context<'a>, group: &'a Group) -> Result<&'a Group, Error> {
    if takes_late_income(group) {
        require_books(cx, group)?
    } else {
        require_running(cx, group)?
    };
    if group.budget().is_some() {
        return Err(Error::conflict("committee-income"));
    }
    recorder(cx, group).ok_or_else(|| not_the_treasurer(cx, group))
}

/// Returns the denomination of books whose bank statement the caller may import and read.
pub fn require_statement(cx: Context<'_>, group: &Group) -> Result<String, Error> {
    let denom = require_books(cx, group)?;
    if group.joint_books().is_some() {
        require_recorder(cx, group)?;
    }
    if !has_own_account(group) {
        return Err(Error::conflict("no-bank-account"));
    }
    cx.require(group, Operation::KeepBooks)?;
    Ok(denom)
}

/// Builds the order that records an entry in the name of a [`recorder`].
pub(crate) fn record_order(
    cx: Context<'_>,
    group: &Group,
    recorder: &Group,
    entry: Entry,
) -> Order {
    match group.joint_books() {
        Some(_) => joint_order(cx, group, recorder, EntryStep::Record, entry),
        None => own_order(group, ExecuteMsg::RecordEntry(entry)),
    }
}

pub(crate) fn own_order(group: &Group, message: ExecuteMsg) -> Order {
    let group = group.address().to_owned();
    Order { group, message }
}

/// Builds the order with which a partner's treasurer takes a step in a joint group's books.
pub(crate) fn joint_order(
    cx: Context<'_>,
    joint: &Group,
    partner: &Group,
    step: EntryStep,
    entry: Entry,
) -> Order {
    let downwards = std::iter::once(joint).chain(custody::holders(cx.chain, partner, NOW));
    let mut path: Vec<_> = downwards.map(|group| group.address().to_owned()).collect();
    let group = path.pop().unwrap_or_default();
    path.reverse();
    let mut message = ExecuteMsg::JointEntry { path, step, entry };
    address_to_partner(cx.chain, &mut message);
    Order { group, message }
}

/// Returns a payment's ID in `to_pay`. That list can have several groups' payments.
pub(crate) fn payment_id(payer: &Group, key: &str) -> String {
    if has_own_account(payer) {
        key.to_owned()
    } else {
        format!("{key}-{}", payer.address())
    }
}
