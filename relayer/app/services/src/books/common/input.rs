//! Checks the texts, amounts and dates that callers put into the books.

use folkmoot_detail::{Detail, detail};
use folkmoot_rules::visible;
use folkmoot_words::say;
use jiff::civil::Date;

use super::iban::wrong_iban;
use crate::base::context::Context;
use crate::base::error::Error;

/// The longest bank details, in bytes.
pub const MAX_DETAILS: usize = 500;
/// The longest explanation of a payment, in bytes.
pub const MAX_TEXT: usize = 4_000;
/// The largest receipt, in bytes.
pub const MAX_RECEIPT: usize = 2_000_000;
/// Statements are compared in signed 64-bit numbers.
const MAX_AMOUNT: u64 = i64::MAX.cast_unsigned();

pub(crate) fn invalid(detail: impl Into<Detail>) -> Error {
    Error::invalid("refused").because(detail)
}

/// Checks a required line of text.
pub(crate) fn check_line(field: &str, text: &str, limit: usize) -> Result<(), Error> {
    if text.trim().is_empty() || text.contains('\n') {
        return Err(invalid(detail!("text-not-one-line", what = field)));
    }
    check_text(field, text, limit)
}

pub(crate) fn check_text(field: &str, text: &str, limit: usize) -> Result<(), Error> {
    let bytes = text.len();
    if bytes > limit {
        return Err(invalid(detail!(
            "text-too-long",
            what = field,
            bytes,
            limit
        )));
    }
    if visible(text, true) != text {
        return Err(invalid(detail!("text-invisible", what = field)));
    }
    Ok(())
}

/// Checks the text that says where to send money.
pub(crate) fn check_bank_details(cx: Context<'_>, details: &str) -> Result<(), Error> {
    check_text("text of the bank details", details, MAX_DETAILS)?;
    match iban_fault(cx, details) {
        Some(fault) => Err(Error::invalid("wrong-iban").because(fault)),
        None => Ok(()),
    }
}

/// Returns a sentence that points out a mistyped IBAN.
pub fn iban_fault(cx: Context<'_>, details: &str) -> Option<String> {
    let iban = cx.words.foreign(&wrong_iban(details)?);
    Some(say!(cx.words, "fault-iban", iban = iban))
}

pub(crate) fn check_amount(amount: u64) -> Result<(), Error> {
    match amount {
        1..=MAX_AMOUNT => Ok(()),
        _ => Err(invalid(detail!(
            "amount-out-of-range",
            amount,
            limit = MAX_AMOUNT
        ))),
    }
}

/// Returns the day of a Unix time in the context's zone. Reports, downloads and statements use the group's.
pub fn date_of(cx: Context<'_>, at: u64) -> Date {
    let instant = jiff::Timestamp::from_second(at.cast_signed()).unwrap_or_default();
    cx.words.zone.to_datetime(instant).date()
}

/// Parses a date from 1970 up to today.
pub fn past_date(cx: Context<'_>, text: &str) -> Option<Date> {
    let allowed = date_of(cx, 0)..=date_of(cx, cx.now());
    text.parse()
        .ok()
        .filter(|date: &Date| allowed.contains(date))
}

/// Parses the day from which a rate of dues applies. The error is a sentence.
pub fn first_day_of_dues(cx: Context<'_>, text: &str) -> Result<Date, String> {
    day_of_dues(cx, text, 10)
}

/// Parses a day that is at most so many years ago, and at most two years ahead. The error is a sentence.
pub(crate) fn day_of_dues(cx: Context<'_>, text: &str, years_back: i16) -> Result<Date, String> {
    let year = date_of(cx, cx.now()).year();
    let years = year - years_back..=year + 2;
    let day = text.parse::<Date>().ok();
    day.filter(|day| years.contains(&day.year()))
        .ok_or_else(|| {
            say!(
                cx.words,
                "fault-dues-day",
                day = cx.words.quoted(text),
                first = years.start().to_string(),
                last = years.end().to_string()
            )
        })
}

/// Returns a caller's date, or today if there is none.
pub(crate) fn checked_date(cx: Context<'_>, text: Option<&str>) -> Result<Date, Error> {
    let today = date_of(cx, cx.now());
    let Some(text) = text else {
        return Ok(today);
    };
    past_date(cx, text).ok_or_else(|| {
        invalid(detail!(
            "date-out-of-range",
            date = format!("{text:?}"),
            today
        ))
    })
}
