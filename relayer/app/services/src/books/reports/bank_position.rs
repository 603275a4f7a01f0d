//! Leads from a year's closing balance in the books to the balance at the bank.

use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::bank_transfers::transfers::Transfer;
use crate::books::bank_transfers::types::Role;
use crate::books::common::custody::{bank_at, is_same, with_held};
use crate::books::common::input::date_of;
use crate::books::debts::list as obligations;
use crate::books::history::amounts::total;
use crate::books::history::movements;
use crate::books::ledger::index::{self as ledger_index, around, signed};
use crate::books::obligations::payment_selection::Selection;
use crate::books::statements::bank_dates::BankDates;
use crate::books::statements::doubts::price;
use crate::books::statements::statement::KEEP_DAYS;
use crate::books::statements::{bank_balances, expected};

/// The closing balance, `unpaid`, `held` and `in_transit` add up to `expected_balance`.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct BankPosition {
    /// The payments from this account that were approved by the last day, but not yet transferred.
    pub unpaid: i64,
    /// The balances of the joint groups and committees whose money was in this account.
    pub held: i64,
    /// Everything else that the bank and the books count on different days, such as an overpayment.
    pub in_transit: i64,
    /// The total of the recorded income and transfers up to the last day.
    pub expected_balance: i64,
    /// Set if a statement with a balance has been imported for any part of the year.
    pub statement: Option<StatementCheck>,
}

/// Compares the books with the year's last balance on a statement.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct StatementCheck {
    pub day: String,
    pub bank_balance: i64,
    pub expected_balance: i64,
    pub summary: String,
}

/// The year runs from `first` to `last`.
pub(crate) async fn position(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    (first, last): (Date, Date),
    closing_balance: i64,
    dates: &BankDates,
) -> Result<BankPosition, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let stated = bank_balances::latest(cx, bank, last)
        .await?
        .filter(|(day, _)| *day >= first);
    let from = stated.map_or(last, |(day, _)| day);
    // The bank may have made a transaction months before or after the day that the books give it.
    let times = around(
        from.saturating_sub(KEEP_DAYS.days()),
        last.saturating_add(KEEP_DAYS.days()),
    );
    let expected = expected::in_account(cx, bank, denom, times).await?;
    let expected_on = |day: Date| {
        let counted = expected.transactions.iter().filter(|transaction| {
            transaction.is_confirmed && transaction.date_at_bank(dates) <= day
        });
        total(
            counted
                .map(|transaction| transaction.amount)
                .chain(expected.earlier),
        )
    };
    // The books have no balance to compare before their opening day.
    let opening = expected
        .transactions
        .iter()
        .find(|transaction| transaction.is_opening);
    let stated = stated.filter(|(day, _)| opening.is_none_or(|opening| opening.date <= *day));
    let statement =
        stated.map(|(day, bank_balance)| compare(cx, denom, day, bank_balance, expected_on(day)));
    let expected_balance = expected_on(last);
    let unpaid = unpaid(cx, bank, denom, last, dates).await?;
    let held = held(cx, bank, denom, last);
    let explained = closing_balance.saturating_add(unpaid).saturating_add(held);
    Ok(BankPosition {
        unpaid,
        held,
        in_transit: expected_balance.saturating_sub(explained),
        expected_balance,
        statement,
    })
}

fn compare(
    cx: Context<'_>,
    denom: &str,
    day: Date,
    bank_balance: i64,
    expected_balance: i64,
) -> StatementCheck {
    let words = cx.words;
    let day = day.to_string();
    let shown = words.full_date(words.read_date(&day).unwrap_or_default());
    let bank = price(words, denom, bank_balance);
    let books = price(words, denom, expected_balance);
    let summary = if bank_balance == expected_balance {
        say!(words, "bank-agrees", day = shown, amount = bank)
    } else {
        say!(
            words,
            "bank-differs",
            day = shown,
            bank = bank,
            books = books
        )
    };
    StatementCheck {
        day,
        bank_balance,
        expected_balance,
        summary,
    }
}

async fn unpaid(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    day: Date,
    dates: &BankDates,
) -> Result<i64, Error> {
    let mut selection = Selection::during(around(day, day));
    let mut unpaid = 0_i64;
    for obligation in obligations::list(cx, bank, &mut selection).await? {
        let Some(side) = obligation
            .side(Role::Payer)
            .filter(|side| is_same(side.bank, bank))
        else {
            continue;
        };
        let is_approved = obligation.position.is_some() && date_of(cx, obligation.at) <= day;
        if is_approved && obligation.amount.denom == denom {
            let later = side
                .rows
                .iter()
                .filter(|row| dates.of_transfer(cx, &obligation, side, row) > day);
            let owed = side.owed().saturating_add(total(later.map(Transfer::paid)));
            unpaid = unpaid.saturating_add(owed.max(0));
        }
    }
    Ok(unpaid)
}

/// Returns the joint groups and committees whose money was in a bank account at the end of a day.
pub(super) fn held_on<'a>(cx: Context<'a>, bank: &'a Group, day: Date) -> Vec<&'a Group> {
    let mut all = with_held(cx.chain, bank).split_off(1);
    all.retain(|group| {
        let movement = movements::last_while(group, |movement| date_of(cx, movement.at) <= day);
        let mut changes = group.history.holder_changes().iter();
        let change = changes.rfind(|change| date_of(cx, change.at) <= day);
        let height = movement
            .map_or(0, |movement| movement.height)
            .max(change.map_or(0, |change| change.height));
        is_same(bank_at(cx.chain, group, height.saturating_add(1)), bank)
    });
    all
}

fn held(cx: Context<'_>, bank: &Group, denom: &str, day: Date) -> i64 {
    let balances = held_on(cx, bank, day).into_iter().map(|group| {
        let (earlier, mut lines) = ledger_index::during(cx, group, denom, &around(day, day));
        lines.retain(|line| date_of(cx, line.movement.at) <= day);
        earlier.saturating_add(total(lines.iter().map(|line| signed(&line.movement))))
    });
    total(balances)
}
