//! What the reader returns: a reading, a question or an error. Lines are counted from 1, and columns from 0.
//!
//! Amounts are in the currency's smallest unit.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::layout::{DateOrder, Layout, Meaning};
use crate::file::DecodeError;
use crate::fold::{is_listed, key};
use crate::workbook::WorkbookError;

/// Introduces a reference that the file has apart from the description.
pub const REFERENCE_LABEL: &str = "Ref.";

/// One row of a statement. Amounts are in the currency's smallest unit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transaction {
    /// The day on which the bank booked it.
    pub date: Date,
    /// Negative for money that left the account.
    pub amount: i64,
    /// The cells that describe it, on one line.
    pub description: String,
    /// The account's balance afterwards, if the statement gives it.
    pub balance: Option<i64>,
    /// The payer or payee, if the file names them apart. The description starts with it.
    pub party: String,
    /// Whether it is the charge in the fee column of the previous transaction's row.
    pub is_fee: bool,
    /// The bank's unique ID for it. Empty if the file has none.
    pub bank_id: String,
    /// Its line in the file, if the balance shows that transactions are missing before it.
    pub gap_line: Option<usize>,
}

/// The result of reading a file that has no error.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The file passed every check. See [`Reading::to_confirm`] before recording it.
    Read(Reading),
    /// The file can be read in more than one way, or failed a check that other columns may pass.
    Ask(Question),
}

/// The kind of file.
#[expect(missing_docs, reason = "each variant is the name of a file format")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    Csv,
    Workbook,
    Ofx,
    Camt,
    Mt940,
}

/// The result of reading a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reading {
    /// The kind of file, which is recognised by its content.
    pub format: Format,
    /// Oldest first. There is at least one. If the file has any balance, every transaction has one.
    pub transactions: Vec<Transaction>,
    /// The columns of a CSV file or workbook. `layout.roles` has a role for each.
    pub columns: Vec<Column>,
    /// The settings that were used. Store them, so that they settle the doubts of the bank's next file.
    pub layout: Layout,
    /// Whether one of the caller's layouts was used.
    pub is_remembered: bool,
    /// The rows under the headings that aren't transactions.
    pub left_out: Vec<LeftOut>,
    /// The first day that the statement covers. Most CSV files only show it by their first transaction.
    pub first_day: Date,
    /// The last day that the statement covers.
    pub last_day: Date,
    /// The sum of the positive amounts.
    pub money_in: i64,
    /// The sum of the negative amounts, as a positive number.
    pub money_out: i64,
    /// The balance before the first transaction.
    pub opening_balance: Option<i64>,
    /// The balance after the last transaction.
    pub closing_balance: Option<i64>,
    /// Whether the file's own balances confirm the amounts. That takes at least two balances.
    pub is_balance_checked: bool,
    /// Set if nothing in the file shows that the amounts are income. Record none of them until this is answered.
    pub to_confirm: Option<Doubt>,
    /// The lines before which the balance shows that transactions are missing. The balances are then dropped.
    pub gaps: Vec<usize>,
    /// The answers that were used, and that can be changed.
    pub settled: Vec<Settled>,
}

impl Reading {
    /// Sorts the transactions by date, and counts their balances from `opening`.
    pub(super) fn new(
        format: Format,
        mut transactions: Vec<Transaction>,
        opening: Option<i64>,
    ) -> Result<Self, ReadError> {
        transactions.sort_by_key(|transaction| transaction.date);
        let (Some(first), Some(last)) = (transactions.first(), transactions.last()) else {
            return Err(ReadError::Empty);
        };
        let mut reading = Self {
            format,
            transactions: Vec::new(),
            columns: Vec::new(),
            layout: Layout::default(),
            is_remembered: false,
            left_out: Vec::new(),
            first_day: first.date,
            last_day: last.date,
            money_in: 0,
            money_out: 0,
            opening_balance: opening,
            closing_balance: opening,
            is_balance_checked: false,
            to_confirm: None,
            gaps: Vec::new(),
            settled: Vec::new(),
        };
        for transaction in &mut transactions {
            let amount = transaction.amount;
            reading.money_in = reading.money_in.saturating_add(amount.max(0));
            reading.money_out = reading.money_out.saturating_sub(amount.min(0));
            transaction.balance = (reading.closing_balance).map(|sum| sum.saturating_add(amount));
            reading.closing_balance = transaction.balance;
        }
        reading.transactions = transactions;
        Ok(reading)
    }
}

