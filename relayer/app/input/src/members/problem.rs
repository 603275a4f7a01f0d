//! The problems and notices that reading a list can produce.

/// A row that must be corrected before the list can be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// Counted from 1.
    pub line: usize,
    /// What is wrong with the row.
    pub fault: Fault,
}

/// What can be wrong with a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// A quoted cell never ends, or swallows later rows.
    OpenQuote,
    /// A vCard's name isn't valid in the character set that the card declares.
    Encoding,
    /// The row starts with `#`, so it could be a member or a comment.
    Commented,
    /// The row has a wallet but comes before the headings.
    AboveHeadings,
    /// Without headings, it isn't clear which cells are the name.
    NeedsHeadings,
    /// The row has more cells than headings, and its name may have been cut short.
    ExtraCells,
    /// The name is missing.
    Name,
    /// The name is missing, and the row has an email address that may have been meant as the name.
    EmailWithoutName,
    /// This name is too long.
    LongName(String),
    /// The name has a control character, a direction override or another invisible character.
    HiddenInName,
    /// The name is this error value of a spreadsheet, such as `#REF!`.
    ErrorAsName(String),
    /// The name, which will be public, contains an email address.
    EmailInName,
    /// The row has no wallet.
    NoWallet,
    /// The caller refused the wallet, for this reason.
    Wallet(String),
    /// An earlier row has the same wallet.
    Duplicate {
        /// The earlier row's line.
        first: usize,
    },
    /// This cell isn't a standing.
    Standing(String),
    /// This cell isn't a weight.
    Weight(String),
    /// The headings start a second table beside the first.
    SecondTable {
        /// The second table's name column, counted from 1.
        name: usize,
        /// The second table's column of wallets or email addresses, counted from 1.
        wallet: usize,
    },
    /// A column without a heading says that this member doesn't vote.
    StandingWithoutHeading {
        /// Counted from 1.
        column: usize,
        /// The cell as written.
        value: String,
    },
    /// Neither the headings nor the cells show which column holds the names. It is reported once.
    UnknownColumns,
}

/// How a message refers to a column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Column {
    /// The heading as written.
    Heading(String),
    /// The position of a column without a heading, counted from 1.
    Number(usize),
}

/// Something that the reader left out or assumed. Show every notice to the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Notice {
    /// These lines were skipped as titles, comments or repeated headings.
    SkippedLines(Vec<usize>),
    /// These lines have a wallet, but were skipped because they start with `#`.
    SkippedWallets(Vec<usize>),
    /// These columns weren't read.
    IgnoredColumns(Vec<Column>),
    /// Every member votes, although an ignored column names a contributor or an observer.
    IgnoredStanding {
        /// The first line with such a cell.
        line: usize,
        /// The column's heading.
        column: String,
        /// The cell as written.
        value: String,
    },
    /// The column with this heading was read as the standing.
    ReadAsStanding(String),
    /// The column with this heading was read as the fixed weight.
    ReadAsWeight(String),
    /// On these lines, several cells were joined into the name.
    JoinedNames(Vec<usize>),
    /// Each of these lines has the same name as another, so one person may get two seats. Equal names are adjacent.
    RepeatedNames(Vec<usize>),
    /// The list has email addresses, which seats don't use.
    UnusedEmails,
    /// These columns were read as the name because of what they hold.
    ReadAsName(Vec<Column>),
    /// These lines say that the person has left, lapsed or died.
    Lapsed(Vec<usize>),
    /// Each of these lines has the same email address as another.
    SharedAddresses(Vec<usize>),
    /// Each of these lines has several email addresses in one cell, and only the first is used.
    SeveralAddresses(Vec<usize>),
}
