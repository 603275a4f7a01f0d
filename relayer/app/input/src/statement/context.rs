//! What every step of reading is given, and how a step stops.

use jiff::civil::Date;

use super::outcome::{Doubt, ReadError};

/// A statement may run this far ahead of today, because banks date weekend payments on the next working day.
const MAX_DAYS_AHEAD: i32 = 7;
const FIRST_YEAR: i16 = 1990;

/// The books that a statement is read for.
#[derive(Debug, Clone, Copy)]
pub struct Books<'a> {
    pub currency: &'a str,
    pub decimals: usize,
    pub today: Date,
    /// Whether the layout was chosen for this very file, instead of being remembered from another.
    pub is_correction: bool,
    /// The most transactions that the caller accepts.
    pub max_rows: Option<usize>,
}

impl Books<'_> {
    pub fn is_plausible(self, date: Date) -> bool {
        date.year() >= FIRST_YEAR && (date - self.today).get_days() <= MAX_DAYS_AHEAD
    }
}

pub enum Stop {
    Ask(Doubt),
    Fail(ReadError),
}

impl From<Doubt> for Stop {
    fn from(doubt: Doubt) -> Self {
        Self::Ask(doubt)
    }
}

impl From<ReadError> for Stop {
    fn from(error: ReadError) -> Self {
        Self::Fail(error)
    }
}

/// Adds amounts. An absurd total saturates, and then fails the checks.
pub fn sum(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}

/// Returns a layout's id: the FNV-1a hash of what identifies the layout. Ids are stored, so this must not change.
pub(crate) fn layout_id(text: &str) -> String {
    let hash = text.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{hash:016x}")
}
