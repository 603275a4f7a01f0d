//! Cancels a payment that hasn't been transferred, and puts its money back into the books.
//!
//! The payee can cancel it alone. The contract knows neither the payee nor the bank account, so the money then returns
//! by an entry, which takes the treasurer and a second member. A decision does both at once, except in joint books and
//! a committee's, where only the group with the bank account can vouch that no transfer was made.

use folkmoot_api::action::Action;
use folkmoot_api::books::Cancellation;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::say;

use super::paying::{self as payments, Due};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::{self, TransferKind, Transfers};
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::{
    belongs_to, has_own_account, is_running, payment_id, recorder, require_books, takes_late_income,
};
use crate::books::common::custody::{NOW, holders, is_same, with_held};
use crate::books::common::decisions::{proposal_of, propose};
use crate::books::common::input::date_of;
use crate::books::common::types::{DraftEntry, Order, PaymentToReturn};
use crate::books::debts::list as obligations;
use crate::books::history::amounts::units;
use crate::books::history::key::PaymentPosition;
use crate::books::history::movements;
use crate::books::ledger::cancellable::{is_cancellable, is_cancelled};
use crate::books::ledger::records::{EntryKind, Income, IncomeItem};
use crate::books::ledger::{cancellations, committee_returns, lines};
use crate::books::obligations::obligation::Obligation;
use crate::books::obligations::payment_selection::Selection;
use crate::books::recording::income;
use crate::signing::preflight::require_proposer;

/// Cancels a payment to the caller. From then on it can't be marked as paid.
pub async fn cancel_own(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let payment = Due::find(group, &list, id);
    let payment = payment.ok_or_else(|| Error::missing("not-waiting"))?;
    let seat = payment
        .own_seat(cx)
        .ok_or_else(|| Error::forbidden("not-the-payee"))?;
    cx.require_active(payment.payer.address())?;
    let side = payment
        .obligation
        .side(Role::Payer)
        .ok_or_else(|| Error::missing("not-waiting"))?;
    let mut row = side.row(
        payment.payer,
        &payment.obligation.key,
        TransferKind::Cancelled,
        cx.now(),
    );
    row.seat = seat.0.into();
    if !transfers::append(cx.db, &[row]).await? {
        return Err(Error::missing("not-waiting"));
    }
    Ok(())
}

/// A member's second proposal wouldn't hold the payment, which could then be both made and cancelled.
fn require_first_attempt(cx: Context<'_>, payment: &Due<'_>) -> Result<(), Error> {
    let Ok(member) = cx.member_of(payment.payer) else {
        return Ok(());
    };
    let proposer = Origin::Own { seat: member.seat };
    match cancellations::attempts(payment.payer, payment.position, &proposer) {
        0 => Ok(()),
        _ => Err(Error::conflict("cancellation-repeated")),
    }
}

/// Drafts the proposal that cancels a payment, or that returns a cancelled one to its funding round.
pub async fn propose_cancellation(
    cx: Context<'_>,
    group: &Group,
    id: &str,
) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let (payer, position, decider, parts) = match Due::find(group, &list, id) {
        Some(payment) if payment.can_be_cancelled(cx) => {
            require_first_attempt(cx, &payment)?;
            let whole = cancellations::of(payment.payer, payment.position);
            (payment.payer, payment.position, payment.payer, vec![whole])
        }
        Some(_) => return Err(Error::conflict("not-cancellable")),
        None => {
            let cancelled = find_cancelled(cx, group, id).await?;
            (
                cancelled.payer,
                cancelled.position,
                cancelled.books,
                cancelled.to_round(cx),
            )
        }
    };
    let mut parts = parts.into_iter();
    let first = parts.next().ok_or_else(|| Error::missing("not-waiting"))?;
    require_proposer(cx, decider)?;
    if cancellations::is_proposed(decider, &first.payment) {
        return Err(Error::conflict("cancellation-proposed"));
    }
    let description = lines::payment(cx, payer, position).description;
    let title = say!(
        cx.words,
        "books-title-cancel",
        title = description.unwrap_or_default()
    );
    let action = |part: Cancellation| Action::CancelPayment(part.into());
    let mut spec = proposal_of(&title, action(first));
    spec.actions.extend(parts.map(action));
    propose(cx, decider, spec)
}

/// A cancelled payment whose money hasn't returned.
struct Cancelled<'a> {
    payer: &'a Group,
    /// The group whose books get the money. A committee records no entries, so this is then its parent.
    books: &'a Group,
    position: PaymentPosition,
    key: String,
}

impl Cancelled<'_> {
    fn id(&self) -> String {
        payment_id(self.payer, &self.key)
    }

    /// Returns the actions that give the money back to its funding round, if it came from one.
    fn to_round(&self, cx: Context<'_>) -> Vec<Cancellation> {
        let own = cancellations::of(self.payer, self.position);
        match own.cycle {
            Some(_) => vec![own],
            None => committee_returns::of(cx, self.payer, self.position),
        }
    }

    /// An entry would give the funders' money to the common fund.
    fn needs_decision(&self, cx: Context<'_>) -> bool {
        !self.to_round(cx).is_empty()
    }

    /// Whether an entry or a decision has returned the money, or is about to.
    fn is_returned(&self, cx: Context<'_>) -> bool {
        let payment = movements::at(self.payer, self.position.index);
        let is_decided = self.books.history.is_cancelled(&self.id())
            || cancellations::is_proposed(self.books, &self.id());
        if is_decided && has_own_account(self.books) {
            return true;
        }
        cancellations::has_return_entry(cx, self.books, &self.id(), &payment.coin, payment.height)
    }
}

