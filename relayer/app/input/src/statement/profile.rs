//! Describes what one column holds, and compares columns of numbers.

use std::collections::BTreeSet;

use super::context::Books;
use super::dates::is_date;
use super::layout::Role;
use super::money::{Money, is_unit, stands_for, unit_in};
use super::table::Row;
use super::vocabulary as known;
use crate::fold::{is_listed, key, mentions, words};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Empty,
    Dates,
    Numbers,
    Currencies,
    Text,
}

/// A column of the rows that look like transactions.
pub struct Profile<'a> {
    pub index: usize,
    pub heading: &'a str,
    words: Vec<String>,
    pub cells: Vec<&'a str>,
    pub kind: Kind,
}

impl<'a> Profile<'a> {
    pub fn new(index: usize, heading: &'a str, rows: &[&'a Row]) -> Self {
        let cells: Vec<_> = rows.iter().map(|row| row.cell(index)).collect();
        let filled: Vec<_> = cells
            .iter()
            .filter(|cell| !matches!(**cell, "" | "-"))
            .collect();
        let is_mostly = |test: fn(&str) -> bool| {
            filled.iter().filter(|cell| test(cell)).count() * 2 > filled.len()
        };
        let words = words(heading);
        let kind = match () {
            () if filled.is_empty() => Kind::Empty,
            () if is_mostly(is_date) && !mentions(&words, known::PLAIN_AMOUNT) => Kind::Dates,
            () if is_mostly(|cell| Money::parse(cell).is_some()) => Kind::Numbers,
            () if is_mostly(is_unit) => Kind::Currencies,
            () => Kind::Text,
        };
        Self {
            index,
            heading,
            words,
            cells,
            kind,
        }
    }

    pub fn mentions(&self, list: &str) -> bool {
        mentions(&self.words, list)
    }

    /// Whether the whole heading is listed, apart from a remark in brackets.
    pub(crate) fn is_called(&self, list: &str) -> bool {
        is_listed(
            list,
            &key(self.heading.split('(').next().unwrap_or_default()),
        )
    }

    pub fn filled(&self) -> impl Iterator<Item = &'a str> {
        self.cells.iter().copied().filter(|cell| !cell.is_empty())
    }

    pub fn amounts(&self) -> impl Iterator<Item = Money<'a>> {
        self.filled().filter_map(Money::parse)
    }

    pub(crate) fn may_hold_money(&self) -> bool {
        let is_numeric = matches!(self.kind, Kind::Numbers | Kind::Empty);
        (is_numeric || self.is_called(known::PLAIN_AMOUNT))
            && !self.mentions(known::FOREIGN)
            && !self.mentions(known::NOT_MONEY)
    }

    pub(crate) fn names_currency(&self, books: Books<'_>) -> bool {
        unit_in(self.heading).is_some_and(|unit| stands_for(unit, books.currency))
    }

    /// Returns the amounts precisely enough to compare columns.
    pub fn values(&self) -> Vec<Option<i64>> {
        let mark = self.amounts().find_map(Money::decimal_mark).unwrap_or('.');
        let value = |cell: &&str| Money::parse(cell)?.units(3, mark);
        self.cells.iter().map(value).collect()
    }

    pub(crate) fn different_cells(&self) -> BTreeSet<String> {
        self.filled().map(str::to_lowercase).collect()
    }

    pub(crate) fn holds_directions(&self) -> bool {
        let cells = self.different_cells();
        let is_pair = |pair: &[&str; 2]| {
            cells.len() == 2 && pair.iter().all(|letter| cells.contains(*letter))
        };
        self.is_called(known::DIRECTION)
            || cells.iter().all(|cell| is_direction(cell))
            || known::LETTER_PAIRS.iter().any(is_pair)
    }

    pub(crate) fn is_identifier(&self) -> bool {
        self.mentions(known::NOT_TEXT) || self.mentions(known::ACCOUNT)
    }

    pub(crate) fn is_prose(&self) -> bool {
        [known::DESCRIPTION, known::PARTY, known::NAME]
            .iter()
            .any(|list| self.mentions(list))
            || self.is_called("from to")
    }

    /// Whether it has a few short codes, two different values, or the heading `Type`.
    pub(crate) fn may_hold_directions(&self) -> bool {
        let cells = self.different_cells();
        let has_direction = cells.iter().any(|cell| is_direction(cell));
        if self.is_prose() && !self.mentions(known::TYPE) {
            return has_direction && cells.len() <= 3;
        }
        let is_codes = cells.len() <= 3 && cells.iter().all(|cell| cell.chars().count() <= 3);
        let has_digits = cells.iter().any(|cell| cell.contains(char::is_numeric));
        match self.kind {
            Kind::Numbers => cells.len() == 2 && cells.iter().all(|cell| cell.len() == 1),
            _ if self.mentions(known::TYPE) || has_direction => cells.len() <= 12,
            _ => is_codes || cells.len() == 2 && !self.heading.is_empty() && !has_digits,
        }
    }

    /// Whether it has a few different values, and one is a known status.
    pub(crate) fn may_hold_statuses(&self) -> bool {
        let cells = self.different_cells();
        let is_status = |cell: &String| {
            [known::BOOKED, known::NOT_BOOKED]
                .iter()
                .any(|list| is_listed(list, &key(cell)))
        };
        if self.is_prose() {
            self.mentions(known::STATUS) && cells.iter().any(is_status)
        } else {
            cells.len() <= 8 && cells.iter().any(is_status)
        }
    }

    /// Returns the role that the heading gives to a column of numbers.
    pub(crate) fn money_role(&self) -> Option<Role> {
        // `in` is no direction in `Amount in EUR`.
        let mut words = self.words.clone();
        if let Some(at) = words.iter().position(|word| word == "in")
            && unit_in(self.heading).is_some_and(|unit| {
                self.heading
                    .to_lowercase()
                    .contains(&format!("in {}", unit.to_lowercase()))
            })
            && !self.mentions("paidin moneyin")
        {
            words.remove(at);
        }
        match (
            mentions(&words, known::MONEY_IN),
            mentions(&words, known::MONEY_OUT),
        ) {
            _ if !self.may_hold_money() => None,
            _ if self.mentions(known::BALANCE) => {
                (!self.mentions(known::OTHER_BALANCE)).then_some(Role::Balance)
            }
            _ if self.mentions(known::FEE) => Some(Role::Fee),
            (true, false) => Some(Role::MoneyIn),
            (false, true) => Some(Role::MoneyOut),
            _ if self.kind == Kind::Empty => None,
            (true, true) => Some(Role::Amount),
            (false, false) => self.mentions(known::AMOUNT).then_some(Role::Amount),
        }
    }
}

