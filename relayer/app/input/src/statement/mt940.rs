//! Reads SWIFT's MT940 statements.

use jiff::civil::Date;

use super::accounts::{Part, checked_date};
use super::context::Books;
use super::outcome::{ReadError, Transaction};

/// A line of details that is this long was wrapped, perhaps inside a word.
const FULL_LINE: usize = 65;
/// The keys of details in the form `/NAME/Ann Lee/REMI/Dues`.
const KEYS: [&str; 16] = [
    "ADDR", "BENM", "BIC", "CNTP", "CSID", "EREF", "IBAN", "ID", "ISDT", "MARF", "NAME", "ORDP",
    "PURP", "REMI", "RTRN", "TRTP",
];

struct Field<'a> {
    line: usize,
    tag: &'a str,
    lines: Vec<&'a str>,
}

pub(crate) fn is_mt940(text: &str) -> bool {
    let has = |tags: &[&str]| (text.lines().filter_map(tagged)).any(|(tag, _)| tags.contains(&tag));
    has(&["20", "25"]) && has(&["60F", "60M", "61"])
}

/// Splits `:61:…` into its tag and its value.
fn tagged(line: &str) -> Option<(&str, &str)> {
    let line = line.rsplit_once("{4:").map_or(line, |(_, rest)| rest);
    let (tag, value) = line.trim_start().strip_prefix(':')?.split_once(':')?;
    let is_tag = match tag.as_bytes() {
        // A time that was wrapped, such as `:12:30`, isn't a tag.
        [b'2' | b'6' | b'8' | b'9', b'0'..=b'9', rest @ ..] => matches!(rest, [] | [b'A'..=b'Z']),
        _ => tag == "NS",
    };
    is_tag.then_some((tag, value))
}

fn fields(text: &str) -> Vec<Field<'_>> {
    let mut fields: Vec<Field<'_>> = Vec::new();
    for (line, content) in (1..).zip(text.lines()) {
        match (tagged(content), fields.last_mut()) {
            (Some((tag, value)), _) => fields.push(Field {
                line,
                tag,
                lines: vec![value],
            }),
            (None, Some(last)) => last.lines.push(content),
            (None, None) => {}
        }
    }
    fields
}

pub fn parse(text: &str, books: Books<'_>) -> Result<Vec<Part>, ReadError> {
    let mut parts = Vec::new();
    let mut account = "";
    let mut open: Option<Part> = None;
    let fields = fields(text);
    for (index, field) in fields.iter().enumerate() {
        let damaged = ReadError::Damaged { line: field.line };
        match field.tag {
            "25" => account = field.lines[0].trim(),
            "60F" | "60M" if open.is_some() => return Err(damaged),
            "60F" | "60M" => {
                let mut part = Part {
                    account: account.to_owned(),
                    ..Part::default()
                };
                part.opening = Some((field.line, balance(field, &mut part, books)?));
                open = Some(part);
            }
            "61" => {
                let part = open.as_mut().ok_or(damaged)?;
                let following = fields[index + 1..]
                    .iter()
                    .take_while(|next| matches!(next.tag, "86" | "NS"));
                let details: Vec<_> = following
                    .flat_map(|next| next.lines.iter().copied())
                    .collect();
                let transaction = transaction(field, &details, part, books)?;
                part.transactions.push(transaction);
            }
            "62F" | "62M" => {
                let mut part = open.take().ok_or(damaged)?;
                part.closing = Some((field.line, balance(field, &mut part, books)?));
                parts.push(part);
            }
            _ => {}
        }
    }
    match open {
        Some(_) => Err(ReadError::Damaged {
            line: text.lines().count(),
        }),
        None => Ok(parts),
    }
}

/// Reads `YYMMDD`. Banks date interest on 30 February, which becomes the month's last day.
fn date(digits: &str) -> Option<Date> {
    let month = Date::strptime("%y%m%d", format!("{}01", digits.get(..4)?)).ok()?;
    let day: i8 = digits.get(4..6)?.parse().ok()?;
    let day = if day == 29 || day == 30 {
        day.min(month.days_in_month())
    } else {
        day
    };
    month.with().day(day).build().ok()
}

/// Splits off the digits and the decimal comma at the start of a text.
fn split_amount(text: &str) -> (&str, &str) {
    let end = text.find(|one: char| !one.is_ascii_digit() && !",.".contains(one));
    text.split_at(end.unwrap_or(text.len()))
}

/// Reads `C270131EUR500,00`, and notes its day as the statement's last.
fn balance(field: &Field<'_>, part: &mut Part, books: Books<'_>) -> Result<i64, ReadError> {
    let value = field.lines[0].trim();
    let (Some(mark @ ("C" | "D")), Some(day), Some(currency), Some(rest)) = (
        value.get(..1),
        value.get(1..7),
        value.get(7..10),
        value.get(10..),
    ) else {
        return Err(ReadError::Damaged { line: field.line });
    };
    if !currency.bytes().all(|byte| byte.is_ascii_alphabetic()) {
        return Err(ReadError::Damaged { line: field.line });
    }
    part.note_currency(currency, books);
    part.last_day = date(day);
    let size = part.amount(field.line, split_amount(rest).0, books)?;
    Ok(if mark == "D" { -size } else { size })
}

