//! The possible meanings of a list's columns, and how each column was read.

use jiff::civil::Date;

use super::problem::Column;

/// The kind of value in a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Meaning {
    /// It isn't read.
    Unused,
    /// The whole name, or its first part. Several such columns are joined.
    Name,
    /// Follows the name, wherever the column is.
    LastName,
    /// Of several such columns, the first that a row fills counts.
    Email,
    /// Each of its values is asked about.
    Status,
    /// The first day of the membership.
    Joined,
    /// The last day of the membership.
    LeftOn,
    /// Titles such as `Secretary, board`.
    Office,
    /// The directors are ticked.
    Board,
    /// The last day in office.
    TermEnd,
    /// Share capital as money. Several such columns are added up.
    Share,
    /// Share capital as a number of shares.
    ShareCount,
    /// Arrears as money. Several such columns are added up.
    Owed,
    /// Arrears as a number of months or other periods.
    OwedCount,
    /// The dues that this person pays for each period.
    Dues,
    /// Exactly `core`, `contributor` or `observer`.
    Standing,
    /// A fixed number of votes.
    Weight,
    /// Anything that can hold a seat.
    Wallet,
}

impl Meaning {
    /// Every meaning, in the order in which a form offers them.
    pub const ALL: [Self; 18] = [
        Self::Unused,
        Self::Name,
        Self::LastName,
        Self::Email,
        Self::Status,
        Self::Joined,
        Self::LeftOn,
        Self::Office,
        Self::Board,
        Self::TermEnd,
        Self::Share,
        Self::ShareCount,
        Self::Owed,
        Self::OwedCount,
        Self::Dues,
        Self::Standing,
        Self::Weight,
        Self::Wallet,
    ];

    /// Returns the name in forms.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unused => "unused",
            Self::Name => "name",
            Self::LastName => "last-name",
            Self::Email => "email",
            Self::Status => "status",
            Self::Joined => "joined",
            Self::LeftOn => "left-on",
            Self::Office => "office",
            Self::Board => "board",
            Self::TermEnd => "term-end",
            Self::Share => "share",
            Self::ShareCount => "share-count",
            Self::Owed => "owed",
            Self::OwedCount => "owed-count",
            Self::Dues => "dues",
            Self::Standing => "standing",
            Self::Weight => "weight",
            Self::Wallet => "wallet",
        }
    }

    /// Whether reading the column needs a currency.
    pub const fn is_money(self) -> bool {
        matches!(
            self,
            Self::Share | Self::ShareCount | Self::Owed | Self::OwedCount | Self::Dues
        )
    }

    /// Whether only one column can have this meaning.
    pub const fn is_single(self) -> bool {
        matches!(
            self,
            Self::Joined | Self::LeftOn | Self::TermEnd | Self::Standing | Self::Weight
        )
    }
}

/// A column that has content.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListColumn {
    /// Counted from 0.
    pub index: usize,
    /// Its heading, or else its number.
    pub name: Column,
    /// The first few different cells.
    pub samples: Vec<String>,
    /// `None` if the column seems to matter, but a guess would be unsafe. It isn't read.
    pub meaning: Option<Meaning>,
}

/// Lets a person decide what each column means.
#[derive(Clone, Copy)]
pub struct Chooser<'a> {
    /// Earlier dates may have ended a membership.
    pub today: Date,
    /// The code of the group's currency. Empty if the group keeps no books.
    pub currency: &'a str,
    /// They are ignored unless the list has the matching [doubts](LayoutDoubts).
    pub answers: LayoutAnswers,
    /// Gets a column with its guessed meaning, and returns the meaning to use.
    pub choose: &'a dyn Fn(&ListColumn) -> Option<Meaning>,
}

/// The facts about a table's shape that its cells alone don't show.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LayoutDoubts {
    /// The line that may be a person or the headings, because it has no known heading.
    pub first_row: Option<usize>,
    /// The first of the columns that seem to hold a second person.
    pub second_people: Option<Column>,
}

/// The answers to [`LayoutDoubts`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LayoutAnswers {
    /// The table has no headings.
    pub starts_with_person: bool,
    /// A second person's line is then that of her row plus the number of lines in the text.
    pub takes_second_people: bool,
}

/// The position and the meaning of each column that is read. The parts of a name are in their order.
#[derive(Default)]
pub(super) struct Meanings(pub Vec<(usize, Meaning)>);

impl Meanings {
    pub fn all(&self, wanted: Meaning) -> impl Iterator<Item = usize> {
        let found = self.0.iter().filter(move |(_, meaning)| *meaning == wanted);
        found.map(|(column, _)| *column)
    }

    pub fn first(&self, wanted: Meaning) -> Option<usize> {
        self.all(wanted).next()
    }

    pub fn of(&self, wanted: usize) -> Meaning {
        let found = self.0.iter().find(|(column, _)| *column == wanted);
        found.map_or(Meaning::Unused, |(_, meaning)| *meaning)
    }

    /// Skips the columns that already have a meaning.
    pub fn add(&mut self, meaning: Meaning, columns: impl IntoIterator<Item = usize>) {
        for column in columns {
            if self.of(column) == Meaning::Unused {
                self.0.push((column, meaning));
            }
        }
    }

    pub fn replace(&mut self, column: usize, meaning: Meaning) {
        if self.of(column) != meaning {
            self.0.retain(|(other, _)| *other != column);
            self.0.push((column, meaning));
        }
    }
}
