//! The approved payments that a treasurer makes at the bank, and then marks as paid.

use std::collections::HashMap;

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::Cast;
use folkmoot_journal::{Group, Movement, Proposal};
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_words::say;

use super::bank_details;
use super::repeats::Approved;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members;
use crate::books::accounts::repayment_warning;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::{
    is_running, keeper, not_the_treasurer, recorder, require_books,
};
use crate::books::common::input::{check_line, iban_fault};
use crate::books::common::names::{named, partner_named};
use crate::books::common::store;
use crate::books::common::types::PaymentToMake;
use crate::books::debts::after_restore::Repeats;
use crate::books::debts::list as obligations;
use crate::books::debts::transfer_steps::Target;
use crate::books::debts::views::progress;
use crate::books::history::key::PaymentPosition;
use crate::books::history::movements;
use crate::books::ledger::cancellable::is_cancellable;
use crate::books::ledger::cancellations;
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::ledger::lines::{self, Source};
use crate::books::ledger::purpose;
use crate::books::ledger::records::{Party, Payment};
use crate::books::obligations::obligation::Obligation;
use crate::links::trust::findings;
use crate::signing::deciding::offices::office_of;
use crate::signing::preflight::require_proposer;

/// An obligation under **To pay**.
pub(crate) struct Due<'a> {
    pub(crate) obligation: &'a Obligation<'a>,
    pub(crate) payer: &'a Group,
    bank: &'a Group,
    pub(crate) movement: &'a Movement,
    pub(crate) position: PaymentPosition,
}

impl<'a> Due<'a> {
    /// A share isn't listed here, because its payer records an entry in the joint books.
    pub(crate) fn of(group: &Group, obligation: &'a Obligation<'a>) -> Option<Self> {
        let sent = obligation.side(Role::Payer)?;
        let is_due = sent.belongs_to(group)
            && sent.owed() > 0
            && obligation.kind != ObligationKind::Share
            && !obligation.is_withheld();
        is_due.then_some(Self {
            obligation,
            payer: obligation.payer,
            bank: sent.bank,
            movement: obligation.movement()?,
            position: obligation.position?,
        })
    }

