//! Finds the entries that an unmatched row may be. Only the treasurer can tell, so she is asked before it counts as new.

use std::cell::OnceCell;
use std::collections::{BTreeSet, HashSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::expected::{Expected, TOLERANCE};
use super::matching::{Pairing, has_other_payer};
use super::statement::{Choice, Row};
use crate::books::common::payer::Payers;

/// How many days cash may wait before somebody takes it to the bank.
const BANKING_DELAY: i32 = 14;
/// Of this many nearest entries, every combination is tried.
const MAX_COMBINED: usize = 10;

pub(crate) struct Suggester<'a> {
    pub(crate) bank: &'a Group,
    /// Rarely needed, and its cost grows with the group.
    pub(crate) payers: OnceCell<Payers<'a>>,
    pub(crate) rows: &'a [&'a Row],
    pub(crate) expected: &'a [Expected],
    pub(crate) pairing: &'a Pairing,
    /// The first day for which statements are known.
    pub(crate) covered_from: i32,
    /// Whether the balances rule out that a row of the previous statement appears again.
    pub(crate) continues_previous: bool,
    /// Earlier rows are part of the opening balance.
    pub(super) opening_day: Option<i32>,
}

impl Suggester<'_> {
    /// Returns the indices of the transactions to ask about, for each row. Only the rows of a batch share one.
    pub(crate) fn all(&self) -> Vec<Vec<usize>> {
        let mut open: Vec<_> = (0..self.expected.len())
            .filter(|index| self.is_open(*index))
            .collect();
        // If an entry's exact copy is another transfer, then the entry is no other row either.
        for row in self
            .rows
            .iter()
            .filter(|row| !row.is_earlier && row.choice == Some(Choice::New))
        {
            open.retain(|index| !self.is_copy(row, *index));
        }
        let is_unanswered = |place: &usize| {
            let row = self.rows[*place];
            !row.is_earlier
                && row.choice.is_none()
                && self.pairing.of_row[*place].is_empty()
                && Some(row.day()) >= self.opening_day
        };
        let mut waiting: Vec<_> = (0..self.rows.len()).filter(is_unanswered).collect();
        let mut all = vec![Vec::new(); self.rows.len()];
        let days: BTreeSet<i32> = waiting
            .iter()
            .map(|place| self.rows[*place].day())
            .collect();
        open.retain(|index| {
            let day = self.expected[*index].day;
            days.range(day - TOLERANCE..=day + BANKING_DELAY)
                .next()
                .is_some()
        });
        // An entry is suggested for its exact copy first. The copy would otherwise count as new.
        waiting.retain(|place| {
            let copied = open
                .iter()
                .position(|index| self.is_copy(self.rows[*place], *index));
            all[*place].extend(copied.map(|position| open.remove(position)));
            copied.is_none()
        });
        let named = vec![OnceCell::new(); self.expected.len()];
        for &place in &waiting {
            all[place] = self.for_row(self.rows[place], &open, &named);
            let taken: HashSet<&usize> = all[place].iter().collect();
            open.retain(|index| !taken.contains(index));
        }
        for index in open {
            waiting.retain(|place| all[*place].is_empty());
            for place in self.details_of(index, &waiting) {
                all[place] = vec![index];
            }
        }
        all
    }

    /// Finds the rows that itemise a batch which was imported as one sum.
    fn details_of(&self, index: usize, waiting: &[usize]) -> Vec<usize> {
        let batch = &self.expected[index];
        if !batch.is_imported()
            || batch.payer().is_some()
            || self.pairing.of_expected[index].is_some()
        {
            return Vec::new();
        }
        let date = batch.date.to_string();
        let is_part = |place: &usize| {
            let row = self.rows[*place];
            row.amount.unsigned_abs() < batch.amount.unsigned_abs()
                && row.amount.signum() == batch.amount.signum()
                && row.date == date
        };
        let parts: Vec<usize> = waiting.iter().copied().filter(is_part).collect();
        let amount_of = |place: usize| self.rows[place].amount;
        run_of(&parts, batch.amount, amount_of).unwrap_or_default()
    }

    fn is_copy(&self, row: &Row, index: usize) -> bool {
        let transaction = &self.expected[index];
        transaction.amount == row.amount
            && !transaction.is_anonymous
            && transaction.description == row.description
            && transaction.day == row.day()
    }

    /// The bank may have given a row of the previous statement another date, which puts it on this one.
    fn is_open(&self, index: usize) -> bool {
        let transaction = &self.expected[index];
        let is_free = self.pairing.of_expected[index]
            .is_none_or(|row| self.rows[row].is_earlier && !self.continues_previous);
        is_free && transaction.day >= self.covered_from - TOLERANCE && !transaction.is_opening
    }

    /// `named` caches the member whom each transaction's wording names.
    fn for_row(&self, row: &Row, open: &[usize], named: &[OnceCell<Option<SeatId>>]) -> Vec<usize> {
        let day = row.day();
        let is_unmatched = |index: usize| self.pairing.of_expected[index].is_none();
        let could_be = |index: &usize| {
            let transaction = &self.expected[*index];
            let may_wait = is_unmatched(*index) && !transaction.is_imported();
            let latest = if may_wait { BANKING_DELAY } else { TOLERANCE };
            let in_wording = || {
                *named[*index].get_or_init(|| {
                    let payers = self.payers.get_or_init(|| Payers::new(self.bank));
                    payers.find(&transaction.description)
                })
            };
            // The treasurer may have given an imported row another payer than its wording names, or none.
            let has_same_wording = || transaction.is_imported() && in_wording() == row.payer;
            let names_another = || {
                transaction.is_imported()
                    && transaction.payer().is_none()
                    && row.payer.is_some()
                    && !row.is_payer_chosen
                    && in_wording().is_some()
                    && !has_same_wording()
            };
            transaction.amount.signum() == row.amount.signum()
                && (-TOLERANCE..=latest).contains(&(day - transaction.day))
                && (!has_other_payer(row, transaction)
                    || is_unmatched(*index) && has_same_wording())
                && !names_another()
        };
        let mut near: Vec<_> = open.iter().copied().filter(could_be).collect();
        near.sort_by_key(|index| (day - self.expected[*index].day).abs());
        if let Some(index) = near
            .iter()
            .find(|index| self.expected[**index].amount == row.amount)
        {
            return vec![*index];
        }
        near.retain(|index| is_unmatched(*index));
        // Another file may have itemised a batch that this one shows as a sum.
        let (imported, typed): (Vec<usize>, Vec<usize>) = near
            .into_iter()
            .partition(|index| self.expected[*index].is_imported());
        self.adding_up(&typed, row.amount)
            .or_else(|| run_of(&imported, row.amount, |index| self.expected[index].amount))
            .or_else(|| self.adding_up(&imported, row.amount))
            .unwrap_or_default()
    }

    /// Finds several entries that were banked together: all of them, one day's, or any of the nearest.
    fn adding_up(&self, near: &[usize], amount: i64) -> Option<Vec<usize>> {
        let adds_up = |indices: &Vec<usize>| {
            let amounts = indices
                .iter()
                .map(|index| i128::from(self.expected[*index].amount));
            amounts.sum::<i128>() == i128::from(amount)
        };
        let days = near.chunk_by(|one, next| self.expected[*one].day == self.expected[*next].day);
        let nearest = &near[..near.len().min(MAX_COMBINED)];
        let combinations = (1..1_usize << nearest.len()).map(|bits| {
            let chosen = nearest
                .iter()
                .enumerate()
                .filter(|(place, _)| (bits >> place) & 1 == 1);
            chosen.map(|(_, index)| *index).collect::<Vec<_>>()
        });
        let whole = std::iter::once(near).chain(days).map(<[usize]>::to_vec);
        whole.chain(combinations).find(adds_up)
    }
}

/// Finds neighbours that add up to a total. The amounts must all have its sign.
fn run_of(indices: &[usize], total: i64, amount_of: impl Fn(usize) -> i64) -> Option<Vec<usize>> {
    let size_of = |place: usize| i128::from(amount_of(indices[place])).abs();
    let wanted = i128::from(total).abs();
    let mut start = 0;
    let mut sum = 0;
    for end in 0..indices.len() {
        sum += size_of(end);
        while sum > wanted {
            sum -= size_of(start);
            start += 1;
        }
        if sum == wanted {
            return Some(indices[start..=end].to_vec());
        }
    }
    None
}