impl Transaction {
    /// Joins the party and the texts into the description, without repeating any.
    pub(super) fn new(date: Date, amount: i64, party: &str, texts: &[&str]) -> Self {
        let on_one_line = |text: &str| {
            let words = text.split(|one: char| one.is_whitespace() || one.is_control());
            words
                .filter(|word| !word.is_empty())
                .collect::<Vec<_>>()
                .join(" ")
        };
        let party = on_one_line(party);
        let mut parts = vec![party.clone()];
        for text in texts.iter().map(|text| on_one_line(text)) {
            if !parts.contains(&text) {
                parts.pop_if(|last| text.starts_with(&format!("{last} ")));
                parts.push(text);
            }
        }
        parts.retain(|part| !part.is_empty());
        Self {
            date,
            amount,
            description: parts.join(" "),
            balance: None,
            party,
            is_fee: false,
            bank_id: String::new(),
            gap_line: None,
        }
    }

    /// Adds a reference to the description, unless it is there already or only says that there is none.
    pub(super) fn with_reference(mut self, reference: &str) -> Self {
        let reference = reference.split_whitespace().collect::<Vec<_>>().join(" ");
        let letters = key(&reference);
        if !is_listed("notprovided nonref eref kref marf pref", &letters)
            && !key(&self.description).contains(&letters)
        {
            let joined = format!("{} {REFERENCE_LABEL} {reference}", self.description);
            joined.trim_start().clone_into(&mut self.description);
        }
        self
    }
}

/// A column as the treasurer sees it in the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    /// Empty if the file has no headings.
    pub heading: String,
    /// Up to three different cells, each cut to 40 characters.
    pub examples: Vec<String>,
}

/// A row that isn't a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeftOut {
    /// The line of a text file, or the row of a workbook.
    pub line: usize,
    /// Why the row was left out.
    pub reason: Reason,
    /// The row's cells, cut to 120 characters.
    pub text: String,
}

impl LeftOut {
    pub(super) fn new(line: usize, reason: Reason, text: &str) -> Self {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        Self {
            line,
            reason,
            text: text.chars().take(120).collect(),
        }
    }
}

/// Why a row isn't a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reason {
    /// It is pending, or it failed or was cancelled.
    NotBooked,
    /// It states a balance.
    Balance,
    /// It states a total.
    Total,
    /// It has no amount, or an amount of zero.
    NoAmount,
    /// The bank has replaced or deleted it.
    Corrected,
    /// It replaces or deletes a transaction that the file lacks.
    CorrectsEarlier,
}

/// A question for the treasurer. Change `layout` to answer it, and read the file again with that layout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// A question that the reader can't settle.
    pub doubt: Doubt,
    /// The columns of a CSV file or workbook. `layout.roles` has a role for each.
    pub columns: Vec<Column>,
    /// What the reader has understood so far, including earlier answers.
    pub layout: Layout,
    /// The earlier answers, of which a wrong one may have led to this question.
    pub settled: Vec<Settled>,
}

/// A question that has an answer. It can be answered again like an open one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settled {
    /// The layout has the answer, unless `assumed` does.
    pub doubt: Doubt,
    /// The usual meaning of a word that the treasurer hasn't explained.
    pub assumed: Option<Meaning>,
}

impl From<Doubt> for Settled {
    fn from(doubt: Doubt) -> Self {
        Self {
            doubt,
            assumed: None,
        }
    }
}

