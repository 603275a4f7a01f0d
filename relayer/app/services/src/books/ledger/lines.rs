//! Turns a group's movements into the lines of its ledger, with the details from its private records.

use std::borrow::Cow;
use std::ops::Range;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::records::{
    EntryKind, Income, IncomeItem, ItemId, Party, Payer, Payment, describe, payer_of,
};
use super::{committee_returns, purpose};
use crate::base::context::Context;
use crate::base::paths;
use crate::base::register::Reference;
use crate::base::shared_costs::Purpose;
use crate::books::common::custody::share_budget;
use crate::books::common::names::quoted;
use crate::books::history::key::PaymentPosition;
use crate::books::history::movements::{self, find_payment, is_payment, latest_blocks, positioned};

pub struct Line<'a> {
    /// For an item of income, a copy with the item's date and amount, and its payer's key.
    pub movement: Cow<'a, Movement>,
    /// The payer or payee, if a record names one.
    pub party: Option<String>,
    pub description: Option<String>,
    /// The page of the booking or other shared cost that the description names.
    pub path: Option<String>,
    pub(crate) source: Source,
    pub(crate) position: PaymentPosition,
}

pub(crate) enum Source {
    Other,
    Payment(Payment),
    Item {
        id: ItemId,
        item: IncomeItem,
        reverses: Option<ItemId>,
        kind: EntryKind,
    },
}

impl<'a> Line<'a> {
    fn plain(group: &'a Group, position: PaymentPosition) -> Self {
        Self {
            movement: Cow::Borrowed(movements::at(group, position.index)),
            party: None,
            description: None,
            path: None,
            source: Source::Other,
            position,
        }
    }

    fn describe_as(&mut self, purpose: Purpose) {
        self.description = Some(purpose.title);
        self.path = purpose.path;
    }

    /// Returns the description, with the page of the booking or else of the proposal.
    pub(crate) fn purpose(&self, cx: Context<'_>, group: &Group) -> Option<Purpose> {
        let title = self.description.clone().filter(|title| !title.is_empty())?;
        let is_readable = cx.model.group(group.address()).is_some();
        let proposal = self.movement.proposal.filter(|_| is_readable);
        let proposal = proposal.map(|id| paths::proposal(group.address(), id));
        Some(Purpose {
            title,
            path: self.path.clone().or(proposal),
        })
    }

    /// If this line gives back the money of the group's own cancelled payment, returns that payment's line.
    pub(crate) fn cancelled(&self, cx: Context<'_>, group: &'a Group) -> Option<Self> {
        let id = match self.entry_kind() {
            Some(EntryKind::Return(id)) => id.as_str(),
            _ if self.is_return() => self.movement.other.as_str(),
            _ => return None,
        };
        let key = id.strip_suffix(&format!("-{}", group.address()));
        Some(payment(cx, group, find_payment(group, key.unwrap_or(id))?))
    }

    /// Returns the kind of the entry that the line is an item of.
    pub(crate) const fn entry_kind(&self) -> Option<&EntryKind> {
        match &self.source {
            Source::Item { kind, .. } => Some(kind),
            Source::Payment(_) | Source::Other => None,
        }
    }

    /// Whether it gives the money of a cancelled payment or share back to the books.
    pub(crate) fn is_return(&self) -> bool {
        let cause = self.movement.cause.as_str();
        matches!(
            cause,
            Movement::PAYMENT_CANCELLED | Movement::SHARE_RETURNED
        ) || matches!(self.entry_kind(), Some(EntryKind::Return(_)))
    }
}

/// Returns the ledger, oldest first.
pub(crate) fn itemise<'a>(cx: Context<'_>, group: &'a Group) -> Vec<Line<'a>> {
    lines_of(cx, group, 0..movements::count(group))
}

/// Returns the ledger, newest first. It reads the private records of one block at a time.
pub fn latest_lines<'a>(cx: Context<'a>, group: &'a Group) -> impl Iterator<Item = Line<'a>> {
    latest_blocks(group).flat_map(move |block| lines_of(cx, group, block).into_iter().rev())
}

