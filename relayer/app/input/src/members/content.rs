//! Finds the columns of names and email addresses by what they hold.

use std::collections::HashSet;

use super::cells::Row;
use super::headings::{EMAIL, Headings};
use super::values::{emails, standing_in_table};
use crate::fold::{mentions, words};

/// A column with one of these in its heading is about somebody else, or isn't a person's name.
const NOT_THE_MEMBER: &str = "emergency inviter invited referr guardian parent spouse partner manager group organi company \
    street address city town country county region note comment status role type label tag ort stadt strasse ville \
    ciudad direccion";
const NAME: &str = "name nom nombre nome naam namn navn nimi имя фио 氏名 名前 姓名";

fn width(rows: &[Row]) -> usize {
    rows.iter()
        .map(|row| row.cells.len())
        .max()
        .unwrap_or_default()
}

fn heading_mentions(headings: &Headings<'_>, column: usize, list: &str) -> bool {
    (headings.cells.get(column)).is_some_and(|heading| mentions(&words(heading), list))
}

/// Returns the column with the most different addresses. One that is headed `email` comes first.
pub(crate) fn email_column(headings: &Headings<'_>, rows: &[Row]) -> Option<usize> {
    let addresses = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.cell(column));
        let first = |cell| {
            emails(cell)
                .next()
                .filter(|address| str::starts_with(cell, address))
        };
        cells.filter_map(first).collect::<HashSet<_>>().len()
    };
    let named = headings
        .columns(EMAIL)
        .find(|column| rows.iter().any(|row| row.cell(*column).is_some()));
    let others = (0..width(rows)).rev().filter(|column| {
        !heading_mentions(
            headings,
            *column,
            "emergency inviter invited referr guardian manager",
        )
    });
    let best = || others.max_by_key(|column| addresses(*column));
    named.or_else(|| best().filter(|column| addresses(*column) > 0))
}

/// Returns the only column of whole names, or the only two adjacent columns of single names. Empty if that isn't clear.
pub(crate) fn name_columns(
    headings: &Headings<'_>,
    rows: &[Row],
    email: Option<usize>,
) -> Vec<usize> {
    let cells = |column: usize| rows.iter().filter_map(move |row| row.cell(column));
    let holds_names = |column: &usize| {
        let different = cells(*column).collect::<HashSet<_>>().len();
        cells(*column).filter(|cell| is_name(cell)).count() * 10 >= rows.len() * 7
            && different * 2 > rows.len().min(20)
            && !heading_mentions(headings, *column, NOT_THE_MEMBER)
    };
    let mut candidates: Vec<_> = (0..width(rows)).filter(holds_names).collect();
    // People's addresses usually contain a part of their name, which their town's doesn't.
    let is_in_addresses = |column: &usize| {
        let is_echoed = |row: &&Row| {
            let address = email.and_then(|email| row.cell(email)?.split('@').next());
            let address = address.unwrap_or_default().to_lowercase();
            let parts = words(row.cell(*column).unwrap_or_default());
            parts
                .iter()
                .any(|part| part.len() >= 3 && address.contains(part))
        };
        rows.iter().filter(is_echoed).count() * 3 >= rows.len()
    };
    let is_whole =
        |column: &usize| cells(*column).filter(|cell| cell.contains(' ')).count() * 2 > rows.len();
    let is_named = |column: &usize| heading_mentions(headings, *column, NAME);
    if candidates.iter().any(is_named) {
        candidates.retain(is_named);
    }
    let echoed: Vec<_> = candidates.iter().copied().filter(is_in_addresses).collect();
    match (&candidates[..], &echoed[..]) {
        (&[only], _) => vec![only],
        (_, &[only]) if is_whole(&only) => vec![only],
        (&[first, last], _) | (_, &[first, last]) if last == first + 1 && !is_whole(&first) => {
            vec![first, last]
        }
        _ => Vec::new(),
    }
}

fn is_name(cell: &str) -> bool {
    let is_allowed = |one: char| one.is_alphabetic() || !one.is_ascii() || " '.,-".contains(one);
    cell.contains(char::is_alphabetic)
        && cell.chars().all(is_allowed)
        && cell.split(' ').count() <= 6
        && standing_in_table(cell).is_none()
}
