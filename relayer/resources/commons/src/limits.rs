//! Size limits, and the checks that apply them to text input.

use serde::Serialize;
use serde_json::{Value, json};

use crate::{Refusal, ensure};

/// The maximum length of a name or a title, in bytes.
pub const MAX_NAME: usize = 200;

/// The maximum length of any other text, in bytes.
pub const MAX_TEXT: usize = 4_000;

/// The most entries in a list, and the most bookings in a series.
pub const MAX_LIST: usize = 60;

/// The maximum total length of the texts in a fact, in bytes.
const MAX_FACT: usize = 16_000;

pub(crate) fn check_name(what: &str, name: &str) -> Result<(), Refusal> {
    ensure!(!name.trim().is_empty(), Invalid, "field-empty", what);
    ensure!(
        name.len() <= MAX_NAME,
        Invalid,
        "field-too-long",
        what,
        bytes = name.len(),
        limit = MAX_NAME
    );
    ensure!(
        folkmoot_rules::visible(name, false) == name,
        Invalid,
        "field-not-one-line",
        what
    );
    Ok(())
}

/// Checks every text and list in a member's input against the limits. It walks the JSON, so no field can be forgotten.
pub(crate) fn check_input(input: &impl Serialize) -> Result<(), Refusal> {
    let bytes = measure("data", &json!(input))?;
    ensure!(
        bytes <= MAX_FACT,
        Invalid,
        "fields-too-long",
        bytes,
        limit = MAX_FACT
    );
    Ok(())
}

fn measure(what: &str, value: &Value) -> Result<usize, Refusal> {
    match value {
        // Calendar programs end their lines with CRLF.
        Value::String(text) if what == "rrule" && text.contains("\r\n") => {
            measure(what, &text.replace('\r', "").into())
        }
        Value::String(text) => {
            ensure!(
                text.len() <= MAX_TEXT,
                Invalid,
                "field-too-long",
                what,
                bytes = text.len(),
                limit = MAX_TEXT
            );
            ensure!(
                folkmoot_rules::visible(text, true) == *text,
                Invalid,
                "field-with-control-character",
                what
            );
            Ok(text.len())
        }
        Value::Array(list) => {
            ensure!(
                list.len() <= MAX_LIST,
                Invalid,
                "list-too-long",
                what,
                entries = list.len(),
                max_list = MAX_LIST
            );
            list.iter().map(|one| measure(what, one)).sum()
        }
        Value::Object(fields) => fields.iter().map(|(name, one)| measure(name, one)).sum(),
        _ => Ok(0),
    }
}