/// Like [`latest_lines`], without the blocks that have only payments.
pub(crate) fn latest_entry_lines<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> impl Iterator<Item = Line<'a>> {
    let blocks = latest_blocks(group).filter(move |block| {
        !block
            .clone()
            .all(|index| is_payment(movements::at(group, index)))
    });
    blocks.flat_map(move |block| lines_of(cx, group, block).into_iter().rev())
}

/// Returns the ledger from the block of a movement onwards. It reads the private records of one block at a time.
pub(crate) fn lines_from<'a>(
    cx: Context<'a>,
    group: &'a Group,
    index: usize,
) -> impl Iterator<Item = Line<'a>> {
    movements::blocks_from(group, index).flat_map(move |block| lines_of(cx, group, block))
}

fn lines_of<'a>(cx: Context<'_>, group: &'a Group, blocks: Range<usize>) -> Vec<Line<'a>> {
    let positions = positioned(group, blocks);
    positions
        .flat_map(|(_, position)| lines_at(cx, group, position))
        .collect()
}

/// Returns one movement's line, or a line for each item of an entry.
pub(crate) fn lines_at<'a>(
    cx: Context<'_>,
    group: &'a Group,
    position: PaymentPosition,
) -> Vec<Line<'a>> {
    let movement = movements::at(group, position.index);
    if !is_booked(&movement.coin) {
        vec![Line::plain(group, position)]
    } else if is_payment(movement) {
        vec![payment(cx, group, position)]
    } else if let Some(line) = funding(cx, group, position) {
        vec![line]
    } else {
        items(cx, group, position).unwrap_or_else(|| vec![without_record(cx, group, position)])
    }
}

pub(crate) fn payment<'a>(
    cx: Context<'_>,
    group: &'a Group,
    position: PaymentPosition,
) -> Line<'a> {
    let mut line = Line::plain(group, position);
    let record =
        repayment(cx, &line.movement).or_else(|| Payment::find(cx, group, &line.movement.other));
    if let Some(payment) = record {
        line.party = Some(payment.payee.name(cx, group));
        line.description = Some(payment.description.clone());
        line.source = Source::Payment(payment);
    } else if let Some(payee) = cx.chain.group(&line.movement.other) {
        let proposal = line.movement.proposal.and_then(|id| group.proposal(id));
        line.party = Some(quoted(cx, payee));
        line.description = match line.movement.cause.as_str() {
            Movement::DEBT_ASSIGNED => Some(say!(cx.words, "parts-refund-from-debt")),
            _ if proposal.is_none() && share_budget(group, payee) && group.budget().is_some() => {
                Some(say!(cx.words, "books-budget-returned"))
            }
            _ if proposal.is_none() && purpose::within_limit(group, position).is_some() => {
                Some(say!(cx.words, "books-shared-cost"))
            }
            _ => proposal.map(|proposal| cx.resolver().shown(&proposal.view.title)),
        };
        if let Some(found) = purpose::of_payment(cx, group, position) {
            line.describe_as(found);
        }
    }
    line
}

/// Describes the return of a member's own money like any other payment to them. It has no stored record.
fn repayment(cx: Context<'_>, movement: &Movement) -> Option<Payment> {
    let seat = payee_seat(&movement.other)?;
    let key = match movement.cause.as_str() {
        Movement::STAKE_RETURNED => "books-taken-back",
        _ => "books-given-back",
    };
    Some(Payment {
        payee: Party::Member(seat),
        description: say!(cx.words, key),
        bank_details: String::new(),
        member_details: None,
        receipt: None,
        receipt_digest: None,
        is_write_off: false,
    })
}

/// Describes a member's stake, or money between a committee and its parent.
fn funding<'a>(cx: Context<'_>, group: &'a Group, position: PaymentPosition) -> Option<Line<'a>> {
    let mut line = Line::plain(group, position);
    let other = line.movement.other.as_str();
    let (party, key) = match line.movement.cause.as_str() {
        Movement::STAKE_RECEIVED => (
            Party::Member(payee_seat(other)?).name(cx, group),
            "books-stake",
        ),
        Movement::BUDGET_RECEIVED => {
            let is_from_parent = group.budget().is_some_and(|budget| budget.parent == other);
            let key = if is_from_parent {
                "books-budget"
            } else {
                "books-budget-returned"
            };
            (quoted(cx, cx.chain.group(other)?), key)
        }
        _ => return None,
    };
    line.party = Some(party);
    line.description = Some(say!(cx.words, key));
    Some(line)
}

