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
#[non_exhaustive]
pub struct Statement {
    /// There is at least one.
    pub transactions: Vec<Transaction>,
}

/// Why a statement can't be read. Lines are counted from 1.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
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

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, currency: &str) -> Result<Vec<String>, StatementError> {
        let all = Statement::parse(text, currency, 2)?
            .transactions
            .into_iter();
        Ok(all
            .map(|one| {
                format!(
                    "{} {} {} {:?}",
                    one.date, one.amount, one.description, one.balance
                )
            })
            .collect())
    }

    #[test]
    fn the_same_transactions_are_read_from_the_layouts_of_different_banks() {
        let expected = [
            "2027-01-04 125000 Ann Lee dues Some(125000)",
            "2027-01-13 -4280 Mill, flour Some(120720)",
        ];
        for text in [
            "Date,Description,Amount,Balance\n2027-01-04,Ann Lee dues,1250.00,1250.00\n2027-01-13,\"Mill, flour\",-42.80,1207.20\n",
            "Cuenta;ES12\r\n\r\nFecha operación;Concepto;Importe;Saldo\r\n13/01/2027;Mill, flour;-42,80 €;1.207,20\r\n04/01/2027;Ann Lee dues;1.250,00;1.250,00\r\n;;;\r\n",
            "Date\tDetails\tPaid out\tPaid in\tBalance (EUR)\n1 Jan 2027\tOpening balance\t\t\t0.00\n04 Jan 2027\tAnn Lee  dues\t\t1,250.00\t1,250.00\n13 Jan 2027\tMill, flour\t42.80\t\t1,207.20",
            "Posting Date,Payee,Memo,Amount,Running Bal.\n1/4/27,Ann Lee,dues,\"1,250.00\",1250\n1/13/27,\"Mill,\",flour,(42.80),1207.2,\n",
            "Date,Description,Amount,Type,Balance\n2027-01-04T09:30,Ann Lee dues,1250,credit,1250\n2027-01-13 10:00,\"Mill,\nflour\",42.80,DEBIT,1207.20\n",
        ] {
            assert_eq!(read(text, "EUR").unwrap(), expected, "{text}");
        }
    }

    #[test]
    fn the_currency_settles_an_ambiguous_date_and_the_balance_settles_the_order() {
        let text = "Date,Amount,Balance\n03/04/2027,-2,8\n03/04/2027,10,10";
        assert_eq!(
            read(text, "USD").unwrap(),
            ["2027-03-04 1000  Some(1000)", "2027-03-04 -200  Some(800)"]
        );
        assert_eq!(read(text, "GBP").unwrap()[0], "2027-04-03 1000  Some(1000)");
    }

    #[test]
    fn a_row_that_cannot_be_read_is_named_and_never_skipped() {
        for (text, error) in [
            ("Name,Email\nAnn,ann@example.org", "no row has headings"),
            ("Date,Amount\n", "no transactions"),
            (
                "Date,Amount\n2027-01-04,12,50",
                "line 2 has a broken quotation",
            ),
            (
                "Date,Amount\n2027-01-04,1\n2027-02-30,1",
                "line 3: \"2027-02-30\" isn't a date",
            ),
            (
                "Date,Amount\n2027-01-04,$12",
                "line 2: \"$12\" isn't an amount",
            ),
        ] {
            let found = read(text, "EUR").unwrap_err().to_string();
            assert!(found.contains(error), "{found}");
        }
    }
}
