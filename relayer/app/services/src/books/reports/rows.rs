//! Adds up the rows of a report's table, and keeps what each amount was for.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::shared_costs::Purpose;
use crate::books::common::category::ReportRow;
use crate::books::history::amounts::total;

/// The most purposes that a row names, so that the report fits on a page.
const MAX_PURPOSES: usize = 3;

/// The rows are in the order of their first amounts.
#[derive(Default)]
pub(super) struct Rows {
    rows: Vec<Row>,
    index_by_label: BTreeMap<String, usize>,
}

#[derive(Default)]
struct Row {
    label: String,
    amount: i64,
    purposes: BTreeMap<Purpose, i64>,
}

impl Rows {
    pub(super) fn add(&mut self, label: String, amount: i64, purpose: Option<Purpose>) {
        if amount == 0 {
            return;
        }
        let next = self.rows.len();
        let index = *self.index_by_label.entry(label.clone()).or_insert(next);
        if index == next {
            self.rows.push(Row {
                label,
                ..Row::default()
            });
        }
        let row = &mut self.rows[index];
        row.amount = row.amount.saturating_add(amount);
        if let Some(purpose) = purpose {
            let sum = row.purposes.entry(purpose).or_default();
            *sum = sum.saturating_add(amount);
        }
    }

    pub(super) fn total(&self) -> i64 {
        total(self.rows.iter().map(|row| row.amount))
    }

    /// Leaves out the rows and purposes whose amounts cancel out, such as a cancelled payment.
    pub(super) fn finish(self, cx: Context<'_>) -> Vec<ReportRow> {
        let rows = self.rows.into_iter().filter(|row| row.amount != 0);
        rows.map(|row| ReportRow {
            label: row.label,
            amount: row.amount,
            purposes: largest(cx, row.purposes),
        })
        .collect()
    }
}

fn largest(cx: Context<'_>, amounts: BTreeMap<Purpose, i64>) -> Vec<Purpose> {
    let mut amounts: Vec<_> = amounts.into_iter().collect();
    amounts.retain(|(_, amount)| *amount != 0);
    amounts.sort_by_key(|(_, amount)| Reverse(*amount));
    let mut purposes: Vec<_> = amounts.into_iter().map(|(purpose, _)| purpose).collect();
    if purposes.len() > MAX_PURPOSES {
        let rest = purposes.split_off(MAX_PURPOSES - 1);
        purposes.push(Purpose {
            title: say!(cx.words, "report-others", count = rest.len()),
            path: None,
        });
    }
    purposes
}
