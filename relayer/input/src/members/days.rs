//! Reads the dates in a list of members, which often give only a month or a year.

use jiff::ToSpan;
use jiff::civil::{Date, date};

use crate::fold::words;
use crate::statement::DateOrder;
use crate::statement::dates::{Written, month_called};

/// A spreadsheet shows an unformatted date as the number of days since this one.
const SPREADSHEET_EPOCH: Date = date(1899, 12, 30);
const YEARS: std::ops::RangeInclusive<i16> = 1900..=2200;

/// Internal. Returns the first and the last day of a date, a month, a year or a range of years.
pub fn days_in(cell: &str, order: DateOrder) -> Option<(Date, Date)> {
    if let Some(written) = Written::parse(cell) {
        return written.date(order).map(|day| (day, day));
    }
    if let Ok(serial @ 10_000..=80_000) = cell.parse::<i32>() {
        let day = SPREADSHEET_EPOCH.checked_add(serial.days()).ok()?;
        return Some((day, day));
    }
    let mut words = words(cell);
    words.retain(|word| word != "de" && word != "agm");
    let year = |word: &str| word.parse::<i16>().ok().filter(|year| YEARS.contains(year));
    let month = |word: &str| word.parse::<i16>().ok().or_else(|| month_called(word));
    let (year, month) = match words.as_slice() {
        [only] => return year(only).map(|year| (date(year, 1, 1), date(year, 12, 31))),
        [first, second] => match (year(first), year(second)) {
            (Some(from), Some(to)) => return Some((date(from, 1, 1), date(to, 12, 31))),
            (Some(year), None) => (year, month(second)?),
            (None, Some(year)) => (year, month(first)?),
            // Excel writes May 2028 as `May-28`.
            (None, None) if cell.contains('-') && second.len() == 2 => {
                (2000 + second.parse::<i16>().ok()?, month_called(first)?)
            }
            (None, None) => return None,
        },
        _ => return None,
    };
    let first = Date::new(year, month.try_into().ok()?, 1).ok()?;
    Some((first, first.last_of_month()))
}

/// Internal. Works out whether a list's dates start with the day or the month.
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