    pub(crate) fn find(group: &Group, list: &'a [Obligation<'a>], id: &str) -> Option<Self> {
        due(group, list)
            .into_iter()
            .find(|payment| payment.id() == id)
    }

    pub(crate) fn id(&self) -> String {
        self.obligation.payment_id()
    }

    /// Such a share stays listed, because its transfer may have been made already. But nobody is asked to make it.
    pub(crate) fn awaits_settlement(&self) -> bool {
        let between = self.obligation.between.as_ref();
        between.is_some_and(GroupPayment::awaits_settlement)
    }

    /// False once either side has recorded that money has moved.
    pub(crate) fn can_be_cancelled(&self, cx: Context<'_>) -> bool {
        let between = self.obligation.between.as_ref();
        is_running(self.payer)
            && is_cancellable(cx, self.payer, self.movement)
            && self.obligation.sides.iter().all(|side| side.paid() == 0)
            && between.is_none_or(|between| between.recorded().is_none())
    }

    /// Returns the caller's seat in their own group, if they are the payee and can cancel the payment.
    pub(crate) fn own_seat(&self, cx: Context<'_>) -> Option<SeatId> {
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

/// Returns a group's payments, and those that it makes for joint groups and committees.
pub(crate) fn due<'a>(group: &Group, list: &'a [Obligation<'a>]) -> Vec<Due<'a>> {
    list.iter()
        .filter_map(|obligation| Due::of(group, obligation))
        .collect()
}

/// Returns a warning for each partner whose vote on a payment has no matching record.
async fn flagged_votes(cx: Context<'_>, payment: &Due<'_>) -> Result<Vec<String>, Error> {
    let payer = cx.chain.group(payment.payer.address());
    let Some((payer, proposal)) = payer.zip(payment.movement.proposal) else {
        return Ok(Vec::new());
    };
    let votes = findings::votes(cx, payer, proposal).await?;
    let flagged = votes.iter().filter(|vote| vote.is_flagged);
    let sentences = flagged.map(|vote| {
        say!(
            cx.words,
            "payment-vote-flagged",
            group = cx.words.quoted(&vote.partner.name)
        )
    });
    Ok(sentences.collect())
}

/// Warns if the payee is one of the officers who approved the payment. In a vote of all members, that is usual.
fn own_approval(cx: Context<'_>, payment: &Due<'_>) -> Option<String> {
    let payer = payment.payer;
    let proposal = payer.proposal(payment.movement.proposal?)?;
    office_of(proposal)?;
    let record = Payment::find(cx, payer, &payment.movement.other)?;
    let Party::Member(number) = record.payee else {
        return None;
    };
    let payee = members::account(cx, payer, number);
    let has_approved = payer.ballots(proposal).iter().any(|ballot| {
        ballot.seat == payee && ballot.cast == Cast::Choice(Choice::Yes) && !ballot.lapsed
    });
    has_approved.then(|| {
        say!(
            cx.words,
            "payee-approved",
            name = record.payee.name(cx, payer)
        )
    })
}

pub(crate) async fn list(
    repeats: &Repeats<'_>,
    group: &Group,
) -> Result<Vec<PaymentToMake>, Error> {
    let cx = repeats.cx;
    let mut all = Vec::new();
    let mut approved = HashMap::new();
    for payment in due(group, repeats.list) {
        let mut item = describe(cx, &payment).await?;
        let payer = payment.payer;
        if !approved.contains_key(payer.address()) {
            let transfers = transfers_of(cx, payer).await?;
            let cancelled = transfers
                .keys()
                .filter(|key| transfers.is_cancelled_by_payee(key));
            let cancelled = cancelled.map(str::to_owned).collect();
            approved.insert(payer.address(), Approved::of(cx, payer, &cancelled));
        }
        let flagged = flagged_votes(cx, &payment).await?;
        let overdrawn = Box::pin(repayment_warning(cx, payer, &payment.movement.other)).await?;
        let warnings = [
            overdrawn,
            (!flagged.is_empty()).then(|| flagged.join(" ")),
            repeats.warning(payment.obligation),
            item.warning.take(),
            cancellations::is_on_hold(payer, payment.position)
                .then(|| say!(cx.words, "cancel-is-proposed")),
            approved[payer.address()].warning(cx, payer, payment.position.index),
            own_approval(cx, &payment),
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
    let balances = repeats.list.iter();
    all.extend(balances.filter_map(|balance| describe_balance(repeats, group, balance)));
    Ok(all)
}

fn describe_balance(
    repeats: &Repeats<'_>,
    group: &Group,
    balance: &Obligation<'_>,
) -> Option<PaymentToMake> {
    let cx = repeats.cx;
    let words = cx.words;
    let sent = balance.open_balance(Role::Payer, group)?;
    let rest = balance.coin(balance.to_pay());
    let payee = partner_named(cx, balance.payer, balance.payee_address()).name;
    Some(PaymentToMake {
        id: balance.payment_id(),
        heading: say!(
            words,
            "pay-member",
            coins = words.money(&rest),
            name = words.quoted(&payee)
        ),
        money: (&rest).into(),
        payee,
        payer: named(balance.payer),
        account_holder: named(sent.bank),
        description: purpose::refund_title(cx, balance.payer),
        path: None,
        debt: None,
        lacks_bank_details: false,
        proposal: None,
        receipt: None,
        bank_details: balance.bank_details(),
        warning: repeats.warning(balance),
        progress: progress(cx, balance),
        may_pay: keeper(cx, sent.bank, Operation::MarkPaid).is_some(),
        may_cancel: false,
        may_propose_cancelling: false,
    })
}

async fn describe(cx: Context<'_>, due: &Due<'_>) -> Result<PaymentToMake, Error> {
    let words = cx.words;
    let line = lines::payment(cx, due.payer, due.position);
    let path = line.purpose(cx, due.payer).and_then(|found| found.path);
    let shown = line
        .party
        .unwrap_or_else(|| words.foreign(&due.movement.other));
    let payee = cx.chain.group(&due.movement.other);
    let rest = due.obligation.coin(due.obligation.to_pay());
    let is_debt = due.obligation.between.is_some();
    let mut item = PaymentToMake {
        id: due.id(),
        heading: say!(
            words,
            "pay-member",
            coins = words.money(&rest),
            name = shown
        ),
        money: (&rest).into(),
        payee: payee.map_or(shown, |payee| payee.name().to_owned()),
        payer: named(due.payer),
        account_holder: named(due.bank),
        description: line.description.unwrap_or_default(),
        path,
        debt: is_debt.then(|| due.obligation.id()),
        lacks_bank_details: false,
        proposal: due.movement.proposal,
        receipt: None,
        bank_details: None,
        warning: None,
        progress: progress(cx, due.obligation),
        may_pay: keeper(cx, due.bank, Operation::MarkPaid).is_some(),
        may_cancel: due.own_seat(cx).is_some(),
        may_propose_cancelling: due.can_be_cancelled(cx)
            && !cancellations::is_proposed(due.payer, &due.obligation.key)
            && require_proposer(cx, due.payer).is_ok(),
    };
    if due.awaits_settlement() {
        item.progress.push(say!(words, "share-awaits-settlement"));
    }
    match line.source {
        Source::Payment(payment) => add_payee(cx, due, payment, &mut item).await?,
        _ => item.bank_details = due.obligation.bank_details(),
    }
    Ok(item)
}

/// Adds the receipt and the payee's current bank details, with a warning if they may be wrong.
async fn add_payee(
    cx: Context<'_>,
    due: &Due<'_>,
    payment: Payment,
    item: &mut PaymentToMake,
) -> Result<(), Error> {
    let words = cx.words;
    item.receipt = payment.receipt_file();
    item.payee = payment.payee.plain_name(cx, due.payer);
    let sent = payment
        .member_details
        .and_then(|copy| cx.record::<String>(due.payer.address(), copy));
    let mut details = sent.unwrap_or(payment.bank_details);
    if let Some((home, member)) = payment.payee.member(cx, due.payer) {
        let (home, member) = bank_details::seat_to_repay(cx, home, member).await?;
        let saved = bank_details::load(cx, home, member).await?;
        details = saved.current.unwrap_or(details);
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
        item.lacks_bank_details = item.may_pay;
    }
    item.bank_details = item.may_pay.then_some(details);
    Ok(())
}

/// Returns the payer's side of a waiting payment that the caller may make.
fn find_own<'a>(
    cx: Context<'a>,
    group: &Group,
    list: &'a [Obligation<'a>],
    id: &str,
) -> Result<Target<'a>, Error> {
    // A replaced refund's ID isn't accepted, because its form showed another amount.
    let balance = list.iter().find(|balance| {
        balance.open_balance(Role::Payer, group).is_some() && balance.payment_id() == id
    });
    let Some(obligation) = balance.or_else(|| Some(Due::find(group, list, id)?.obligation)) else {
        return Err(match recorder(cx, group) {
            Some(_) => Error::missing("not-waiting"),
            None => not_the_treasurer(cx, group),
        });
    };
    let target = Target::new(cx, obligation, Role::Payer)?;
    keeper(cx, target.side.bank, Operation::MarkPaid)
        .ok_or_else(|| not_the_treasurer(cx, group))?;
    Ok(target)
}

/// Refuses a caller who can't mark this payment as paid.
pub async fn require_payer(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    require_books(cx, group)?;
    let list = obligations::open_payment(cx, group, id).await?;
    find_own(cx, group, &list, id).map(drop)
}

/// Records a transfer of all that is left to pay. `group` is the payer or its account holder, and `reference` is the
/// bank's.
pub async fn mark_paid(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    reference: &str,
) -> Result<(), Error> {
    require_books(cx, group)?;
    let list = obligations::open_payment(cx, group, id).await?;
    let target = find_own(cx, group, &list, id)?;
    check_line("reference", reference, MAX_NAME)?;
    match target
        .record(target.obligation.to_pay(), None, reference)
        .await
    {
        Err(error) if error.code == "transfers-changed" => Err(Error::missing("not-waiting")),
        result => result,
    }
}

/// Returns the keys and positions of an executed proposal's payments from the books.
pub(crate) fn positions_of(group: &Group, proposal: &Proposal) -> Vec<(String, PaymentPosition)> {
    let pays = |action: &Action| action.coins().iter().any(is_booked);
    if proposal.view.status != Status::Executed || !proposal.content.actions.iter().any(pays) {
        return Vec::new();
    }
    movements::paid_by(group, proposal)
}

/// Returns a receipt to those who may read the group's register, and to a former account holder that must pay it.
pub async fn receipt(cx: Context<'_>, group: &str, id: &str) -> Result<Vec<u8>, Error> {
    let wallet = cx.wallet()?;
    if !cx.readable.contains_key(group) && !must_pay(cx, group, id).await? {
        return Err(Error::members_only());
    }
    let content = store::receipt(cx.db, group, id, wallet).await?;
    content.ok_or_else(|| match cx.chain.group(group) {
        Some(joint) if crate::links::status::spans_sites(cx.chain, joint) => {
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
    let list = obligations::open(cx, payer).await?;
    let payments = due(payer, &list).into_iter();
    let mut files = payments
        .filter(|payment| cx.member_of(payment.bank).is_ok())
        .filter_map(|payment| Payment::find(cx, payer, &payment.movement.other)?.receipt_file());
    Ok(files.any(|file| file.id == receipt))
}