/// Returns a group's cancelled payments that await their return, and those of the groups whose money it holds.
async fn unreturned<'a>(cx: Context<'a>, group: &'a Group) -> Result<Vec<Cancelled<'a>>, Error> {
    let mut all = Vec::new();
    for payer in with_held(cx.chain, group) {
        let payer = cx.model.group(payer.address()).unwrap_or(payer);
        let books = holders(cx.chain, payer, NOW).find(|holder| holder.budget().is_none());
        let Some(books) = books.and_then(|books| cx.model.group(books.address())) else {
            continue;
        };
        let transfers = transfers_of(cx, payer).await?;
        let mut positions = Selection::default().of_payer(cx, payer, &transfers);
        positions.retain(|open| {
            transfers
                .unfinished
                .binary_search_by_key(&open.index, |position| position.index)
                .is_ok()
        });
        let cancelled = positions.iter().filter_map(|position| {
            let obligation = Obligation::of_payment(cx, payer, *position, &transfers);
            let is_returnable = obligation.is_cancelled
                && is_cancellable(cx, payer, movements::at(payer, position.index));
            is_returnable.then_some(Cancelled {
                payer,
                books,
                position: *position,
                key: obligation.key,
            })
        });
        all.extend(cancelled.filter(|payment| {
            (is_running(books) || takes_late_income(books)) && !payment.is_returned(cx)
        }));
    }
    Ok(all)
}

async fn find_cancelled<'a>(
    cx: Context<'a>,
    group: &'a Group,
    id: &str,
) -> Result<Cancelled<'a>, Error> {
    require_books(cx, group)?;
    let mut all = unreturned(cx, group).await?.into_iter();
    all.find(|payment| payment.id() == id)
        .ok_or_else(|| Error::missing("not-waiting"))
}

pub(crate) async fn to_return(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<PaymentToReturn>, Error> {
    let words = cx.words;
    let all = unreturned(cx, group).await?.into_iter().map(|payment| {
        let line = lines::payment(cx, payment.payer, payment.position);
        let key = if is_same(payment.payer, payment.books) {
            "return-heading"
        } else {
            "return-heading-committee"
        };
        PaymentToReturn {
            id: payment.id(),
            heading: say!(
                words,
                key,
                amount = words.money(&line.movement.coin),
                title = words.quoted(&line.description.unwrap_or_default()),
                group = words.quoted(payment.books.name())
            ),
            money: (&line.movement.coin).into(),
            books: payment.books.address().to_owned(),
            needs_decision: payment.needs_decision(cx),
            may_return: recorder(cx, payment.books).is_some(),
        }
    });
    Ok(all.collect())
}

/// Records the entry that puts a cancelled payment's money back into the books.
pub async fn return_payment(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    key: &str,
) -> Result<DraftEntry, Error> {
    let payment = find_cancelled(cx, group, id).await?;
    if payment.needs_decision(cx) {
        return Err(Error::conflict("return-needs-decision"));
    }
    let line = lines::payment(cx, payment.payer, payment.position);
    let item = IncomeItem {
        date: date_of(cx, cx.now()).to_string(),
        amount: units(&line.movement.coin).unsigned_abs(),
        payer: None,
        description: line.description.unwrap_or_default(),
        is_imported: false,
        may_be_dues: false,
        opening: None,
        is_correction: false,
    };
    let record = Income::of(EntryKind::Return(payment.id()), vec![item]);
    income::draft(cx, payment.books, &record, key).await
}

/// Whether all of an executed proposal's payments have been cancelled. The books are private, so this is false for a
/// non-member.
pub async fn is_payment_cancelled(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<bool, Error> {
    let own = payments::positions_of(group, proposal);
    if own.is_empty() || !belongs_to(cx, group) {
        return Ok(false);
    }
    let transfers = transfers_of(cx, group).await?;
    Ok(are_cancelled(cx, group, &own, &transfers))
}

/// `payments` has each payment's key and position.
pub(super) fn are_cancelled(
    cx: Context<'_>,
    payer: &Group,
    payments: &[(String, PaymentPosition)],
    transfers: &Transfers,
) -> bool {
    payments.iter().all(|(key, position)| {
        transfers.is_cancelled_by_payee(key) || is_cancelled(cx, payer, *position)
    })
}

/// Returns what a proposal's page must say about cancellations: that its payment has been cancelled, or that the payment
/// that it would cancel has been made.
pub async fn cancellation_notices(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<Vec<String>, Error> {
    let mut notices = Vec::new();
    if proposal.content.actions.is_empty() || !belongs_to(cx, group) {
        return Ok(notices);
    }
    let own = payments::positions_of(group, proposal);
    let targets = proposal
        .content
        .actions
        .iter()
        .filter_map(|action| match action {
            Action::CancelPayment(cancellation) => Some(cancellation.payment.as_str()),
            _ => None,
        });
    let targets: Vec<_> = targets.collect();
    if own.is_empty() && targets.is_empty() {
        return Ok(notices);
    }
    let transfers = transfers_of(cx, group).await?;
    for (key, position) in own {
        if transfers.is_cancelled_by_payee(&key) || is_cancelled(cx, group, position) {
            let amount = cx.words.money(&movements::at(group, position.index).coin);
            notices.push(say!(cx.words, "payment-was-cancelled", amount = amount));
        }
    }
    for id in &targets {
        if let Some((committee, position)) = committee_returns::find(cx, group, id) {
            let transfers = transfers_of(cx, committee).await?;
            if !Obligation::of_payment(cx, committee, position, &transfers).is_cancelled {
                notices.push(say!(cx.words, "parts-not-cancelled-by-committee"));
                break;
            }
        }
    }
    if targets.iter().any(|key| transfers.paid(key) > 0) {
        notices.push(say!(cx.words, "cancel-already-paid"));
    }
    Ok(notices)
}
