//! Finds the rows of a statement that the books' opening balance already includes.

use std::cmp::Ordering;
use std::collections::HashSet;

use super::expected::{Expectations, Expected};
use super::statement::Row;
use super::types::RowState;

pub(super) struct OpeningDay {
    /// The opening entry's index among the expected transactions.
    pub(super) entry: usize,
    pub(super) day: i32,
    /// The IDs of the day's own rows that came before the balance, if that is known.
    included: Option<HashSet<String>>,
}

impl OpeningDay {
    /// Returns `None` if the books have no opening entry, or began long before these rows.
    pub(super) fn find(expected: &Expectations, rows: &[&Row]) -> Option<Self> {
        if expected.earlier.is_some() {
            return None;
        }
        let all = expected.transactions.iter().enumerate();
        let (entry, opening) = all
            .filter(|(_, transaction)| transaction.is_opening)
            .min_by_key(|(_, opening)| opening.day)?;
        let date = opening.date.to_string();
        let own: Vec<&Row> = rows
            .iter()
            .copied()
            .filter(|row| !row.is_earlier && row.date == date)
            .collect();
        let included = count_included(opening, &own)
            .map(|count| own[..count].iter().map(|row| row.id.clone()).collect());
        Some(Self {
            entry,
            day: opening.day,
            included,
        })
    }

    /// Returns `None` for a row that came after the opening balance.
    pub(super) fn state_of(&self, row: &Row) -> Option<RowState> {
        match (row.day().cmp(&self.day), &self.included) {
            (Ordering::Less, _) => Some(RowState::Matched),
            (Ordering::Equal, Some(included)) => {
                included.contains(&row.id).then_some(RowState::Matched)
            }
            (Ordering::Equal, None) => Some(RowState::Question),
            (Ordering::Greater, _) => None,
        }
    }
}

/// Finds the point of the opening day at which the bank had the opening balance.
fn count_included(opening: &Expected, rows: &[&Row]) -> Option<usize> {
    let balance = Some(opening.amount);
    if rows.first()?.balance_before() == balance {
        return Some(0);
    }
    let last = rows.iter().position(|row| row.balance == balance);
    // A balance that was taken from a statement precedes that statement's first row.
    last.map(|place| place + 1)
        .or(opening.is_imported().then_some(0))
}
