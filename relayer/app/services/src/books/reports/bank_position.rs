//! Leads from a year's closing balance in the books to the balance at the bank.

use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::outstanding::Outstanding;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::history::amounts::total;
use crate::books::ledger::index::around;
use crate::books::statements::bank_dates::BankDates;
use crate::books::statements::doubts::price;
use crate::books::statements::statement::KEEP_DAYS;
use crate::books::statements::{bank_balances, expected};

/// The closing balance, `unpaid`, `held` and `in_transit` add up to `expected_balance`.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct BankPosition {
    /// The group's own payments that were approved by the last day, but not yet transferred.
    pub unpaid: i64,
    /// The money of joint groups and committees in this account, including their payments that were not yet transferred.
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
pub(super) async fn position(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    (first, last): (Date, Date),
    closing_balance: i64,
    outstanding: &Outstanding,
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
    let (unpaid, held) = (outstanding.unpaid, outstanding.held);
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