/// A row whose direction only the treasurer knows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnsignedRow {
    /// The line of a text file, or the row of a workbook.
    pub line: usize,
    /// Written as `2027-01-31`.
    pub date: String,
    /// Cut to 120 characters.
    pub description: String,
    /// Never negative.
    pub amount: i64,
}

/// What the reader can't settle. Each variant names the field of [`Layout`] that answers it.
#[expect(missing_docs, reason = "each variant explains its fields")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Doubt {
    /// Which columns hold the date and the amounts? Set `roles`.
    Columns,
    /// Which day is `cell`? Set `date_order` to one of the choices, which come with the day as `2027-01-31`.
    DateOrder {
        cell: String,
        choices: Vec<(DateOrder, String)>,
    },
    /// Did the positive `amount` of this row come in or go out? Set `signs`.
    Signs {
        line: usize,
        description: String,
        amount: i64,
    },
    /// No amount has a sign. Are all `count` rows income, of which this is the first? Set `signs`.
    Income {
        line: usize,
        description: String,
        amount: i64,
        #[serde(default)]
        count: usize,
        #[serde(default)]
        total: i64,
    },
    /// Which way did the money of each row go? Add every row's line to `directions`, and clear `signs`.
    Directions { rows: Vec<UnsignedRow> },
    /// Does the mark in `cell` separate decimals or thousands? Set `decimal_mark`.
    DecimalMark { cell: String },
    /// What does `word` in this column mean? Add it to `words` with one of the choices.
    Word {
        column: usize,
        word: String,
        choices: Vec<Meaning>,
    },
    /// The amounts lead to the balance `expected`, but this line has `found`. Correct `roles`. If the file leaves out
    /// transactions, call [`Layout::ignore_balance`].
    Balance {
        line: usize,
        expected: i64,
        found: i64,
    },
    /// Which of these accounts is the group's? Set `account`, or `reads_all_accounts` for a table.
    Account { choices: Vec<String> },
    /// Which of these sheets is the statement? Set `sheet` in [`Layout::forgotten`].
    Sheet { choices: Vec<String> },
    /// Do the amounts include the fees in this column? Set `fees`.
    Fees { column: usize },
    /// Are the rows without a date in this column booked? Set `undated`.
    Undated { column: usize },
}

/// Why a statement can't be read, whatever the treasurer answers.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ReadError {
    #[error(transparent)]
    Decode(#[from] DecodeError),
    #[error(transparent)]
    Workbook(#[from] WorkbookError),
    #[error("{name:?} isn't a CAMT file of the same kind as the archive's other files")]
    MixedArchive { name: String },
    #[error("in {name:?}: {error}")]
    InArchive { name: String, error: Box<Self> },
    #[error("no row has a date and an amount")]
    NotAStatement,
    #[error("it has at least {count} rows, and a statement can have {limit}")]
    TooManyRows { count: usize, limit: usize },
    #[error("it has no transactions")]
    Empty,
    #[error("it has amounts in {found}, but the books are in another currency")]
    Currency { found: String },
    #[error("line {line} has a broken quotation, or more cells than there are headings")]
    Cells { line: usize },
    #[error("line {line}: {cell:?} isn't a date")]
    Date { line: usize, cell: String },
    #[error("line {line}: {cell:?} is in the future, or before 1990")]
    DateRange { line: usize, cell: String },
    #[error("line {line}: {cell:?} isn't an amount in this currency")]
    Amount { line: usize, cell: String },
    /// An OFX, CAMT.053 or MT940 file is cut short or breaks its format's rules.
    #[error("it is incomplete or damaged at line {line}")]
    Damaged { line: usize },
    /// The file's own balances or totals show that transactions are missing.
    #[error("the transactions add up to {expected}, but line {line} states {found}")]
    Unbalanced {
        line: usize,
        expected: i64,
        found: i64,
    },
}
