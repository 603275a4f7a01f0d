//! Reads a bank statement that was saved as CSV. Banks agree on no layout, so columns are found by their headings.

use jiff::civil::Date;
use thiserror::Error;

use crate::members::cells::{Cursor, DELIMITERS, is_blank};
use crate::members::headings::key;
use crate::{AmountFormat, clean};

/// How many lines about the account may come before the headings.
const MAX_TITLE_LINES: usize = 100;

// Headings are compared as in member lists. Earlier ones take priority.
const DATE: &str = "date bookingdate postingdate postdate transactiondate completeddate fecha fechaoperacion \
                    fechadeoperacion buchungstag valuedate fechavalor";
const AMOUNT: &str = "amount transactionamount value importe monto betrag";
const CREDIT: &str =
    "credit credits creditamount paidin moneyin deposit deposits haber ingreso abono";
const DEBIT: &str = "debit debits debitamount paidout moneyout withdrawal withdrawals debe cargo";
const BALANCE: &str = "balance runningbalance runningbal saldo";
/// Says for each row whether its amount is a credit or a debit.
const DIRECTION: &str =
    "creditdebit debitcredit crdr drcr creditdebitindicator transactiontype type";
const DESCRIPTION: &str = "name payee counterparty description transactiondescription details narrative memo \
                           reference concepto descripcion verwendungszweck";

/// The transactions of a statement, oldest first.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Statement {
    /// There is at least one.
    pub transactions: Vec<Transaction>,
}

/// One row of a statement. Amounts are in the currency's smallest unit.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Transaction {
    /// The day on which the bank booked it.
    pub date: Date,
    /// Negative for money that left the account.
    pub amount: i64,
    /// The cells that describe it, on one line.
    pub description: String,
    /// The account's balance afterwards, if the statement gives it.
    pub balance: Option<i64>,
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

struct Columns {
    count: usize,
    date: usize,
    amount: Option<usize>,
    credit: Option<usize>,
    debit: Option<usize>,
    direction: Option<usize>,
    balance: Option<usize>,
    description: Vec<usize>,
}

struct Row {
    line: usize,
    cells: Vec<String>,
}

impl Statement {
    /// Reads a statement in a currency with this many decimals.
    ///
    /// A date such as `03/04/2027` is read in the order that the file's other dates show. If none does, the month comes
    /// first for `USD` and the day comes first otherwise.
    ///
    /// # Errors
    /// The first row that can't be read. No transaction is ever skipped.
    pub fn parse(text: &str, currency: &str, decimals: usize) -> Result<Self, StatementError> {
        let text = clean(text).replace("\r\n", "\n");
        let (columns, delimiter, cursor) = headings(&text).ok_or(StatementError::Headings)?;
        let rows = rows(cursor, delimiter, &columns)?;
        let dates: Vec<_> = (rows
            .iter()
            .filter_map(|row| numbers(row.cell(columns.date))))
        .collect();
        let is_month_first = dates
            .iter()
            .any(|[first, second, _]| *first <= 12 && *second > 12)
            || currency == "USD" && dates.iter().all(|[first, ..]| *first <= 12);
        // A file with decimal commas uses semicolons between its cells.
        let format =
            AmountFormat::new(currency, decimals, if delimiter == ';' { ',' } else { '.' });
        let read = rows
            .iter()
            .map(|row| columns.read(row, format, is_month_first));
        let mut transactions = read.collect::<Result<Vec<_>, _>>()?;
        if transactions.is_empty() {
            return Err(StatementError::Empty);
        }
        if is_newest_first(&transactions) {
            transactions.reverse();
        }
        Ok(Self { transactions })
    }
}

fn headings(text: &str) -> Option<(Columns, char, Cursor<'_>)> {
    let mut start = Cursor::new(text);
    while start.line <= MAX_TITLE_LINES && start.peek_line().is_some() {
        for delimiter in DELIMITERS {
            let mut body = start;
            if let Some(columns) = body
                .row(delimiter)
                .ok()
                .and_then(|cells| Columns::of(&cells))
            {
                return Some((columns, delimiter, body));
            }
        }
        start.skip_line();
    }
    None
}

/// Returns the rows that have an amount. Others, such as an opening balance, aren't transactions.
fn rows(
    mut cursor: Cursor<'_>,
    delimiter: char,
    columns: &Columns,
) -> Result<Vec<Row>, StatementError> {
    let mut rows = Vec::new();
    while let Some(text) = cursor.peek_line() {
        let line = cursor.line;
        if is_blank(text) {
            cursor.skip_line();
            continue;
        }
        let cells = cursor.row(delimiter).ok();
        let cells = cells.filter(|cells| cells.iter().skip(columns.count).all(String::is_empty));
        let cells = cells.ok_or(StatementError::Cells { line })?;
        let row = Row { line, cells };
        let mut amounts = [columns.amount, columns.credit, columns.debit]
            .into_iter()
            .flatten();
        if amounts.any(|column| !row.cell(column).is_empty()) {
            rows.push(row);
        }
    }
    Ok(rows)
}

