//! Recognises entries that concern only the officers, their recorders and their payers.

use folkmoot_journal::{Group, RecordedEntry};
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{Reference, Register};
use crate::books::accounts::credited_since;
use crate::books::debts::list::difference_entries;
use crate::books::history::movements::{self, ENTRY, was_confirmed};
use crate::books::ledger::records::Income;

pub(crate) struct PlainIncome {
    /// The recorders, and the accounts that were credited.
    pub(crate) accounts: Vec<SeatId>,
    /// A discarded payment's debt is due again.
    pub(crate) has_discards: bool,
}

/// Returns `None` unless the changed `entries` are all income, and explain every movement since `before`. Money that
/// leaves is announced to everybody, and money between groups concerns both. It checks no permission.
pub(crate) async fn since(
    cx: Context<'_>,
    before: &Group,
    group: &Group,
    entries: &[RecordedEntry],
) -> Result<Option<PlainIncome>, Error> {
    if group.joint_books().is_some() || group.remote().is_some() {
        return Ok(None);
    }
    let first = movements::count(before);
    let mut new = movements::newest_first(group).take_while(|(index, _)| *index >= first);
    if !new.all(|(_, movement)| movement.is_incoming && movement.cause == ENTRY) {
        return Ok(None);
    }
    cx.registers.refresh(cx.db).await?;
    let register = cx.registers.load_settled(cx.db, cx.chain, group.address());
    let register = Box::pin(register).await?;
    let differences = Box::pin(difference_entries(cx, group)).await?;
    let is_plain = |recorded: &RecordedEntry| {
        is_income(&register, recorded) && !differences.contains_key(&recorded.entry.reference)
    };
    if !entries.iter().all(is_plain) {
        return Ok(None);
    }
    let mut accounts = credited_since(cx, group, first).await?;
    accounts.extend(entries.iter().map(|recorded| recorded.seat));
    let is_discarded =
        |recorded: &RecordedEntry| recorded.ended.is_some() && !was_confirmed(group, recorded);
    Ok(Some(PlainIncome {
        accounts,
        has_discards: entries.iter().any(is_discarded),
    }))
}

fn is_income(register: &Register, recorded: &RecordedEntry) -> bool {
    let reference = Reference::parse(&recorded.entry.reference);
    let record = reference.and_then(|reference| register.record::<Income>(reference));
    record.is_some_and(|record| {
        record.kind.is_income() && record.reverses.is_none() && !recorded.entry.reversal
    })
}
