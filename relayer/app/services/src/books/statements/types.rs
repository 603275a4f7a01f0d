//! The inputs and results of the operations on a bank statement.
//!
//! Amounts are in the currency's smallest unit, and negative for money that left the account. Days are written `2027-01-04`.

use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::common::types::{NamedGroup, Reconciliation};

/// The last statement, as it was understood and compared with the books.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct StatementView {
    pub currency: String,
    /// Set while the file can't be read without an answer. Any rows are provisional, and can't be recorded until then.
    pub question: Option<ReaderQuestion>,
    /// The answers with which the file was read. Each can be changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<ReaderAnswer>,
    /// Empty for OFX, CAMT.053 and MT940, which say what each value is.
    pub columns: Vec<StatementColumn>,
    /// `day-first`, `month-first` or `year-first`.
    pub date_order: Option<String>,
    /// `positive-is-in`, `positive-is-out` or `mixed`.
    pub signs: Option<String>,
    /// A sentence for each line of the file that isn't a transaction.
    pub left_out: Vec<String>,
    /// A sentence for each place where the file leaves out transactions, and for entries that may count twice.
    #[serde(default)]
    pub warnings: Vec<String>,
    pub totals: Option<StatementTotals>,
    pub rows: Vec<StatementRow>,
    /// The entries and payments in the books that no row accounts for.
    pub open_entries: Vec<OpenEntry>,
    pub comparison: Option<Reconciliation>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct ReaderQuestion {
    pub text: String,
    /// Empty if the answer is to correct the columns, or to choose among `rows`.
    pub options: Vec<AnswerOption>,
    /// The rows of a file without signs. Answer with the IDs of those whose money went out, as `money_out`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rows: Vec<QuestionRow>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct ReaderAnswer {
    /// Send this as `question`, together with another `answer`.
    pub id: String,
    /// The question.
    pub text: String,
    pub options: Vec<AnswerOption>,
    /// The ID of the option that applies.
    pub chosen: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct QuestionRow {
    pub id: String,
    pub date: String,
    pub description: String,
    /// Never negative.
    pub amount: i64,
    /// Whether an earlier answer said that the money went out.
    pub is_money_out: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct AnswerOption {
    pub id: String,
    pub label: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct StatementColumn {
    /// The heading, or else the column's position.
    pub name: String,
    pub examples: Vec<String>,
    /// One of `ignored`, `date`, `amount`, `money-in`, `money-out`, `direction`, `fee`, `balance`, `currency`, `status`,
    /// `party`, `description` and `account`.
    pub role: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct StatementTotals {
    pub first_day: String,
    pub last_day: String,
    pub opening_balance: Option<i64>,
    pub money_in: i64,
    /// Positive.
    pub money_out: i64,
    pub closing_balance: Option<i64>,
    /// Whether the file's own balances confirm the amounts.
    pub is_balance_checked: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct StatementRow {
    pub id: String,
    /// The amount, the payer, the description and the day.
    pub heading: String,
    pub date: String,
    pub amount: i64,
    pub description: String,
    /// The member who seems to have paid it, or whose payment it returns.
    pub payer: Option<SeatId>,
    /// Whether a reference or the treasurer has assigned it to the payer's account. A name alone doesn't.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_credited: bool,
    /// The member or invited person whom a new row names. It is credited only once they are chosen as its payer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggested_payer: Option<SeatId>,
    pub state: RowState,
    /// Set if a new row names a joint group whose money is in this account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venture: Option<NamedGroup>,
    /// Whether the books' opening balance includes it. In a question, that is what is asked.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_opening: bool,
    /// The ID of the obligation whose reference a new row quotes, or whose unrecorded transfer a row matches. Record it as
    /// a transfer for that, and not as income.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obligation: Option<String>,
    /// The one of the statement's `warnings` that is about this row.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
    /// What it is in the books, or may be.
    pub entries: Vec<OpenEntry>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RowState {
    /// The books have it, or expect it for the row's `obligation`.
    Matched,
    /// It may be the row's `entries`. It can't be recorded until the treasurer has answered.
    Question,
    /// The books lack it.
    New,
    /// The books lack it, and the treasurer has chosen not to record it.
    LeftOut,
    /// The balance before the first row, with which empty books can begin.
    OpeningBalance,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct OpenEntry {
    pub id: String,
    pub heading: String,
    pub amount: i64,
}

/// Changes how the last file is read. The site remembers the result for files with the same headings.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The ID of one of the question's options.
    pub answer: Option<String>,
    /// The ID of the earlier answer to change. By default, `answer` is for the open question, or else for the only
    /// earlier one that has such an option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<String>,
    /// Forgets every answer about such files, and reads the file as if for the first time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forget: bool,
    /// The role of every column, from the left.
    pub roles: Option<Vec<String>>,
    pub date_order: Option<String>,
    /// For a file without signs, this applies to that file only.
    pub signs: Option<String>,
    /// The IDs of the question's rows whose money went out. The other rows are income.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub money_out: Option<Vec<String>>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RowUpdate {
    pub id: String,
    pub change: RowChange,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum RowChange {
    /// Credits the row to a member's dues, or to nobody's.
    Payer(Option<SeatId>),
    /// Answers the row's question with yes.
    Same,
    /// Matches the row with the entries that have these IDs. They must add up to its amount.
    Matches(Vec<String>),
    /// Says that the books lack it.
    New,
    LeaveOut,
    /// Takes back an earlier answer.
    Reset,
}

/// The rows to record in one entry.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RowSelection {
    /// The rows' IDs. By default, all new income that names the joint group in `books`, or names none.
    pub rows: Option<Vec<String>>,
    /// The IDs of rows to leave for later.
    #[serde(default)]
    pub except: Vec<String>,
    /// Record money that left the account, as bank charges or direct debits. This needs `rows`.
    #[serde(default)]
    pub charges: bool,
    /// The address of a joint group whose money is in this account, to record the rows in its books.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub books: Option<String>,
}
