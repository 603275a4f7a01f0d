//! Lists the answers with which a table is read, so that the treasurer can change each of them.

use std::collections::BTreeSet;

use super::layout::{Layout, Meaning, Role};
use super::money::Money;
use super::outcome::{Doubt, Settled};
use super::table::Table;
use super::{pending, signs};

/// The most words that are listed.
const MAX_WORDS: usize = 40;

pub(crate) fn in_table(table: &Table, layout: &Layout) -> Vec<Settled> {
    let mut doubts = Vec::new();
    if layout.fees.is_some() {
        doubts.extend(
            layout
                .column(Role::Fee)
                .map(|column| Doubt::Fees { column }),
        );
    }
    if layout.undated.is_some() {
        doubts
            .extend(pending::booking_column(table, layout).map(|column| Doubt::Undated { column }));
    }
    if layout.decimal_mark.is_some() {
        doubts.extend(decimal_mark(table, layout));
    }
    let mut all: Vec<_> = doubts.into_iter().map(Settled::from).collect();
    all.extend(words(table, layout).into_iter().take(MAX_WORDS));
    all
}

fn values(table: &Table, column: usize) -> BTreeSet<String> {
    table
        .rows
        .iter()
        .map(|row| row.cell(column).to_lowercase())
        .collect()
}

/// Returns `None` if the mark makes no difference, or if the file shows it.
fn decimal_mark(table: &Table, layout: &Layout) -> Option<Doubt> {
    let mut ambiguous = None;
    for column in Role::MONEY
        .into_iter()
        .filter_map(|role| layout.column(role))
    {
        for cell in table.rows.iter().map(|row| row.cell(column)) {
            match Money::parse(cell) {
                Some(money) if money.decimal_mark().is_some() => return None,
                Some(money) if money.is_ambiguous() => ambiguous = ambiguous.or(Some(cell)),
                _ => {}
            }
        }
    }
    ambiguous.map(|cell| Doubt::DecimalMark {
        cell: cell.to_owned(),
    })
}

fn ask_if_booked(column: usize, word: &str) -> Doubt {
    Doubt::Word {
        column,
        word: word.to_owned(),
        choices: vec![Meaning::Booked, Meaning::NotBooked],
    }
}

fn words(table: &Table, layout: &Layout) -> Vec<Settled> {
    let mut all = Vec::new();
    let mut unlisted = layout.words.clone();
    for role in [Role::Status, Role::Direction] {
        let Some(column) = layout.column(role) else {
            continue;
        };
        for word in values(table, column) {
            let (doubt, assumed) = match role {
                Role::Status if word.is_empty() => continue,
                Role::Status => (ask_if_booked(column, &word), pending::usual_meaning(&word)),
                _ => (
                    signs::ask_direction(column, &word),
                    signs::meaning(&word, layout),
                ),
            };
            if unlisted.remove(&word).is_some() {
                all.push(doubt.into());
            } else if assumed.is_some() {
                all.push(Settled { doubt, assumed });
            }
        }
    }
    all.extend(
        about_single_rows(table, layout, unlisted)
            .into_iter()
            .map(Settled::from),
    );
    all
}

/// Returns the answers about a description or an amount that this file has. Other files' answers may name their payers.
fn about_single_rows(
    table: &Table,
    layout: &Layout,
    answers: impl IntoIterator<Item = (String, Meaning)>,
) -> Vec<Doubt> {
    let amounts = layout.column(Role::Amount).or(layout.column(Role::MoneyIn));
    let texts = layout
        .column(Role::Description)
        .or(layout.column(Role::Party));
    let doubts = answers.into_iter().filter_map(|(word, meaning)| {
        let mut rows = table.rows.iter();
        if matches!(meaning, Meaning::In | Meaning::Out) {
            let column = amounts?;
            let amount = word.split_once(' ').map(|(_, amount)| amount);
            let applies = word == "-" || rows.any(|row| Some(row.cell(column)) == amount);
            return applies.then(|| signs::ask_word(column, &word));
        }
        let applies = rows.any(|row| {
            let text = row.text().to_lowercase();
            word.split(' ').all(|part| text.contains(part))
        });
        texts
            .filter(|_| applies)
            .map(|column| ask_if_booked(column, &word))
    });
    doubts.collect()
}
