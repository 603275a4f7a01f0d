//! How one bank's files are read. The treasurer's corrections are stored in this form.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// How to read the files that have the same headings.
///
/// The reader works out every setting that is `None`, and asks if it can't. It still checks a file against the running
/// balance, the currency and the order of dates when it is given a layout.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Layout {
    /// Identifies the headings in 16 hexadecimal digits. Store one layout for each id.
    pub id: String,
    /// The role of each column, from the left. OFX, CAMT.053 and MT940 have none.
    pub roles: Vec<Role>,
    /// How `03/04/2027` is read.
    pub date_order: Option<DateOrder>,
    /// What the sign of an amount means.
    pub signs: Option<Signs>,
    /// Whether an earlier file has shown that the bank writes payments with a minus sign. Unlike
    /// `signs`, it doesn't cover a file that looks like a list of purchases.
    pub has_minus_signs: bool,
    /// Whether the money on each line came in or went out, in a file without signs. It applies while `signs` is `None`.
    pub directions: BTreeMap<usize, Meaning>,
    /// Identifies the file without signs that `signs` and `directions` are about. They prove nothing about another file.
    pub unsigned_file: Option<String>,
    /// `.` or `,`. It decides whether `1,500` is 1500 or 1.5.
    pub decimal_mark: Option<char>,
    /// The meaning of directions, statuses and doubtful descriptions, by [`Doubt::Word`](super::Doubt::Word)'s `word`.
    pub words: BTreeMap<String, Meaning>,
    /// The account to read from a file that has several.
    pub account: Option<String>,
    /// Whether every row of a table is the group's, although the rows name several accounts.
    pub reads_all_accounts: bool,
    /// The sheet to read from a workbook that has several. The other settings are about that sheet.
    pub sheet: Option<String>,
    /// Applies where the balance doesn't show it.
    pub fees: Option<Fees>,
    /// Whether a row counts if it lacks the second date that other rows have.
    pub undated: Option<Meaning>,
}

impl Layout {
    /// Returns the layout for the same files without any answers.
    #[must_use]
    pub fn forgotten(&self) -> Self {
        Self {
            id: self.id.clone(),
            ..Self::default()
        }
    }

    /// Stops checking this file against its balances. The bank's next file is checked again.
    pub fn ignore_balance(&mut self) {
        for role in self.roles.iter_mut().filter(|role| **role == Role::Balance) {
            *role = Role::Ignored;
        }
    }

    pub(super) fn column(&self, role: Role) -> Option<usize> {
        self.roles.iter().position(|other| *other == role)
    }
}

/// How the fee column relates to the amounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fees {
    /// Each fee is part of its row's amount, or has a row of its own.
    Included,
    /// The bank took each fee as well, so it becomes a transaction of its own.
    Additional,
}

/// The kind of value in a column. Only `Description` and `Party` can be given to several columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// The column isn't used.
    Ignored,
    /// The day on which the bank booked the row.
    Date,
    /// Money in and out, told apart by a sign or by the direction column.
    Amount,
    /// Used with `MoneyOut`, in place of `Amount`.
    MoneyIn,
    /// A negative amount here is a refund, unless the bank writes every payment with a minus sign.
    MoneyOut,
    /// Words such as `Debit` and `Credit`.
    Direction,
    /// A charge, which the amounts may or may not include.
    Fee,
    /// The balance after the row.
    Balance,
    /// The currency of the amount.
    Currency,
    /// Words such as `Completed` and `Pending`.
    Status,
    /// The name of the payer or payee. It starts the description.
    Party,
    /// A reference or other text.
    Description,
    /// The account that the row belongs to, in a file with several.
    Account,
}

impl Role {
    /// Every role, in the order in which a form offers them.
    pub const ALL: [Self; 13] = [
        Self::Ignored,
        Self::Date,
        Self::Amount,
        Self::MoneyIn,
        Self::MoneyOut,
        Self::Direction,
        Self::Fee,
        Self::Balance,
        Self::Currency,
        Self::Status,
        Self::Party,
        Self::Description,
        Self::Account,
    ];

    pub(super) const MONEY: [Self; 5] = [
        Self::Amount,
        Self::MoneyIn,
        Self::MoneyOut,
        Self::Fee,
        Self::Balance,
    ];

    /// Returns the name in JSON, such as `money-in`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ignored => "ignored",
            Self::Date => "date",
            Self::Amount => "amount",
            Self::MoneyIn => "money-in",
            Self::MoneyOut => "money-out",
            Self::Direction => "direction",
            Self::Fee => "fee",
            Self::Balance => "balance",
            Self::Currency => "currency",
            Self::Status => "status",
            Self::Party => "party",
            Self::Description => "description",
            Self::Account => "account",
        }
    }
}

/// The order of the numbers in a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DateOrder {
    /// `31/01/27`
    DayFirst,
    /// `01/31/27`
    MonthFirst,
    /// `27/01/31`
    YearFirst,
}

/// The direction of a positive number in the amount column.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Signs {
    /// Money came in, as on most bank statements.
    PositiveIsIn,
    /// Money went out, as on many card statements.
    PositiveIsOut,
    /// It differs from row to row, so the reader asks for [`Layout::directions`]. Only for a file without signs.
    Mixed,
}

/// The meaning of a word in the direction or status column.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Meaning {
    /// A direction: money came in.
    In,
    /// A direction: money went out.
    Out,
    /// A status: the bank has booked the row.
    Booked,
    /// The row moved no money, and is left out.
    NotBooked,
}
