//! Payments between groups, including shares and refunds. Each is a debt until the payee has confirmed an entry for it.

use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::access::{
    acts_for, is_running, not_the_treasurer, record_order, recorder, require_books,
};
use super::after_restore;
use super::custody::is_same;
use super::names::{named, quoted};
use super::transfers::{self, Transfer};
use super::types::{Debt, DebtStep, Order};
use crate::context::Context;
use crate::error::Error;
use crate::restores::Restore;
use crate::secret::id_of;

/// Nothing is owed to a joint group until all its partners have agreed.
fn is_debt(transfer: &Transfer<'_>) -> bool {
    transfer.confirmation.is_none() && is_running(transfer.payee)
}

/// Returns the debts of a group, followed by the debts to it.
fn open<'a>(cx: Context<'a>, group: &'a Group) -> Vec<Transfer<'a>> {
    let payees = cx.chain.groups.values();
    let outgoing = payees.flat_map(|payee| transfers::between(cx, group, payee));
    outgoing
        .chain(transfers::incoming(cx, group))
        .filter(is_debt)
        .collect()
}

fn id(transfer: &Transfer<'_>) -> String {
    let entry = &transfer.entry;
    id_of(&format!(
        "{} {} {}",
        entry.reference,
        entry.amount,
        transfer.payee.address()
    ))
}

/// Finds a debt that nobody has recorded as paid.
pub(super) fn find<'a>(cx: Context<'a>, group: &'a Group, debt: &str) -> Option<Transfer<'a>> {
    let mut debts = open(cx, group).into_iter();
    debts.find(|transfer| id(transfer) == debt && transfer.recorded().is_none())
}

/// Returns the step that the caller can take in the books of `viewed`, and the group in whose name they take it.
fn step<'a>(
    cx: Context<'a>,
    viewed: &Group,
    transfer: &Transfer<'a>,
) -> Option<(DebtStep, &'a Group)> {
    if transfer.recorded().is_some() {
        return None;
    }
    if transfer.is_from_partner() && acts_for(cx, transfer.payer) {
        return Some((DebtStep::Pay, transfer.payer));
    }
    // Only the account holder can see that money has arrived.
    let may_receive = is_same(viewed, transfer.payee) && acts_for(cx, transfer.payee);
    let recorder = recorder(cx, transfer.payee).filter(|_| may_receive)?;
    Some((DebtStep::Receive, recorder))
}

fn describe(cx: Context<'_>, viewed: &Group, transfer: &Transfer<'_>) -> Debt {
    let words = cx.words;
    let (key, other) = match is_same(viewed, transfer.payer) {
        true => ("debt-owed", transfer.payee),
        false if transfer.is_from_partner() => ("debt-share", transfer.payer),
        false => ("debt-due", transfer.payer),
    };
    Debt {
        id: id(transfer),
        heading: say!(
            words,
            key,
            amount = words.money(&transfer.payment.coin),
            group = quoted(cx, other),
            day = words.day(transfer.payment.at, cx.now())
        ),
        money: (&transfer.payment.coin).into(),
        payer: named(transfer.payer),
        payee: named(transfer.payee),
        account_holder: named(transfer.to_bank),
        needs_transfer: !transfer.is_internal(),
        is_recorded: transfer.recorded().is_some(),
        step: step(cx, viewed, transfer).map(|(step, _)| step),
        warning: None,
    }
}

/// Returns the payer's proposals whose payments the payee has yet to confirm. It reveals only what the chain has.
pub fn unconfirmed_payments(cx: Context<'_>, payer: &str, payee: &str) -> Vec<ProposalId> {
    let Some((payer, payee)) = cx.chain.group(payer).zip(cx.chain.group(payee)) else {
        return Vec::new();
    };
    let debts = transfers::between(cx, payer, payee)
        .into_iter()
        .filter(is_debt);
    debts
        .filter_map(|transfer| transfer.payment.proposal)
        .collect()
}

pub(super) fn list(cx: Context<'_>, group: &Group, restores: &[Restore]) -> Vec<Debt> {
    let debts = open(cx, group).into_iter().map(|transfer| {
        let mut debt = describe(cx, group, &transfer);
        if debt.needs_transfer && debt.step == Some(DebtStep::Pay) {
            let due_at = after_restore::earliest_due(transfer.payer, transfer.payment);
            debt.warning = after_restore::warning(cx, restores, due_at);
        }
        debt
    });
    debts.collect()
}

/// Returns the debts to a group that are waiting for the caller. A partner's share waits for that partner.
pub(super) fn to_record(cx: Context<'_>, group: &Group) -> Vec<Debt> {
    let debts = transfers::incoming(cx, group).into_iter().filter(is_debt);
    let own = debts.filter(|transfer| match step(cx, group, transfer) {
        Some((DebtStep::Pay, _)) => true,
        Some((DebtStep::Receive, _)) => !transfer.is_from_partner(),
        None => false,
    });
    own.map(|transfer| describe(cx, group, &transfer)).collect()
}

/// Records in the payee's books that a debt of this group, or to it, has been paid.
pub fn record_debt(cx: Context<'_>, group: &Group, debt: &str) -> Result<Order, Error> {
    require_books(cx, group)?;
    let transfer = find(cx, group, debt).ok_or_else(|| Error::missing("not-waiting"))?;
    let (_, recorder) = step(cx, group, &transfer).ok_or_else(|| not_the_treasurer(cx, group))?;
    Ok(record_order(cx, transfer.payee, recorder, transfer.entry))
}