/// Reads `2701140115C30,00NTRFNONREF`: the value date, perhaps the booking day, the direction and the amount.
fn transaction(
    field: &Field<'_>,
    details: &[&str],
    part: &Part,
    books: Books<'_>,
) -> Result<Transaction, ReadError> {
    let line = field.line;
    let damaged = || ReadError::Damaged { line };
    let value = field.lines.concat();
    let (dates, rest) = value.split_at(value.find(char::is_alphabetic).ok_or_else(damaged)?);
    let dates = dates.trim();
    let value_date = date(dates);
    // The booking day has no year, and may be on the other side of New Year.
    let booked = value_date.zip(dates.get(6..10)).and_then(|(near, day)| {
        let years = (near.year() - 1..=near.year() + 1)
            .filter_map(|year| date(&format!("{:02}{day}", year % 100)));
        years.min_by_key(|booked| (*booked - near).get_days().abs())
    });
    let day = checked_date(booked.or(value_date), line, dates, books)?;
    // `RC` reverses a credit, and `RD` a debit.
    let mut marks = [("RC", -1), ("RD", 1), ("C", 1), ("D", -1)].into_iter();
    let marked = marks.find_map(|(mark, sign)| Some((rest.strip_prefix(mark)?, sign)));
    let (rest, sign) = marked.ok_or_else(damaged)?;
    let (amount, references) = split_amount(rest.strip_prefix(char::is_alphabetic).unwrap_or(rest));
    let amount = sign * part.amount(line, amount, books)?;
    let (party, mut text) = describe(details);
    if text.trim().is_empty() {
        let (_, reference) = split_amount(rest.trim_start_matches(char::is_alphabetic));
        text = reference
            .get(4..)
            .unwrap_or_default()
            .replace("NONREF", " ");
    }
    // The customer's reference follows the type, and ends with its line or at the bank's own reference.
    let continued = value.len() - field.lines[0].len();
    let references = references
        .get(4..references.len().saturating_sub(continued))
        .unwrap_or_default();
    let reference = references.split("//").next().unwrap_or_default();
    let end_to_end = keyed_value(&details.concat(), "EREF").join("/");
    Ok(Transaction::new(day, amount, &party, &[&text])
        .with_reference(end_to_end.trim_end_matches('/'))
        .with_reference(reference))
}

/// Returns the party and the text of a transaction's details.
fn describe(lines: &[&str]) -> (String, String) {
    let joined = lines.concat();
    let separator = joined
        .trim_start_matches(|one: char| one.is_ascii_digit())
        .chars()
        .next();
    if let Some(separator @ ('?' | '>' | '~' | '<')) = separator {
        return numbered_details(&joined, separator);
    }
    if joined.starts_with('/')
        && ["/NAME/", "/REMI/", "/CNTP/"]
            .iter()
            .any(|key| joined.contains(key))
    {
        return keyed_details(&joined);
    }
    let mut text = String::new();
    for line in lines {
        text.push_str(line);
        // The first line shares its width with the tag.
        let is_wrapped = [FULL_LINE, FULL_LINE - ":86:".len()].contains(&line.chars().count());
        text.extend((!is_wrapped).then_some(' '));
    }
    (String::new(), text)
}

/// Reads `166?00GUTSCHRIFT?20Dues?32Ann Lee`. Each numbered part holds 27 characters.
fn numbered_details(details: &str, separator: char) -> (String, String) {
    let mut party = String::new();
    let mut text = String::new();
    let mut kind = "";
    for (number, value) in details
        .split(separator)
        .skip(1)
        .filter_map(|part| part.split_at_checked(2))
    {
        let target = match number.parse::<u8>() {
            Ok(32 | 33) => &mut party,
            Ok(20..=29 | 60..=63) => &mut text,
            Ok(0) => {
                kind = value;
                continue;
            }
            _ => continue,
        };
        target.push_str(value);
        target.extend((value.chars().count() < 27).then_some(' '));
    }
    let text = if text.trim().is_empty() { kind } else { &text };
    (party, text.replace("SVWZ+", " "))
}

fn keyed_value<'a>(details: &'a str, key: &str) -> Vec<&'a str> {
    let after = details.split('/').skip_while(|part| *part != key).skip(1);
    after.take_while(|part| !KEYS.contains(part)).collect()
}

fn keyed_details(details: &str) -> (String, String) {
    let value = |key: &str| keyed_value(details, key);
    // `CNTP` has the account, the bank and then the name.
    let party = value("NAME")
        .first()
        .or(value("CNTP").get(2))
        .copied()
        .unwrap_or_default();
    let mut text = value("REMI");
    text.retain(|part| !["", "USTD", "STRD", "CUR"].contains(part));
    (party.to_owned(), text.join("/"))
}
