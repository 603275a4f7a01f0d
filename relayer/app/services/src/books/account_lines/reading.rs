//! Reads the items of the books that can be credited to an account. It reads the same for every caller.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::item::{Basis, Item};
use super::period::Offset;
use super::types::Fund;
use crate::base::context::Context;
use crate::base::register::members;
use crate::base::register::{Reference, Register};
use crate::books::common::dues_reference;
use crate::books::common::names::short_id;
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{PaymentPosition, key};
use crate::books::history::movements::{self, ENTRY, is_payment};
use crate::books::ledger::records::{EntryKind, Income, IncomeItem, ItemId, Party, Payment};
use crate::signing::deciding::offices;

/// The record of a payment that returns a member's share capital, or dues that she has overpaid.
#[derive(Serialize, Deserialize)]
pub(crate) struct Repayment {
    #[serde(flatten)]
    pub(crate) payment: Payment,
    pub(crate) repays: Option<Fund>,
}

#[derive(Default)]
pub(crate) struct Reading {
    pub(crate) items: Vec<Item>,
    /// The ID of the item that the movement takes back.
    pub(crate) reverses: Option<String>,
    /// Set if the register lacks the movement's record.
    pub(crate) missing: Option<Reference>,
}

fn id_of_item((entry, place): ItemId) -> String {
    short_id(&format!("{}-{place}", entry.hex()))
}

pub(crate) fn read(group: &Group, register: &Register, position: PaymentPosition) -> Reading {
    let movement = movements::at(group, position.index);
    let whole = Item {
        id: String::new(),
        position: (position.index, 0),
        date: Offset::default().day_of(movement.at),
        amount: units(&movement.coin) * if movement.is_incoming { 1 } else { -1 },
        payer: None,
        basis: Basis::None,
        is_reversed: false,
        returns: None,
    };
    let mut reading = Reading::default();
    if movement.cause == ENTRY {
        return entry(group, register, movement, whole);
    } else if movement.cause == Movement::PAYMENT_CANCELLED {
        reading.reverses = Some(short_id(&movement.other));
    } else if is_payment(movement)
        && let Some(reference) = Reference::from_address(&movement.other)
    {
        let record: Option<Repayment> = register.record(reference);
        reading.missing = record.is_none().then_some(reference);
        if let Some(Repayment {
            payment,
            repays: Some(fund),
        }) = record
            && let Party::Member(seat) = payment.payee
        {
            reading.items.push(Item {
                id: short_id(&key(movement, position)),
                payer: Some(seat),
                basis: Basis::Repaid(fund),
                ..whole
            });
        }
    }
    reading
}

fn entry(group: &Group, register: &Register, movement: &Movement, whole: Item) -> Reading {
    let mut reading = Reading::default();
    let reference = Reference::parse(&movement.other);
    let record: Option<Income> = reference.and_then(|reference| register.record(reference));
    reading.missing = reference.filter(|_| record.is_none());
    let record = record.filter(|record| record.total() == movement.coin.amount);
    let Some((reference, record)) = reference.zip(record) else {
        reading.items.push(without_record(group, movement, whole));
        return reading;
    };
    // An entry could move money the other way than its record says. It then takes nothing back.
    let is_consistent = record.lowers_balance() != movement.is_incoming;
    reading.reverses = match &record.kind {
        _ if !is_consistent => None,
        EntryKind::Return(payment) => Some(short_id(payment)),
        _ => record.reverses.map(id_of_item),
    };
    if reading.reverses.is_some() {
        return reading;
    }
    for (place, item) in record.items.iter().enumerate() {
        reading.items.push(Item {
            id: id_of_item((reference, place)),
            position: (whole.position.0, place),
            date: item.date.parse().unwrap_or(whole.date),
            amount: i64::try_from(item.amount).unwrap_or(i64::MAX) * whole.amount.signum(),
            payer: item.payer,
            basis: basis(group, item),
            ..whole.clone()
        });
    }
    reading
}

fn basis(group: &Group, item: &IncomeItem) -> Basis {
    match item.payer {
        Some(_) if !item.is_imported || item.may_be_dues => Basis::Named,
        Some(payer) if dues_reference::is_only(&item.description, payer) => Basis::Named,
        Some(_) => Basis::NameAlone,
        None if item.concerns_member(group) => Basis::Guess,
        None => Basis::None,
    }
}

/// A public entry's reference can be a member's key. That of a payment between groups begins with the payer's address.
fn without_record(group: &Group, movement: &Movement, whole: Item) -> Item {
    let (key, basis) = match movement.other.split_once('/') {
        Some((address, _)) => (address, Basis::Guess),
        None => (movement.other.as_str(), Basis::Named),
    };
    let payer = group.state.seats.last_of(key).map(|seat| seat.seat);
    Item {
        id: short_id(&movement.other),
        payer,
        basis: payer.map_or(Basis::None, |_| basis),
        ..whole
    }
}

/// Sums the repayments that are being voted on, or have yet to be carried out.
pub(crate) fn proposed(cx: Context<'_>, group: &Group, account: SeatId, fund: Fund) -> i64 {
    let actions = offices::pending(group).flat_map(|proposal| &proposal.content.actions);
    total(actions.filter_map(|action| {
        let Action::Spend { to, amount, .. } = action else {
            return None;
        };
        let record: Repayment = cx.record(group.address(), Reference::from_address(to)?)?;
        let is_same = record.repays == Some(fund) && matches!(record.payment.payee, Party::Member(number) if members::account(cx, group, number) == account);
        is_same.then(|| total(amount.iter().map(units)))
    }))
}
