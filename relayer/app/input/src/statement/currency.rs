//! Checks every currency that a table's titles, headings and rows name.

use super::context::Books;
use super::layout::Role;
use super::money::{Money, is_unit, stands_for, unit_in};
use super::outcome::ReadError;
use super::table::{Row, Table};
use super::vocabulary::CURRENCY;
use crate::fold::{mentions, words};

pub fn check<'a>(
    table: &Table,
    roles: &[Role],
    rows: impl Iterator<Item = &'a Row>,
    books: Books<'_>,
) -> Result<(), ReadError> {
    let refuse = |unit: &str| ReadError::Currency {
        found: match unit {
            "€" => "EUR".to_owned(),
            "£" => "GBP".to_owned(),
            _ => unit.to_uppercase(),
        },
    };
    let is_foreign = |unit: &&str| !stands_for(unit, books.currency);
    let money: Vec<_> = (0..roles.len())
        .filter(|column| Role::MONEY.contains(&roles[*column]))
        .collect();
    for heading in money.iter().map(|column| &table.headings[*column]) {
        if let Some(unit) = unit_in(heading).filter(is_foreign) {
            return Err(refuse(unit));
        }
    }
    let currency_column = roles.iter().position(|role| *role == Role::Currency);
    // A currency that is written in another way than by its code has to be the same in every row.
    let mut first_name = None;
    for row in rows {
        let named = currency_column
            .map(|column| row.cell(column))
            .filter(|cell| !cell.is_empty());
        if let Some(name) = named.filter(is_foreign)
            && (is_unit(name) || *first_name.get_or_insert(name) != name)
        {
            return Err(refuse(name));
        }
        for cell in money.iter().map(|column| row.cell(*column)) {
            if let Some(unit) = Money::parse(cell)
                .and_then(|money| money.unit)
                .filter(is_foreign)
            {
                return Err(refuse(unit));
            }
        }
    }
    let titled: Vec<_> = table.titles.iter().filter_map(title_unit).collect();
    match titled.first() {
        Some(unit) if titled.iter().all(is_foreign) => Err(refuse(unit)),
        _ => Ok(()),
    }
}

/// A code counts in brackets, beside an amount or after `Currency`. Elsewhere, `RON` may be somebody's name.
fn title_unit(title: &Row) -> Option<&str> {
    let is_labelled = mentions(&words(&title.text()), CURRENCY);
    title.cells.iter().find_map(|cell| {
        let bracketed = cell.split(['(', ')']).nth(1).filter(|inner| is_unit(inner));
        let labelled = || unit_in(cell).filter(|_| is_labelled);
        bracketed
            .or_else(labelled)
            .or_else(|| Money::parse(cell)?.unit)
    })
}
