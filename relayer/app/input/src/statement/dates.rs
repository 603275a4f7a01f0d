//! Reads dates, and works out whether a file puts the day, the month or the year first.

use jiff::civil::Date;

use super::context::{Books, Stop};
use super::layout::DateOrder;
use super::outcome::{Doubt, ReadError};
use crate::fold::{is_listed, words};

const ORDERS: [DateOrder; 3] = [
    DateOrder::DayFirst,
    DateOrder::MonthFirst,
    DateOrder::YearFirst,
];
/// Any start of three letters or more counts, if only one month has it.
const MONTHS: [&str; 12] = [
    "january enero janvier januar januari janner gennaio janeiro",
    "february febrero fevrier februar februari febbraio fevereiro",
    "march marzo mars marz maerz mrz maart mrt marco marts",
    "april abril avril aprile",
    "may mayo mai mei maggio maio maj",
    "june junio juin juni giugno junho",
    "july julio juillet juli luglio julho",
    "august agosto aout augustus augusti",
    "september septiembre setiembre septembre settembre setembro",
    "october octubre octobre oktober ottobre outubro",
    "november noviembre novembre novembro",
    "december diciembre decembre dezember dicembre dezembro desember",
];
/// Words that may appear in a date and don't change it.
const FILLERS: &str = "st nd rd th er of de del at t r г 年 月 日 년 월 일 mon tue tues wed thu thur thurs fri sat sun \
    monday tuesday wednesday thursday friday saturday sunday lunes martes miercoles jueves viernes sabado domingo \
    mo di mi do fr sa so";
/// Where these currencies are used, `27.01.31` may well start with the year.
const YEAR_FIRST_CURRENCIES: &str = "CNY HUF JPY KRW SEK TWD";
const MAX_LENGTH: usize = 48;

/// A date as it is written, before its order is known.
#[derive(Debug, Clone, Copy)]
pub enum Written {
    /// The year, month and day are evident.
    Evident([i16; 3]),
    Numbers {
        numbers: [i16; 3],
        has_dots: bool,
    },
}

impl Written {
    /// Returns `None` unless the whole cell is a date in some order. A time of day may follow it.
    pub fn parse(cell: &str) -> Option<Self> {
        let is_digit = |character: char| character.is_ascii_digit();
        if cell.len() > MAX_LENGTH || cell.len() < 6 || !cell.contains(is_digit) {
            return None;
        }
        let day = match (cell.split_once(':'), cell.split_once(' ')) {
            (Some((before, _)), _) => before.trim_end_matches(is_digit),
            // A time such as `12.30`.
            (_, Some((day, time))) if day.len() >= 8 && !time.contains(char::is_alphabetic) => day,
            _ => cell,
        };
        let written = Self::of_day(day)?;
        let mut orders = ORDERS.into_iter();
        orders
            .find_map(|order| written.date(order))
            .map(|_| written)
    }

    fn of_day(day: &str) -> Option<Self> {
        let words = words(day);
        let mut numbers = Vec::new();
        let mut month = None;
        for word in &words {
            if word.bytes().all(|byte| byte.is_ascii_digit()) {
                numbers.push(word.as_str());
            } else if !is_listed(FILLERS, word) {
                month = Some(month_called(word)?);
            }
        }
        let number = |digits: &str| digits.parse::<i16>().ok();
        let lengths: Vec<_> = numbers.iter().map(|digits| digits.len()).collect();
        let at = |index: usize| number(numbers[index]);
        match (month, &lengths[..]) {
            (Some(month), [4, 1 | 2]) => Some(Self::Evident([at(0)?, month, at(1)?])),
            (Some(month), [1 | 2, 2 | 4]) => Some(Self::Evident([at(1)?, month, at(0)?])),
            (None, [4, 1 | 2, 1 | 2]) => Some(Self::Evident([at(0)?, at(1)?, at(2)?])),
            (None, [1 | 2, 1 | 2, 2 | 4]) if !day.contains(',') || day.contains('/') => {
                Some(Self::Numbers {
                    numbers: [at(0)?, at(1)?, at(2)?],
                    has_dots: day.contains('.'),
                })
            }
            (None, [8 | 12 | 14] | [8, 4 | 6]) if day.starts_with(numbers[0]) => {
                Self::of_digits(numbers[0])
            }
            _ => None,
        }
    }

    /// Reads `20270131` or `31012027`.
    fn of_digits(digits: &str) -> Option<Self> {
        let part = |start: usize, end: usize| digits[start..end].parse::<i16>().ok();
        let is_year = |year: i16| (1990..2100).contains(&year);
        if is_year(part(0, 4)?) && part(4, 6)? <= 12 {
            return Some(Self::Evident([part(0, 4)?, part(4, 6)?, part(6, 8)?]));
        }
        is_year(part(4, 8)?).then_some(Self::Numbers {
            numbers: [part(0, 2)?, part(2, 4)?, part(4, 8)?],
            has_dots: false,
        })
    }

    /// Returns the latest day that it can mean.
    pub fn latest(self) -> Option<Date> {
        let usual = [DateOrder::DayFirst, DateOrder::MonthFirst];
        usual.into_iter().filter_map(|order| self.date(order)).max()
    }

    pub fn date(self, order: DateOrder) -> Option<Date> {
        let [year, month, day] = match self {
            Self::Evident(parts) => parts,
            Self::Numbers { numbers, .. } => {
                let [first, second, third] = numbers;
                match order {
                    DateOrder::DayFirst => [third, second, first],
                    DateOrder::MonthFirst => [third, first, second],
                    DateOrder::YearFirst => numbers,
                }
            }
        };
        let year = match year {
            0..90 => 2000 + year,
            90..100 => 1900 + year,
            _ => year,
        };
        Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok()
    }
}

