//! Pairs the rows of a bank statement with the transactions that the books expect.

use std::ops::RangeInclusive;

use jiff::civil::Date;

use super::records::IncomeItem;
use super::statement::Row;

/// How many days the bank's date may differ from the recorded one.
pub(super) const TOLERANCE: i32 = 5;
/// How many days after a transfer a treasurer may still mark it as made.
pub(super) const MAX_DELAY: i32 = 60;
/// How many days usually pass at most between a stake's arrival and the end of its notice or vote.
const STAKE_DELAY: i32 = 30;

/// Something in the books that the bank should show.
pub(super) struct Expected {
    pub(super) date: Date,
    /// The days on which the bank may show it, counted from `date`.
    pub(super) window: RangeInclusive<i32>,
    /// Negative for money that leaves the account.
    pub(super) amount: i64,
    pub(super) item: Option<IncomeItem>,
    /// Until then it explains a row, but isn't part of the balance.
    pub(super) is_confirmed: bool,
    /// Within this many days of a statement's start, it may be on the previous statement.
    pub(super) usual_delay: i32,
}

impl Expected {
    pub(super) const fn new(date: Date, amount: i64) -> Self {
        let before = if amount < 0 { MAX_DELAY } else { TOLERANCE };
        Self {
            date,
            window: -before..=TOLERANCE,
            amount,
            item: None,
            is_confirmed: true,
            usual_delay: TOLERANCE,
        }
    }

    pub(super) fn of_item(item: IncomeItem, is_confirmed: bool) -> Self {
        let date = item.date.parse().unwrap_or_default();
        let amount = item.amount.try_into().unwrap_or(i64::MAX);
        Self {
            item: Some(item),
            is_confirmed,
            ..Self::new(date, amount)
        }
    }

    /// A stake counts long after it has arrived, and its owner may record it before the transfer.
    pub(super) fn of_stake(item: IncomeItem, is_confirmed: bool) -> Self {
        let after = if is_confirmed { TOLERANCE } else { MAX_DELAY };
        Self {
            window: -(MAX_DELAY + STAKE_DELAY)..=after,
            usual_delay: STAKE_DELAY,
            ..Self::of_item(item, is_confirmed)
        }
    }

    fn is_copy_of(&self, row: &Row) -> bool {
        let item = self.item.as_ref();
        item.is_some_and(|item| item.date == row.date && item.description == row.description)
    }

    fn is_near(&self, row: &Row) -> bool {
        let days = row
            .date
            .parse()
            .map(|date: Date| (date - self.date).get_days());
        // An imported item has the bank's own date and words, so a row that is merely close is another transaction.
        !self.item.as_ref().is_some_and(|item| item.is_imported)
            && days.is_ok_and(|days| self.window.contains(&days))
    }

    fn has_same_payer(&self, row: &Row) -> bool {
        let payer = self.item.as_ref().and_then(|item| item.payer);
        payer.is_some() && payer == row.payer && self.is_near(row)
    }

    fn has_no_other_payer(&self, row: &Row) -> bool {
        let payer = self.item.as_ref().and_then(|item| item.payer);
        payer.and(row.payer).is_none() && self.is_near(row)
    }
}

/// Pairs equal amounts, the surest matches first. Returns the rows that are left, and which expectations were met.
pub(super) fn pair<'r>(rows: &'r [Row], expected: &[Expected]) -> (Vec<&'r Row>, Vec<bool>) {
    let mut left = Vec::from_iter(rows.iter().filter(|row| row.amount != 0));
    let mut is_matched = vec![false; expected.len()];
    for fits in [
        Expected::is_copy_of,
        Expected::has_same_payer,
        Expected::has_no_other_payer,
    ] {
        left.retain(|row| {
            let mut candidates = expected.iter().zip(&mut is_matched);
            let found = candidates.find(|(candidate, is_matched)| {
                !**is_matched && candidate.amount == row.amount && fits(candidate, row)
            });
            found.map(|(_, is_matched)| *is_matched = true).is_none()
        });
    }
    (left, is_matched)
}
