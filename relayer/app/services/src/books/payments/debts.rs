//! Payments between groups, including shares and refunds. Each is a debt until the payee has confirmed an entry for it.

use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::random_token;
use crate::books::bank_transfers::types::{ObligationSide, Role};
use crate::books::common::access::{
    acts_for, is_running, not_the_treasurer, record_order, recorder, require_books,
};
use crate::books::common::custody::is_same;
use crate::books::common::names::{named, quoted};
use crate::books::common::types::{Debt, DebtStep, Order};
use crate::books::debts::after_restore::Repeats;
use crate::books::debts::transfer_steps::Target;
use crate::books::debts::views::progress;
use crate::books::debts::{list as obligations, transfer_steps};
use crate::books::history::movements::positions_to;
use crate::books::history::periods::awaits_holder;
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::ledger::purpose;
use crate::books::obligations::obligation::Obligation;
use crate::books::recording::differences::{enter, enter_difference};

/// Returns the payment if it is from or to this group, and the payee's books still lack it.
fn open<'a>(group: &Group, obligation: &'a Obligation<'a>) -> Option<&'a GroupPayment<'a>> {
    obligation.awaited_entry()?;
    let between = obligation.between.as_ref();
    between.filter(|between| is_same(between.payer, group) || is_same(between.payee, group))
}

/// Returns the step that the caller can take in the books of `viewed`, and the group in whose name they take it.
pub(crate) fn step<'a>(
    cx: Context<'a>,
    viewed: &Group,
    obligation: &'a Obligation<'a>,
) -> Option<(DebtStep, &'a Group)> {
    if let Some(received) = obligation.open_balance(Role::Payee, viewed) {
        let is_short = obligation
            .side(Role::Payer)
            .is_some_and(|sent| sent.is_stated && sent.owed() != 0);
        return (acts_for(cx, received.group) && !is_short)
            .then_some((DebtStep::Receive, received.group));
    }
    let transfer = open(viewed, obligation)?;
    // Two refunds of one settlement have the same reference, so their entries take turns.
    let mut waiting = transfer.payee.history.pending_entries();
    let must_wait = awaits_holder(transfer.payee)
        || waiting.any(|recorded| recorded.entry.reference == transfer.entry.reference);
    if must_wait || obligation.is_incomplete() || obligation.is_withheld() {
        return None;
    }
    if transfer.is_from_partner()
        && !obligation.is_partial
        && acts_for(cx, transfer.payer)
        && !obligation.side(Role::Payer)?.is_ended
    {
        return Some((DebtStep::Pay, transfer.payer));
    }
    // Only the account holder can see that money has arrived.
    let may_receive = is_same(viewed, transfer.payee) && acts_for(cx, transfer.payee);
    let recorder = recorder(cx, transfer.payee).filter(|_| may_receive)?;
    Some((DebtStep::Receive, recorder))
}

fn describe(repeats: &Repeats<'_>, viewed: &Group, obligation: &Obligation<'_>) -> Option<Debt> {
    let cx = repeats.cx;
    let transfer = open(viewed, obligation)
        .filter(|transfer| !(obligation.is_withheld() && transfer.is_from_partner()))?;
    let step = step(cx, viewed, obligation).map(|(step, _)| step);
    let words = cx.words;
    let mut amount = transfer.entry.amount.clone();
    let (key, other) = if transfer.entry.reversal {
        ("parts-share-bounced", transfer.payer)
    } else if obligation.is_partial {
        ("parts-share-in-part", transfer.payer)
    } else if is_same(viewed, transfer.payer) {
        let written_off = obligation.coin(obligation.written_off());
        amount.amount = amount.amount.saturating_sub(written_off.amount);
        ("debt-owed", transfer.payee)
    } else if transfer.is_from_partner() {
        ("debt-share", transfer.payer)
    } else if transfer.is_internal() {
        ("debt-due", transfer.payer)
    } else {
        ("debt-due", obligation.debtor())
    };
    Some(Debt {
        id: obligation.id(),
        heading: say!(
            words,
            key,
            amount = words.money(&amount),
            group = quoted(cx, other),
            day = words.day(transfer.payment.at, cx.now())
        ),
        money: (&transfer.entry.amount).into(),
        payer: named(transfer.payer),
        payee: named(transfer.payee),
        account_holder: named(transfer.to_bank),
        purpose: obligation
            .position
            .and_then(|position| purpose::of_payment(cx, transfer.payer, position)),
        needs_transfer: !transfer.is_internal(),
        is_reversal: transfer.entry.reversal,
        is_written_off: obligation.is_written_off(),
        is_recorded: transfer.waiting().is_some(),
        step,
        warning: step.and_then(|_| repeats.warning(obligation)),
        bank_details: obligation.bank_details(),
        progress: progress(cx, obligation),
    })
}