pub fn is_date(cell: &str) -> bool {
    Written::parse(cell).is_some()
}

pub(crate) fn month_called(word: &str) -> Option<i16> {
    let is_named = |names: &str| names.split(' ').any(|name| name.starts_with(word));
    let mut months = (1..).zip(MONTHS).filter(|(_, names)| is_named(names));
    let (month, _) = months.next()?;
    (word.len() >= 3 && months.next().is_none()).then_some(month)
}

/// The dates of a file in one order.
#[derive(Clone)]
struct Candidate {
    order: DateOrder,
    dates: Vec<Date>,
}

impl Candidate {
    fn is_in_order(&self) -> bool {
        self.dates.is_sorted() || self.dates.iter().rev().is_sorted()
    }

    fn is_within_a_year(&self) -> bool {
        let span = self.dates.iter().max().zip(self.dates.iter().min());
        span.is_none_or(|(last, first)| (*last - *first).get_days() < 365)
    }
}

/// Keeps the candidates that pass a test, unless none does.
fn prefer(candidates: &mut Vec<Candidate>, test: impl Fn(&Candidate) -> bool) {
    if candidates.iter().any(&test) {
        candidates.retain(test);
    }
}

/// Reads the cells of the date column, each with its line. `others` are the file's other dates, such as value dates.
///
/// `order` is used if the dates fit it, and don't contradict it. It is set if the dates show their order.
pub fn read_all(
    cells: &[(usize, &str)],
    others: &[Written],
    books: Books<'_>,
    order: &mut Option<DateOrder>,
) -> Result<Vec<Date>, Stop> {
    let written = cells.iter().map(|(line, cell)| {
        Written::parse(cell).ok_or_else(|| ReadError::Date {
            line: *line,
            cell: (*cell).to_owned(),
        })
    });
    let written = written.collect::<Result<Vec<_>, _>>()?;
    let in_order = |order| {
        let dates = written.iter().map(|one| one.date(order));
        let dates = dates.collect::<Option<_>>()?;
        Some(Candidate { order, dates })
    };
    let mut candidates: Vec<_> = ORDERS.into_iter().filter_map(in_order).collect();
    let given = candidates.iter().find(|one| Some(one.order) == *order);
    let given = given.cloned();
    narrow(&mut candidates, &written, others, books);
    if let Some(given) = given {
        // A remembered order may be another bank's, so ask if only a different one keeps the rows in order.
        let is_doubtful = !books.is_correction && !given.is_in_order();
        candidates.retain(|one| is_doubtful && one.is_in_order());
        candidates.insert(0, given);
    }
    let Some(first) = candidates.first() else {
        return Err(first_misfit(cells, &written).into());
    };
    let is_disputed =
        |row: &usize| (candidates.iter()).any(|one| one.dates[*row] != first.dates[*row]);
    if let Some(row) = (0..cells.len()).find(is_disputed) {
        let choices = (candidates.iter()).map(|one| (one.order, one.dates[row].to_string()));
        return Err(Stop::Ask(Doubt::DateOrder {
            cell: cells[row].1.to_owned(),
            choices: choices.collect(),
        }));
    }
    if let Some(row) = (first.dates.iter()).position(|date| !books.is_plausible(*date)) {
        let (line, cell) = (cells[row].0, cells[row].1.to_owned());
        return Err(ReadError::DateRange { line, cell }.into());
    }
    if candidates.len() == 1 {
        *order = Some(first.order);
    }
    Ok(first.dates.clone())
}

fn narrow(
    candidates: &mut Vec<Candidate>,
    written: &[Written],
    others: &[Written],
    books: Books<'_>,
) {
    let has_dots =
        (written.iter()).any(|one| matches!(one, Written::Numbers { has_dots: true, .. }));
    // No country writes the month first with dots.
    prefer(candidates, |one| {
        !has_dots || one.order != DateOrder::MonthFirst
    });
    // A two-digit year is rarely first. It is considered only if that makes the statement shorter or more recent.
    let is_usual = |one: &Candidate| one.order != DateOrder::YearFirst;
    let usual = || candidates.iter().filter(|one| is_usual(one));
    let is_any_short = usual().any(Candidate::is_within_a_year);
    let latest = usual().flat_map(|one| one.dates.iter().copied()).max();
    let may_be_recent = !has_dots || is_listed(YEAR_FIRST_CURRENCIES, books.currency);
    prefer(candidates, |one| {
        let is_recent = may_be_recent && one.dates.iter().copied().max() > latest;
        let is_plausible = || one.dates.iter().all(|date| books.is_plausible(*date));
        is_usual(one) || one.is_within_a_year() && (!is_any_short || is_recent) && is_plausible()
    });
    if !is_any_short {
        prefer(candidates, |one| !is_usual(one) && one.is_within_a_year());
    }
    prefer(candidates, |one| {
        one.dates.iter().all(|date| books.is_plausible(*date))
    });
    prefer(candidates, |one| {
        others.iter().all(|other| other.date(one.order).is_some())
    });
    prefer(candidates, Candidate::is_in_order);
}

/// Names the first date that doesn't fit the order of those before it.
fn first_misfit(cells: &[(usize, &str)], written: &[Written]) -> ReadError {
    let misfit = |order| written.iter().position(|one| one.date(order).is_none());
    let row = ORDERS.into_iter().filter_map(misfit).max();
    let (line, cell) = cells[row.unwrap_or_default()];
    ReadError::Date {
        line,
        cell: cell.to_owned(),
    }
}
