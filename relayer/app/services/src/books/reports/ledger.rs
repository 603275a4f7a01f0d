//! The ledger for a bookkeeper: all income, reversals and payments, oldest first.

use folkmoot_journal::{Group, Movement};

use super::classification::Classifier;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::books::accounts::Directory;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::Transfers;
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::require_books;
use crate::books::common::category::LedgerPart;
use crate::books::common::input::date_of;
use crate::books::common::time_zone;
use crate::books::common::types::{LedgerKind, LedgerRow};
use crate::books::history::movements::{ENTRY, is_payment};
use crate::books::ledger::lines::{Line, itemise, lines_from};
use crate::books::ledger::position::LinePosition;
use crate::books::ledger::records::{EntryKind, Party};
use crate::books::obligations::obligation::Obligation;
use crate::books::statements::bank_dates::BankDates;
use crate::books::statements::matched_dates;

pub async fn ledger(cx: Context<'_>, group: &Group) -> Result<Vec<LedgerRow>, Error> {
    let denom = require_books(cx, group)?;
    let words = &time_zone::words(cx, group).await?;
    let cx = Context { words, ..cx };
    let dates = matched_dates::load(cx, group, &denom).await?;
    let transfers = transfers_of(cx, group).await?;
    let classifier = Classifier::load(cx, group).await?;
    let directory = Directory::new(cx, group);
    let lines = itemise(cx, group).into_iter();
    let booked = lines.filter(|line| line.movement.coin.denom == denom);
    Ok(booked
        .map(|line| {
            let parts = classifier.shown_parts(&line, &directory);
            row(cx, group, &transfers, &dates, line, parts)
        })
        .collect())
}

pub async fn ledger_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<LedgerRow>, Error> {
    let denom = require_books(cx, group)?;
    let page = PageRequest::<LinePosition>::new(query)?;
    let words = &time_zone::words(cx, group).await?;
    let cx = Context { words, ..cx };
    let dates = matched_dates::load(cx, group, &denom).await?;
    let transfers = transfers_of(cx, group).await?;
    let classifier = Classifier::load(cx, group).await?;
    let directory = Directory::new(cx, group);
    let start = page.after.map_or(0, |after| after.movement);
    let rest = lines_from(cx, group, start)
        .filter(|line| line.movement.coin.denom == denom)
        .filter(|line| Some(LinePosition::of(line)) > page.after);
    let lines = page.take(rest, LinePosition::of);
    Ok(lines.map(|line| {
        let parts = classifier.shown_parts(&line, &directory);
        row(cx, group, &transfers, &dates, line, parts)
    }))
}

fn row(
    cx: Context<'_>,
    group: &Group,
    transfers: &Transfers,
    dates: &BankDates,
    line: Line<'_>,
    parts: Vec<LedgerPart>,
) -> LedgerRow {
    let movement = line.movement.as_ref();
    let obligation =
        is_payment(movement).then(|| Obligation::of_payment(cx, group, line.position, transfers));
    let (paid_at, bank_reference) = obligation.as_ref().and_then(completion).unzip();
    let last_transfer = obligation.as_ref().and_then(|obligation| {
        let sent = obligation.side(Role::Payer)?;
        let rows = sent.rows.iter().filter(|row| row.paid() > 0);
        rows.map(|row| dates.of_transfer(cx, obligation, sent, row))
            .max()
    });
    let member = || {
        let seat = group.state.seats.last_of(&movement.other)?;
        Some(Party::Member(seat.seat).name(cx, group))
    };
    let kind = kind_of(&line);
    let party = line.party.or_else(member);
    LedgerRow {
        at: movement.at,
        date: date_of(cx, movement.at).to_string(),
        kind,
        is_incoming: movement.is_incoming,
        party: party.unwrap_or_else(|| movement.other.clone()),
        description: line.description.unwrap_or_default(),
        money: (&movement.coin).into(),
        paid_at,
        paid_on: paid_at.map(|at| last_transfer.unwrap_or_else(|| date_of(cx, at)).to_string()),
        bank_reference: bank_reference.unwrap_or_default(),
        proposal: movement.proposal,
        parts,
    }
}

/// Returns the Unix time of the last transfer and the bank's references, once a payment has been made in full.
fn completion(obligation: &Obligation<'_>) -> Option<(u64, String)> {
    let sent = obligation
        .side(Role::Payer)
        .filter(|side| side.owed() <= 0)?;
    let times = sent
        .rows
        .iter()
        .filter(|row| row.paid() > 0)
        .map(|row| row.at);
    let at = times
        .max()
        .or_else(|| obligation.between.as_ref()?.paid_at())?;
    let named = sent
        .rows
        .iter()
        .filter(|row| row.moved() != 0 && !row.reference.is_empty());
    Some((
        at,
        named
            .map(|row| row.reference.as_str())
            .collect::<Vec<_>>()
            .join(", "),
    ))
}

fn kind_of(line: &Line<'_>) -> LedgerKind {
    let is_charge = line.entry_kind() == Some(&EntryKind::Charge);
    match (line.movement.is_incoming, line.movement.cause.as_str()) {
        (false, _) if is_charge => LedgerKind::Payment,
        (true, _) if is_charge || line.is_return() => LedgerKind::Reversal,
        (false, ENTRY) => LedgerKind::Reversal,
        (_, Movement::STAKE_RECEIVED) => LedgerKind::Stake,
        (_, Movement::STAKE_RETURNED | Movement::CLAIM_PAID) => LedgerKind::Repayment,
        (true, _) => LedgerKind::Income,
        (false, _) => LedgerKind::Payment,
    }
}
