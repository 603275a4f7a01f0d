//! Finds the columns that sort people into a few kinds, and asks what each kind is.

use super::cells::Row;
use super::headings::MAYBE_STANDING;
use super::lapse::{ACTIVE, Kind};
use super::problem::Column;
use super::question::{Need, StatusQuestion};
use super::values::{self, NO, YES};
use crate::fold::{is_listed, key, words};
use crate::statement::dates::is_date;

/// A column with more different values than this holds names or notes.
const MAX_VALUES: usize = 12;
/// The same limit for a column whose heading is about membership.
const MAX_STATUSES: usize = 60;

/// Returns a question for each value in the column at `index`.
pub fn questions(column: &Column, index: usize, rows: &[&Row]) -> Vec<StatusQuestion> {
    let heading = match column {
        Column::Heading(heading) => words(heading),
        Column::Number(_) => Vec::new(),
    };
    let kind = Kind::of(&heading);
    let limit = match kind {
        Kind::Notes | Kind::Other => MAX_VALUES,
        Kind::Status | Kind::Active | Kind::Lapsed => MAX_STATUSES,
    };
    let mut keys = Vec::new();
    let mut all: Vec<StatusQuestion> = Vec::new();
    for row in rows {
        let value = row.cell(index).unwrap_or_default();
        let lower = value.to_lowercase();
        match keys.iter().position(|known| *known == lower) {
            Some(place) => all[place].lines.push(row.line),
            None if is_date(value) => {}
            None if all.len() == limit => return Vec::new(),
            None => {
                keys.push(lower);
                all.push(StatusQuestion {
                    column: column.clone(),
                    value: value.to_owned(),
                    lines: vec![row.line],
                    need: Need::Optional,
                    is_departure: kind == Kind::Lapsed && value.contains(char::is_numeric),
                });
            }
        }
    }
    let keys = Vec::from_iter(keys.iter().map(|value| key(value)));
    let mut filled = keys.iter().filter(|value| !value.is_empty());
    let is_yes_or_no = filled
        .clone()
        .all(|value| is_listed(YES, value) || is_listed(NO, value));
    let is_numbers = !is_yes_or_no && filled.all(|value| value.contains(char::is_numeric));
    let is_numbering = is_numbers && (kind != Kind::Status || all.len() == rows.len());
    if all.iter().all(|question| question.value.is_empty()) || is_numbering && kind != Kind::Lapsed
    {
        return Vec::new();
    }
    let is_type = heading
        .iter()
        .any(|word| MAYBE_STANDING.contains(&word.as_str()));
    let is_ticks = is_yes_or_no && !keys.iter().any(|value| is_listed(NO, value));
    for (question, value) in all.iter_mut().zip(&keys) {
        question.need = match kind {
            Kind::Lapsed if value.is_empty() || is_listed(NO, value) => Need::Optional,
            Kind::Lapsed => Need::Required,
            _ if question.value.is_empty() && is_ticks => Need::Advised,
            _ if question.value.is_empty() || suggests_voter(value) => Need::Optional,
            Kind::Status | Kind::Active if keys.len() > 1 => Need::Required,
            Kind::Status | Kind::Active => Need::Advised,
            _ if is_type || is_yes_or_no => Need::Advised,
            _ => Need::Optional,
        };
    }
    all
}

fn suggests_voter(value: &str) -> bool {
    is_listed(ACTIVE, value)
        || is_listed(YES, value)
        || values::standing(value).is_some_and(|standing| standing.is_core())
}
