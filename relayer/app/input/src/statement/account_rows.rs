//! Tells apart the accounts in a table that has several, by a column or by a title above each account's rows.

use std::collections::{BTreeSet, HashMap};

use super::layout::{Layout, Role};
use super::profile::{Kind, Profile};
use super::table::{Row, Table};
use super::vocabulary as known;
use crate::fold::{key, mentions, words};

/// A column with more different accounts than this lists those of payers and payees.
const MAX_ACCOUNTS: usize = 20;
/// A branch's code has fewer digits than this.
const MIN_DIGITS: usize = 7;

fn has_account_number(text: &str) -> bool {
    text.bytes().filter(u8::is_ascii_digit).count() >= MIN_DIGITS
}

/// Finds an unused column that may give each row one of several accounts.
pub(crate) fn likely_column(table: &Table, layout: &Layout) -> Option<usize> {
    let rows: Vec<_> = table.rows.iter().filter(|row| row.is_data()).collect();
    let mut candidates = Vec::new();
    for (index, heading) in table.headings.iter().enumerate() {
        if layout.roles[index] != Role::Ignored {
            continue;
        }
        let values: BTreeSet<_> = rows.iter().map(|row| key(row.cell(index))).collect();
        if values.contains("") || values.len() > MAX_ACCOUNTS {
            continue;
        }
        let column = Profile::new(index, heading, &rows);
        if column.mentions(known::PARTY) || column.money_role().is_some() {
            continue;
        }
        let is_named = column.mentions(known::ACCOUNT);
        let has_numbers =
            column.kind != Kind::Dates && values.iter().all(|value| has_account_number(value));
        let is_candidate = match values.len() {
            // The file names its only account, so other columns have other people's.
            1 => is_named && has_numbers,
            count => is_named || has_numbers && count < rows.len() && !column.is_identifier(),
        };
        candidates.extend(is_candidate.then_some((!is_named, values.len(), index)));
    }
    let (_, count, index) = candidates.into_iter().min()?;
    (count > 1).then_some(index)
}

/// The account of each of a table's rows. A row that names none belongs to the account above it.
pub(crate) struct AccountRows(Vec<String>);

impl AccountRows {
    pub(crate) fn by_column(table: &Table, column: usize) -> Self {
        Self::new(table, "", |row| {
            Some(row.cell(column).to_owned()).filter(|cell| !cell.is_empty() && row.is_data())
        })
    }

    /// Returns `None` unless a title such as `Account 12345678` returns with another number.
    pub(crate) fn by_titles(table: &Table) -> Option<Self> {
        let label = |row: &Row| {
            let text = row.text();
            let label = text.split(char::is_numeric).next().unwrap_or_default();
            (has_account_number(&text) && mentions(&words(label), known::ACCOUNT))
                .then(|| key(label))
        };
        let (first, wanted) = table
            .titles
            .iter()
            .find_map(|row| Some((row, label(row)?)))?;
        let accounts = Self::new(table, &first.text(), |row| {
            (label(row)? == wanted).then(|| row.text())
        });
        (accounts.choices().len() > 1).then_some(accounts)
    }

    fn new(table: &Table, first: &str, named_in: impl Fn(&Row) -> Option<String>) -> Self {
        let shortened = |name: &str| name.trim().chars().take(80).collect::<String>();
        let mut current = shortened(first);
        // Spaces and stray quotation marks don't make another account.
        let mut spellings = HashMap::from([(key(first), current.clone())]);
        let mut accounts = Vec::new();
        for row in &table.rows {
            if let Some(name) = named_in(row) {
                current.clone_from(
                    spellings
                        .entry(key(&name))
                        .or_insert_with(|| shortened(&name)),
                );
            }
            accounts.push(current.clone());
        }
        Self(accounts)
    }

    pub fn choices(&self) -> Vec<String> {
        let named: BTreeSet<_> = self
            .0
            .iter()
            .filter(|account| !account.is_empty())
            .collect();
        named.into_iter().cloned().collect()
    }

    /// Returns the table without the other accounts' rows.
    pub fn select(&self, table: &Table, chosen: &str) -> Table {
        let mut own = table.clone();
        let mut accounts = self.0.iter();
        own.rows.retain(|_| {
            accounts
                .next()
                .is_some_and(|account| account.is_empty() || account == chosen)
        });
        own
    }
}
