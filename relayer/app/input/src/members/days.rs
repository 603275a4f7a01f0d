//! Reads the dates in a list of members, which often give only a month or a year.

use jiff::ToSpan;
use jiff::civil::{Date, date};

use crate::fold::{is_listed, words};
use crate::statement::DateOrder;
use crate::statement::dates::{Written, month_called};

/// A spreadsheet shows an unformatted date as the number of days since this one.
const SPREADSHEET_EPOCH: Date = date(1899, 12, 30);
const YEARS: std::ops::RangeInclusive<i16> = 1900..=2200;
const RANGE_MARKS: [&str; 6] = [" - ", "–", "—", " to ", " a ", " bis "];
const FILLERS: &str = "de agm annual meeting until since hasta desde bis seit";

/// Returns the first and the last day of a date, a month, a year or a range of them.
pub fn days_in(cell: &str, order: DateOrder) -> Option<(Date, Date)> {
    // A bare hyphen is tried last, because `2019-May-21` is one day.
    range(cell, &RANGE_MARKS, order)
        .or_else(|| period(cell, order))
        .or_else(|| range(cell, &["-"], order))
}

/// Returns the month and the day of a cell such as `May 31`, which [`days_in`] reads as May 2031.
pub fn day_without_year(cell: &str) -> Option<(i8, i8)> {
    let mut words = words(cell);
    words.retain(|word| !is_listed(FILLERS, word));
    let [month, day] = words.as_slice() else {
        return None;
    };
    let month = month.parse().ok().or_else(|| month_called(month))?;
    // 2000 is a leap year.
    let date = Date::new(2000, month.try_into().ok()?, day.parse().ok()?).ok()?;
    (day.len() == 2).then_some((date.month(), date.day()))
}

/// Reads `May 2025 to May 2028`.
fn range(cell: &str, marks: &[&str], order: DateOrder) -> Option<(Date, Date)> {
    marks.iter().find_map(|mark| {
        let (from, to) = cell.split_once(*mark)?;
        let (first, _) = period(from.trim(), order)?;
        let (_, last) = period(to.trim(), order)?;
        (first <= last).then_some((first, last))
    })
}

fn period(cell: &str, order: DateOrder) -> Option<(Date, Date)> {
    if let Some(written) = Written::parse(cell) {
        return written.date(order).map(|day| (day, day));
    }
    if let Ok(serial @ 10_000..=80_000) = cell.parse::<i32>() {
        let day = SPREADSHEET_EPOCH.checked_add(serial.days()).ok()?;
        return Some((day, day));
    }
    let mut words = words(cell);
    words.retain(|word| !is_listed(FILLERS, word));
    let year = |word: &str| word.parse::<i16>().ok().filter(|year| YEARS.contains(year));
    let month = |word: &str| word.parse::<i16>().ok().or_else(|| month_called(word));
    let (year, month) = match words.as_slice() {
        [only] => return year(only).map(|year| (date(year, 1, 1), date(year, 12, 31))),
        [first, second] => match (year(first), year(second)) {
            (Some(from), Some(to)) => return Some((date(from, 1, 1), date(to, 12, 31))),
            (Some(year), None) => match month(second)? {
                // `2025-28` is a range of years, but `2011-12` is a month.
                end @ 13..=99 if end > year % 100 => {
                    return Some((date(year, 1, 1), date(year - year % 100 + end, 12, 31)));
                }
                month => (year, month),
            },
            (None, Some(year)) => (year, month(first)?),
            // Spreadsheets write May 2028 as `May-28`, `May 28` or `5/28`.
            (None, None) if second.len() == 2 => {
                (2000 + second.parse::<i16>().ok()?, month(first)?)
            }
            (None, None) => return None,
        },
        _ => return None,
    };
    let first = Date::new(year, month.try_into().ok()?, 1).ok()?;
    Some((first, first.last_of_month()))
}

/// Works out whether a list's dates start with the day or the month.
///
/// # Errors
/// A cell that has two meanings, if no other cell shows the order.
pub fn order_of_days<'a>(cells: &[&'a str]) -> Result<DateOrder, &'a str> {
    let mut doubtful = None;
    for cell in cells {
        match (
            days_in(cell, DateOrder::DayFirst),
            days_in(cell, DateOrder::MonthFirst),
        ) {
            (Some(_), None) => return Ok(DateOrder::DayFirst),
            (None, Some(_)) => return Ok(DateOrder::MonthFirst),
            // No country writes the month first with dots.
            (day_first, month_first) if day_first != month_first && !cell.contains('.') => {
                doubtful = doubtful.or(Some(*cell));
            }
            _ => {}
        }
    }
    doubtful.map_or(Ok(DateOrder::DayFirst), Err)
}
