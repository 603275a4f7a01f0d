//! Why the reader doesn't take a row as a person.

/// Why a row isn't read as a person.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SkipReason {
    /// It is above the headings.
    Title,
    /// It starts with `#`.
    Comment,
    /// It repeats the headings.
    Headings,
    /// It seems to add up the other rows.
    Total,
    /// It has neither a name nor an address.
    NoName,
    /// It has no address, in a list without headings.
    NoAddress,
}

impl SkipReason {
    /// Returns the name in catalogs.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Comment => "comment",
            Self::Headings => "headings",
            Self::Total => "total",
            Self::NoName => "no-name",
            Self::NoAddress => "no-address",
        }
    }
}
