//! Groups the rows by their value in a column of statuses, so that each value can be explained.

use std::collections::HashMap;

use folkmoot_api::msg::Standing;

use super::cells::Row;
use super::headings::Headings;
use super::lapse::{ACTIVE, Column, Kind};
use super::meaning::{Meaning, Meanings};
use super::offices::has_only_usual;
use super::question::{Need, StatusAnswer, StatusQuestion};
use super::values::{self, NO, YES};
use crate::fold::{is_listed, key};
use crate::statement::dates::is_date;

/// An unread column with more different values than this holds names or notes.
const MAX_VALUES: usize = 60;

/// Returns a question for each value in the chosen columns of statuses.
pub(crate) fn of_chosen(
    headings: &Headings<'_>,
    meanings: &Meanings,
    rows: &[Row],
) -> Vec<StatusQuestion> {
    let mut all = Vec::new();
    for index in meanings.all(Meaning::Status) {
        all.extend(questions(headings, index, rows));
    }
    // A column such as `Role` can mix offices with kinds of membership.
    for index in meanings.all(Meaning::Office) {
        if Column::new(headings, index).is_type {
            let values = questions(headings, index, rows).into_iter();
            all.extend(values.filter(|question| !has_only_usual(&question.value)));
        }
    }
    all
}

/// Returns the values of an unread column that a command's `--status` can name.
pub(crate) fn of_unread(
    headings: &Headings<'_>,
    index: usize,
    rows: &[Row],
) -> Vec<StatusQuestion> {
    let kind = Column::new(headings, index).kind;
    let mut all = questions(headings, index, rows);
    all.retain(|question| !is_date(&question.value));
    let keys = all.iter().map(|question| key(&question.value));
    let filled: Vec<_> = keys.filter(|value| !value.is_empty()).collect();
    let is_yes_or_no = filled
        .iter()
        .all(|value| is_listed(YES, value) || is_listed(NO, value));
    let is_numbers = !is_yes_or_no && filled.iter().all(|value| value.contains(char::is_numeric));
    let is_numbering = is_numbers && (kind != Kind::Status || all.len() == rows.len());
    let is_empty = all.iter().all(|question| question.value.is_empty());
    if is_empty || all.len() > MAX_VALUES || is_numbering && kind != Kind::Lapsed {
        // A note such as `Died in May` still needs an answer.
        all.retain(|question| question.is_departure && kind != Kind::Lapsed);
    }
    all
}

fn questions(headings: &Headings<'_>, index: usize, rows: &[Row]) -> Vec<StatusQuestion> {
    let column = Column::new(headings, index);
    let mut places = HashMap::new();
    let mut groups: Vec<(&str, Vec<usize>)> = Vec::new();
    for row in rows {
        let value = row.cell(index).unwrap_or_default();
        let place = *places.entry(value.to_lowercase()).or_insert(groups.len());
        if place == groups.len() {
            groups.push((value, Vec::new()));
        }
        groups[place].1.push(row.line);
    }
    let has_several = groups.len() > 1;
    let questions = groups.into_iter().map(|(value, lines)| {
        let need = need(&column, value, has_several);
        StatusQuestion {
            column: headings.name_of(index),
            value: value.to_owned(),
            lines,
            need,
            suggested: suggestion(&column, value, need),
            is_departure: column.kind == Kind::Lapsed && value.contains(char::is_numeric)
                || column.hints_at_lapse(value),
        }
    });
    questions.collect()
}

fn need(column: &Column<'_>, value: &str, has_several: bool) -> Need {
    let word = key(value);
    match column.kind {
        Kind::Lapsed if word.is_empty() || is_listed(NO, &word) => Need::Optional,
        Kind::Lapsed => Need::Required,
        _ if column.hints_at_lapse(value) => Need::Required,
        _ if value.is_empty() || suggests_voter(&word) => Need::Optional,
        Kind::Status | Kind::Active if has_several => Need::Required,
        Kind::Status | Kind::Active => Need::Advised,
        _ if column.is_type => Need::Advised,
        _ => Need::Optional,
    }
}

fn suggestion(column: &Column<'_>, value: &str, need: Need) -> Option<StatusAnswer> {
    match values::standing_in_table(value) {
        Some(Standing::Contributor) => Some(StatusAnswer::Contributor),
        Some(Standing::Observer) => Some(StatusAnswer::Observer),
        _ if column.says_lapsed(value) => Some(StatusAnswer::Left),
        _ if column.kind == Kind::Lapsed && is_date(value) => Some(StatusAnswer::Left),
        _ if column.kind == Kind::Other && is_listed(NO, &key(value)) => None,
        _ if need == Need::Required || column.is_doubtful && !value.is_empty() => None,
        _ => Some(StatusAnswer::Voter),
    }
}

fn suggests_voter(value: &str) -> bool {
    is_listed(ACTIVE, value)
        || is_listed(YES, value)
        || values::standing(value).is_some_and(|standing| standing.is_core())
}
