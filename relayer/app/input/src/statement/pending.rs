//! Weighs the signs that a row isn't booked yet.

use std::collections::BTreeSet;

use super::dates::is_date;
use super::layout::{Layout, Meaning, Role};
use super::table::{SAMPLE, Table};
use super::vocabulary as known;
use crate::fold::{is_listed, key, mentions, words};

/// Returns what most banks mean by a status.
pub(crate) fn usual_meaning(status: &str) -> Option<Meaning> {
    match key(status) {
        word if is_listed(known::BOOKED, &word) => Some(Meaning::Booked),
        word if is_listed(known::NOT_BOOKED, &word) => Some(Meaning::NotBooked),
        _ => None,
    }
}

/// Finds an unused column that may hold the booking date, which a pending row lacks.
pub(crate) fn booking_column(table: &Table, layout: &Layout) -> Option<usize> {
    let is_booking = |column: usize| mentions(&words(&table.headings[column]), known::BOOKING_DATE);
    let dates = |column: usize| {
        table
            .rows
            .iter()
            .take(SAMPLE)
            .filter(|row| is_date(row.cell(column)))
            .count()
    };
    let dated = dates(
        layout
            .column(Role::Date)
            .filter(|used| !is_booking(*used))?,
    );
    let unused = (0..layout.roles.len()).filter(|column| layout.roles[*column] == Role::Ignored);
    let candidates = unused.filter(|column| {
        if is_booking(*column) {
            dates(*column) > 0
        } else {
            dates(*column) * 2 > dated
        }
    });
    candidates.min_by_key(|column| !is_booking(*column))
}

/// Returns the table without the status of each pending row that changes the balance, or `None` if it has no such row.
/// A status that the treasurer has explained is kept.
pub(crate) fn trusting_balance(
    table: &Table,
    layout: &Layout,
    is_newest_first: bool,
) -> Option<Table> {
    let status = layout.column(Role::Status)?;
    let balance = layout.column(Role::Balance)?;
    let balance_at = |index: usize| table.rows[index].cell(balance);
    let status_at = |index: usize| table.rows[index].cell(status).to_lowercase();
    let mut order: Vec<_> = (0..table.rows.len())
        .filter(|index| !balance_at(*index).is_empty())
        .collect();
    if is_newest_first {
        order.reverse();
    }
    let mut counted = table.clone();
    let mut moving = BTreeSet::new();
    for pair in order.windows(2) {
        let word = status_at(pair[1]);
        if balance_at(pair[0]) != balance_at(pair[1])
            && usual_meaning(&word) == Some(Meaning::NotBooked)
            && !layout.words.contains_key(&word)
        {
            counted.rows[pair[1]].cells[status].clear();
            moving.insert(word);
        }
    }
    // No balance precedes the oldest row, so it counts like the others of its status.
    let oldest = *order.first()?;
    if moving.contains(&status_at(oldest)) {
        counted.rows[oldest].cells[status].clear();
    }
    (!moving.is_empty()).then_some(counted)
}
