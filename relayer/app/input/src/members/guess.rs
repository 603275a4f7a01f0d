//! Guesses what each column means, and lets the caller overrule the guess.

use std::collections::BTreeSet;

use super::cells::Row;
use super::headings::{
    EMAIL, FIRST_NAME, Headings, LAST_NAME, MAYBE_STANDING, MAYBE_WALLET, MAYBE_WEIGHT, NAME,
    PERSON, SECOND_LAST_NAME, SHORT_NAME, STANDING, SURNAME_PREFIX, WALLET, WEIGHT,
};
use super::meaning::{Chooser, ListColumn, Meaning, Meanings};
use super::problem::Notice;
use super::values::{self, is_wallet};
use super::{content, details, lapse};

/// The most columns whose meaning can be chosen.
pub(crate) const MAX_COLUMNS: usize = 200;
const MAX_SAMPLES: usize = 3;

/// Returns the columns that have content.
pub(crate) fn filled_columns(rows: &[Row]) -> BTreeSet<usize> {
    rows.iter()
        .flat_map(|row| (0..row.cells.len()).filter(move |column| row.cell(*column).is_some()))
        .collect()
}

/// Finds the columns that a seat or an invitation needs. The notices say what was assumed.
pub fn people(headings: &Headings<'_>, rows: &[Row]) -> (Meanings, Vec<Notice>) {
    let named = |kind| headings.columns(kind).next();
    let holding = |kind, is_wanted: fn(&str) -> bool| {
        let holds = |column: &usize| {
            rows.iter()
                .any(|row| row.cell(*column).is_some_and(is_wanted))
        };
        headings.columns(kind).find(holds)
    };
    let wallet = named(WALLET).or_else(|| holding(MAYBE_WALLET, is_wallet));
    let email = match wallet {
        Some(_) => named(EMAIL),
        None => content::email_column(headings, rows).or_else(|| named(EMAIL)),
    };
    let mut notices = Vec::new();
    let mut name = name_by_heading(headings, rows);
    if name.is_empty() {
        name = content::name_columns(headings, rows, email);
        let columns = name.iter().map(|column| headings.name_of(*column));
        notices.push(Notice::ReadAsName(columns.collect()));
    }
    let mut assumed = |column: Option<usize>, notice: fn(String) -> Notice| {
        notices.extend(column.map(|column| notice(headings.cells[column].clone())));
        column
    };
    let standing = named(STANDING).or_else(|| {
        assumed(
            holding(MAYBE_STANDING, values::is_non_voting),
            Notice::ReadAsStanding,
        )
    });
    let is_weight = |cell: &str| values::weight(cell).is_some();
    let weight =
        named(WEIGHT).or_else(|| assumed(holding(MAYBE_WEIGHT, is_weight), Notice::ReadAsWeight));
    let mut meanings = Meanings::default();
    let is_first_part = |column: &usize| Some(*column) != named(LAST_NAME);
    meanings.add(Meaning::Name, name.first().copied().filter(is_first_part));
    meanings.add(Meaning::LastName, name);
    meanings.add(
        Meaning::Wallet,
        wallet.into_iter().chain(headings.columns(WALLET)),
    );
    meanings.add(Meaning::Email, email);
    meanings.add(Meaning::Standing, standing);
    meanings.add(Meaning::Weight, weight);
    (meanings, notices)
}

/// Guesses the other columns too, and then asks about each column that has content.
pub fn choose(
    headings: &Headings<'_>,
    rows: &[Row],
    meanings: &mut Meanings,
    chooser: Chooser<'_>,
) -> Vec<ListColumn> {
    // A column such as `Role` may also have offices or other statuses, which a standing can't hold.
    let loose: Vec<_> = headings.columns(MAYBE_STANDING).collect();
    meanings.0.retain(|(column, _)| !loose.contains(column));
    let filled = filled_columns(rows);
    meanings
        .0
        .retain(|(column, meaning)| filled.contains(column) || *meaning == Meaning::Name);
    let doubtful = details::guess(headings, rows, chooser.currency, meanings);
    let mut columns = Vec::new();
    for index in filled.into_iter().take(MAX_COLUMNS) {
        let mut column = ListColumn {
            index,
            name: headings.name_of(index),
            samples: samples(rows, index),
            meaning: match meanings.of(index) {
                _ if doubtful.contains(&index) => None,
                Meaning::Unused => lapse::Column::new(headings, index).guess(rows, chooser.today),
                meaning => Some(meaning),
            },
        };
        column.meaning = (chooser.choose)(&column);
        meanings.replace(index, column.meaning.unwrap_or(Meaning::Unused));
        columns.push(column);
    }
    columns
}

fn samples(rows: &[Row], column: usize) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let cells = rows.iter().filter_map(|row| row.cell(column));
    let different = cells.filter(|cell| seen.insert(*cell));
    different.take(MAX_SAMPLES).map(str::to_owned).collect()
}

/// Returns the column of whole names, or those of the first and last names.
fn name_by_heading(headings: &Headings<'_>, rows: &[Row]) -> Vec<usize> {
    let named = |kind| headings.columns(kind).next();
    let is_short = named(NAME).is_some() && named(SHORT_NAME) == named(NAME);
    let (first, last) = match (named(NAME), named(FIRST_NAME), named(LAST_NAME)) {
        (name, None, Some(last)) if is_short => (name, Some(last)),
        (name, Some(first), None) if is_short => (Some(first), name),
        (Some(name), ..) => return vec![name],
        (None, None, None) => {
            let has_letters = |column: &usize| {
                let mut cells = rows.iter().filter_map(|row| row.cell(*column));
                cells.any(|cell| cell.contains(char::is_alphabetic))
            };
            let person = headings.columns(PERSON).find(has_letters);
            return person
                .or_else(|| named(PERSON).filter(|_| named(WALLET).is_some()))
                .into_iter()
                .collect();
        }
        (None, first, last) => (first, last),
    };
    let parts = [first, named(SURNAME_PREFIX), last, named(SECOND_LAST_NAME)];
    parts.into_iter().flatten().collect()
}