fn describe_balance(
    repeats: &Repeats<'_>,
    viewed: &Group,
    balance: &Obligation<'_>,
) -> Option<Debt> {
    let cx = repeats.cx;
    let received = balance.open_balance(Role::Payee, viewed)?;
    let rest = balance.coin(received.owed());
    Some(Debt {
        id: balance.id(),
        heading: say!(
            cx.words,
            "balance-due",
            venture = quoted(cx, balance.payer),
            amount = cx.words.money(&rest),
            group = quoted(cx, received.group)
        ),
        money: (&balance.coin(received.lacks().max(received.owed()))).into(),
        payer: named(balance.payer),
        payee: named(received.group),
        account_holder: named(received.bank),
        purpose: None,
        needs_transfer: true,
        is_written_off: false,
        is_reversal: false,
        is_recorded: false,
        step: step(cx, viewed, balance).map(|(step, _)| step),
        warning: repeats.warning(balance),
        bank_details: None,
        progress: progress(cx, balance),
    })
}

/// Returns the proposal and the height of each payment that the payee has yet to confirm. The chain shows the same.
pub fn unconfirmed_payments(
    cx: Context<'_>,
    payer: &str,
    payee: &str,
) -> Vec<(Option<ProposalId>, u64)> {
    let Some((payer, payee)) = cx.chain.group(payer).zip(cx.chain.group(payee)) else {
        return Vec::new();
    };
    let positions = positions_to(cx, payer, payee.address()).into_iter();
    positions
        .filter_map(|position| GroupPayment::of(cx, payer, position))
        .filter(|between| between.rest() > 0 && is_running(payee) && !between.is_returned())
        .map(|between| (between.payment.proposal, between.payment.height))
        .collect()
}

pub(crate) fn list(repeats: &Repeats<'_>, group: &Group) -> Vec<Debt> {
    let all = repeats.list.iter();
    all.filter_map(|obligation| {
        describe(repeats, group, obligation)
            .or_else(|| describe_balance(repeats, group, obligation))
    })
    .collect()
}

/// Records in the payee's books that a debt of this group, or to it, has been paid in full.
pub async fn record_debt(cx: Context<'_>, group: &Group, debt: &str) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let obligation = obligations::find(&list, group, debt)?;
    if let Some(side) = obligation.open_balance(Role::Payee, group) {
        let target = Target {
            cx,
            obligation,
            side,
        };
        target.require_treasurer()?;
        step(cx, group, obligation).ok_or_else(|| Error::conflict("transfers-incomplete"))?;
        target.record(side.owed(), None, "").await?;
        let wanted = ObligationSide {
            id: obligation.id(),
            role: Role::Payee,
        };
        return Ok(
            Box::pin(enter_difference(cx, group, &wanted, &random_token()))
                .await?
                .order,
        );
    }
    let transfer = open(group, obligation).filter(|transfer| transfer.waiting().is_none());
    let transfer = transfer.ok_or_else(|| Error::missing("not-waiting"))?;
    if obligation.is_incomplete() {
        return Err(Error::conflict("transfers-incomplete"));
    }
    if transfer.is_from_partner() {
        transfer_steps::require_payable(obligation)?;
    }
    let (_, recorder) = step(cx, group, obligation).ok_or_else(|| not_the_treasurer(cx, group))?;
    Ok(record_order(
        cx,
        transfer.payee,
        recorder,
        transfer.entry.clone(),
    ))
}

/// Like [`record_debt`] for a dry run, which mustn't record that a balance has arrived.
pub async fn preview_debt(cx: Context<'_>, group: &Group, debt: &str) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let obligation = obligations::find(&list, group, debt)?;
    let Some(side) = obligation.open_balance(Role::Payee, group) else {
        return Box::pin(record_debt(cx, group, debt)).await;
    };
    let target = Target {
        cx,
        obligation,
        side,
    };
    target.require_treasurer()?;
    Ok(enter(target, side.lacks(), &random_token()).await?.order)
}