/// Describes money from another group, or an entry whose record is public or can't be read.
fn without_record<'a>(cx: Context<'_>, group: &'a Group, position: PaymentPosition) -> Line<'a> {
    let mut line = Line::plain(group, position);
    line.description = Some(match line.movement.cause.as_str() {
        Movement::DEBT_ASSIGNED => say!(cx.words, "parts-share-assigned"),
        Movement::SHARE_RETURNED => say!(cx.words, "books-share-cancelled"),
        Movement::PAYMENT_CANCELLED => cancelled_description(cx, group, &line.movement.other),
        _ => describe(cx, &line.movement.other),
    });
    line.party = Some(match line.movement.cause.as_str() {
        Movement::PAYMENT_CANCELLED => say!(cx.words, "cancelled-payment"),
        _ => say!(cx.words, "income"),
    });
    if let Some(Payer::Known(payer)) = payer_of(cx, &line.movement.other) {
        line.party = Some(quoted(cx, payer));
        let entry = movements::at(group, position.index);
        if let Some(found) = purpose::of_entry(cx, group, &entry.other, &entry.coin) {
            line.describe_as(found);
        }
        payer
            .address()
            .clone_into(&mut line.movement.to_mut().other);
    }
    line
}

/// Returns what a cancelled payment was for.
fn cancelled_description(cx: Context<'_>, group: &Group, key: &str) -> String {
    let own = find_payment(group, key).map(|position| (group, position));
    let found = own.or_else(|| committee_returns::find(cx, group, key));
    let found = found.map(|(payer, position)| payment(cx, payer, position));
    found.and_then(|line| line.description).unwrap_or_default()
}

fn items<'a>(cx: Context<'_>, group: &Group, position: PaymentPosition) -> Option<Vec<Line<'a>>> {
    let whole = movements::at(group, position.index);
    let record = Income::find(cx, group, &whole.other, &whole.coin)?;
    // An entry could move money the other way than its record says. It is then plain income, or a plain correction.
    let (kind, reverses) = if record.lowers_balance() == whole.is_incoming {
        (EntryKind::Income, None)
    } else {
        (record.kind, record.reverses)
    };
    let entry = Reference::parse(&whole.other)?;
    let mut later = whole.coin.amount;
    let lines = record.items.into_iter().enumerate().map(|(place, item)| {
        later = later.saturating_sub(Uint256::from(item.amount));
        let payer = item.payer.filter(|_| !item.is_confidential(cx, group));
        let movement = Movement {
            at: cx.words.read_date(&item.date).unwrap_or(whole.at),
            other: payer_key(group, payer),
            coin: Coin::new(item.amount, &whole.coin.denom),
            balance: whole.balance.map(|balance| {
                if whole.is_incoming {
                    balance.saturating_sub(later)
                } else {
                    balance.saturating_add(later)
                }
            }),
            ..whole.clone()
        };
        let party = match (&kind, payer) {
            (EntryKind::Charge, _) if !whole.is_incoming => say!(cx.words, "charge"),
            (EntryKind::Return(_), _) if whole.is_incoming => say!(cx.words, "cancelled-payment"),
            _ if !whole.is_incoming || reverses.is_some() => say!(cx.words, "reversal"),
            (_, Some(seat)) => Party::Member(seat).name(cx, group),
            (_, None) => say!(cx.words, "income"),
        };
        Line {
            movement: Cow::Owned(movement),
            position,
            party: Some(party),
            description: Some(item.shown_description(cx, group, &kind)),
            path: None,
            source: Source::Item {
                id: (entry, place),
                item,
                reverses,
                kind: kind.clone(),
            },
        }
    });
    Some(lines.collect())
}

/// Returns a key of the member who paid, or an empty text.
fn payer_key(group: &Group, payer: Option<SeatId>) -> String {
    let seat = payer.and_then(|seat| group.state.seats.get(seat));
    let key = seat.and_then(|seat| seat.holder.keys().first().copied());
    key.unwrap_or_default().to_owned()
}
