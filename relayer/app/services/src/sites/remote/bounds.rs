//! Caps the numbers in a partner's summaries, so that pages can add them up without overflow.

use serde_json::Value;

use super::items::Item;
use crate::links::json::from_json;

/// Above every handle. The weights that fit in one item add up to less than `u64::MAX`.
const MAX_NUMBER: u64 = 1 << 49;
/// For fields with 32 bits.
const MAX_COUNT: u64 = 1 << 24;
/// The end of the year 9999, in Unix seconds.
pub(super) const MAX_TIME: u64 = 253_402_300_799;
/// The amounts that fit in one link's items add up to less than `u128::MAX`.
const MAX_AMOUNT_DIGITS: usize = 30;

/// Parses a summary, and replaces each number that is too large with its limit.
pub(super) fn parse(json: &str) -> Option<Item> {
    let mut value: Value = from_json(json)?;
    cap("", &mut value);
    from_json(&value.to_string())
}

fn cap(key: &str, value: &mut Value) {
    match value {
        // A hash covers a proposal's content, so it must stay as it is.
        Value::Object(_) if matches!(key, "content" | "earlier") => {}
        Value::Object(fields) => {
            for (name, field) in fields {
                cap(name, field);
            }
        }
        Value::Array(items) => {
            for item in items {
                cap(key, item);
            }
        }
        Value::Number(number) => {
            let limit = limit_of(key);
            if number.as_u64().is_some_and(|number| number > limit) {
                *number = limit.into();
            }
        }
        Value::String(text) if is_amount(key) && text.len() > MAX_AMOUNT_DIGITS => {
            *text = "9".repeat(MAX_AMOUNT_DIGITS);
        }
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}

fn limit_of(key: &str) -> u64 {
    match key {
        "seats" | "version" | "revision" | "charter_version" => MAX_COUNT,
        "at" | "since" | "from" | "until" | "deadline" => MAX_TIME,
        _ if key.ends_with("_at") || key.ends_with("_until") => MAX_TIME,
        _ => MAX_NUMBER,
    }
}

fn is_amount(key: &str) -> bool {
    matches!(
        key,
        "amount" | "balance" | "paid_in" | "requested" | "opening" | "shares" | "put_in" | "total"
    )
}