/// Whether every row has an amount in exactly one of two columns.
pub(crate) fn are_exclusive(first: &Profile<'_>, second: &Profile<'_>) -> bool {
    let is_filled = |value: Option<i64>| value.is_some_and(|value| value != 0);
    let mut rows = first.values().into_iter().zip(second.values());
    rows.all(|(one, other)| is_filled(one) != is_filled(other))
}

/// Whether the amounts explain every change of a balance, reading down or up.
pub fn explains(choice: &[(Role, &Profile<'_>)], balance: &Profile<'_>) -> bool {
    let mut amounts = vec![0; balance.cells.len()];
    for (role, column) in choice {
        for (amount, value) in amounts.iter_mut().zip(column.values()) {
            let value = value.unwrap_or_default();
            *amount += if *role == Role::MoneyOut {
                -value.abs()
            } else {
                value
            };
        }
    }
    let balances = balance.values();
    let is_unsigned = choice.len() == 1 && amounts.iter().all(|amount| *amount >= 0);
    let holds = |later: usize, earlier: usize| {
        let change = balances[later]
            .zip(balances[earlier])
            .map(|(after, before)| after - before);
        change.is_some_and(|change| {
            change == amounts[later] || is_unsigned && change == -amounts[later]
        })
    };
    let rows = || 1..amounts.len();
    let is_other_column = choice
        .iter()
        .all(|(_, column)| column.index != balance.index);
    is_other_column
        && amounts.len() >= 2
        && (rows().all(|row| holds(row, row - 1)) || rows().all(|row| holds(row - 1, row)))
}

fn is_direction(cell: &str) -> bool {
    matches!(cell, "+" | "-")
        || [known::IN, known::OUT]
            .iter()
            .any(|list| is_listed(list, &key(cell)))
}