impl Row {
    fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// Reads an amount. Banks also mark a negative one with brackets or a trailing minus sign.
    fn amount(
        &self,
        column: Option<usize>,
        format: AmountFormat<'_>,
    ) -> Result<Option<i64>, StatementError> {
        let Some(cell) = column
            .map(|column| self.cell(column))
            .filter(|cell| !cell.is_empty())
        else {
            return Ok(None);
        };
        let bracketed = cell
            .strip_prefix('(')
            .and_then(|rest| rest.strip_suffix(')'));
        let read = match bracketed.or_else(|| cell.strip_suffix('-')) {
            Some(digits) => format.read_signed(digits).map(|amount| -amount),
            None => format.read_signed(cell),
        };
        read.map(Some).map_err(|_| StatementError::Amount {
            line: self.line,
            cell: cell.to_owned(),
        })
    }
}

impl Columns {
    fn of(cells: &[String]) -> Option<Self> {
        let keys: Vec<String> = cells.iter().map(|cell| key(cell).collect()).collect();
        let all = |headings: &'static str| {
            (headings.split_whitespace())
                .filter_map(|heading| keys.iter().position(|key| key == heading))
        };
        let first = |headings| all(headings).next();
        let columns = Self {
            count: cells.len(),
            date: first(DATE)?,
            amount: first(AMOUNT),
            credit: first(CREDIT),
            debit: first(DEBIT),
            direction: first(DIRECTION),
            balance: first(BALANCE),
            description: all(DESCRIPTION).collect(),
        };
        (columns.amount.is_some() || columns.credit.and(columns.debit).is_some()).then_some(columns)
    }

    fn read(
        &self,
        row: &Row,
        format: AmountFormat<'_>,
        is_month_first: bool,
    ) -> Result<Transaction, StatementError> {
        let cell = row.cell(self.date);
        let date = date(cell, is_month_first).ok_or_else(|| StatementError::Date {
            line: row.line,
            cell: cell.to_owned(),
        })?;
        let size = |column| row.amount(column, format).map(Option::unwrap_or_default);
        let direction = self.direction.map(|column| row.cell(column).to_lowercase());
        let is_debit = matches!(direction.as_deref(), Some("d" | "dr" | "dbit" | "debit"));
        let amount = match row.amount(self.amount, format)? {
            Some(amount) if is_debit => -amount.abs(),
            Some(amount) => amount,
            // Banks write debits with either sign. A negative credit is a payment that was returned.
            None => size(self.credit)? - size(self.debit)?.abs(),
        };
        let words =
            (self.description.iter()).flat_map(|column| row.cell(*column).split_whitespace());
        Ok(Transaction {
            date,
            amount,
            description: Vec::from_iter(words).join(" "),
            balance: row.amount(self.balance, format)?,
        })
    }
}

/// Returns the three numbers of a date in the order written. A time of day may follow them.
fn numbers(cell: &str) -> Option<[i16; 3]> {
    let day = cell.split([' ', 'T']).next()?;
    let parts: Option<Vec<i16>> = day
        .split(['-', '/', '.'])
        .map(|part| part.parse().ok())
        .collect();
    parts?.try_into().ok()
}

fn date(cell: &str, is_month_first: bool) -> Option<Date> {
    let named = ["%d %b %Y", "%d %B %Y", "%d-%b-%y", "%d-%b-%Y", "%b %d, %Y"];
    let (year, month, day) = match numbers(cell) {
        None => {
            return named
                .into_iter()
                .find_map(|format| Date::strptime(format, cell).ok());
        }
        Some([year, month, day]) if year >= 1000 => (year, month, day),
        Some([month, day, year]) if is_month_first => (year, month, day),
        Some([day, month, year]) => (year, month, day),
    };
    let year = if year < 100 { 2000 + year } else { year };
    Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok()
}

/// Within one day, only the running balance shows the order.
fn is_newest_first(all: &[Transaction]) -> bool {
    let follows = |later: &Transaction, earlier: &Transaction| {
        let expected = earlier
            .balance
            .and_then(|before| before.checked_add(later.amount));
        expected.is_some() && expected == later.balance
    };
    match all {
        [first, .., last] if first.date != last.date => first.date > last.date,
        _ => all
            .windows(2)
            .any(|pair| follows(&pair[0], &pair[1]) && !follows(&pair[1], &pair[0])),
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
