//! The reader for callers that can't ask a question.

use jiff::civil::Date;
use thiserror::Error;

use super::context::{Books, Stop};
use super::layout::{DateOrder, Fees, Layout, Meaning, Role, Signs};
use super::outcome::{Doubt, Format, ReadError, Transaction};
use super::selection;
use super::table::Table;

/// The most questions that get a default answer.
const MAX_ANSWERS: usize = 100;

/// The transactions of a statement, oldest first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    /// There is at least one.
    pub transactions: Vec<Transaction>,
}

/// Why a statement can't be read. Lines are counted from 1.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum StatementError {
    #[error("no row has headings for a date and for an amount, or for money in and money out")]
    Headings,
    #[error("there are no transactions under the headings")]
    Empty,
    #[error("line {line} has a broken quotation, or more cells than there are headings")]
    Cells { line: usize },
    #[error("line {line}: {cell:?} isn't a date")]
    Date { line: usize, cell: String },
    #[error("line {line}: {cell:?} isn't an amount in this currency")]
    Amount { line: usize, cell: String },
}

impl Statement {
    /// Reads a CSV statement in a currency with this many decimals.
    ///
    /// A date such as `03/04/2027` is read in the order that the file's other dates show. If none does, the month comes
    /// first for `USD` and the day comes first otherwise. An amount without a sign is money in, unless the file shows
    /// otherwise. Balances that don't agree with the amounts are dropped.
    ///
    /// # Errors
    /// The first row that can't be read. No booked transaction is ever skipped.
    pub fn parse(text: &str, currency: &str, decimals: usize) -> Result<Self, StatementError> {
        let books = Books {
            currency,
            decimals,
            today: Date::MAX,
            is_correction: true,
            max_rows: None,
        };
        let table = Table::of_text(text).ok_or(StatementError::Headings)?;
        let mut layout = Layout::default();
        for _ in 0..MAX_ANSWERS {
            match selection::read(&table, Format::Csv, books, &mut layout, &mut Vec::new()) {
                Ok(reading) => {
                    let transactions = reading.transactions;
                    return Ok(Self { transactions });
                }
                Err(Stop::Ask(doubt)) => assume(doubt, currency, &mut layout)?,
                Err(Stop::Currency { line, cell, .. }) => {
                    return Err(StatementError::Amount { line, cell });
                }
                Err(Stop::Fail(error)) => return Err(released_error(error)),
            }
        }
        Err(StatementError::Headings)
    }
}

fn assume(doubt: Doubt, currency: &str, layout: &mut Layout) -> Result<(), StatementError> {
    match doubt {
        Doubt::DateOrder { .. } if currency == "USD" => {
            layout.date_order = Some(DateOrder::MonthFirst);
        }
        Doubt::DateOrder { .. } => layout.date_order = Some(DateOrder::DayFirst),
        Doubt::Signs { .. } | Doubt::Income { .. } if layout.roles.contains(&Role::MoneyOut) => {
            layout.signs = Some(Signs::PositiveIsOut);
        }
        Doubt::Signs { .. } | Doubt::Income { .. } => layout.signs = Some(Signs::PositiveIsIn),
        Doubt::DecimalMark { .. } => layout.decimal_mark = Some('.'),
        Doubt::Word { word, choices, .. } => {
            layout
                .words
                .extend(choices.first().map(|meaning| (word, *meaning)));
        }
        Doubt::Balance { .. } => layout.ignore_balance(),
        Doubt::Account { .. } => layout.reads_all_accounts = true,
        Doubt::Fees { .. } => layout.fees = Some(Fees::Additional),
        Doubt::Undated { .. } => layout.undated = Some(Meaning::Booked),
        Doubt::Columns | Doubt::Sheet { .. } | Doubt::Directions { .. } => {
            return Err(StatementError::Headings);
        }
    }
    Ok(())
}

fn released_error(error: ReadError) -> StatementError {
    match error {
        ReadError::Empty => StatementError::Empty,
        ReadError::Cells { line } => StatementError::Cells { line },
        ReadError::Date { line, cell } | ReadError::DateRange { line, cell } => {
            StatementError::Date { line, cell }
        }
        ReadError::Amount { line, cell } => StatementError::Amount { line, cell },
        ReadError::Unbalanced { line, found, .. } => StatementError::Amount {
            line,
            cell: found.to_string(),
        },
        _ => StatementError::Headings,
    }
}
