//! The cursor for pages of the ledger.

use std::fmt;
use std::str::FromStr;

use super::lines::{Line, Source};

/// Where a line is in the ledger. It stays the same as the ledger grows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LinePosition {
    /// The index in the group's movements.
    pub(crate) movement: usize,
    /// One entry can record several items of income.
    pub(crate) item: usize,
}

impl LinePosition {
    pub(crate) fn of(line: &Line<'_>) -> Self {
        Self {
            movement: line.position.index,
            item: match line.source {
                Source::Item { id: (_, place), .. } => place,
                Source::Payment(_) | Source::Other => 0,
            },
        }
    }
}

impl fmt::Display for LinePosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.movement, self.item)
    }
}

impl FromStr for LinePosition {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (movement, item) = text.split_once('-').unwrap_or((text, ""));
        Ok(Self {
            movement: movement.parse()?,
            item: item.parse()?,
        })
    }
}
