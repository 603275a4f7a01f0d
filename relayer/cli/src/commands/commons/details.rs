//! Lays out a record's details as an indented outline.

use chrono::{DateTime, Utc};
use folkmoot_commons::{Money, Uuid};
use serde::Deserialize;
use serde_json::Value;

use crate::display;

/// The fields that hold a time. Other text may look like one, and stays as it was written.
const TIME_FIELDS: [&str; 2] = ["start", "end"];
/// The fields that members write freely. An id in them is not replaced by a name.
const TEXT_FIELDS: [&str; 7] = [
    "name",
    "title",
    "description",
    "purpose",
    "need",
    "reason",
    "work",
];

pub(super) fn when(at: DateTime<Utc>) -> String {
    display::instant(at.timestamp().cast_unsigned())
}

/// Returns a line for each field that has a value. `name` gives a cooperative's name, or else the ID.
pub fn outline(details: &Value, name: &dyn Fn(&Uuid) -> String) -> Vec<String> {
    let fields = details.as_object().into_iter().flatten();
    fields
        .flat_map(|(key, value)| field(key, value, name))
        .collect()
}

fn field(key: &str, value: &Value, name: &dyn Fn(&Uuid) -> String) -> Vec<String> {
    let label = key
        .parse()
        .map_or_else(|_| key.replace('_', " "), |id| name(&id));
    let items = value
        .as_array()
        .map_or(std::slice::from_ref(value), Vec::as_slice);
    let lines = |item| match inline(key, item, name) {
        Some(text) if text.is_empty() => Vec::new(),
        Some(text) => vec![format!("{label}: {text}")],
        None => section(&label, &outline(item, name)),
    };
    items.iter().flat_map(lines).collect()
}

fn section(label: &str, lines: &[String]) -> Vec<String> {
    let heading = lines.first().map(|_| format!("{label}:"));
    let body = lines.iter().map(|line| format!("  {line}"));
    heading.into_iter().chain(body).collect()
}

/// Formats a value that fits on one line.
fn inline(key: &str, value: &Value, name: &dyn Fn(&Uuid) -> String) -> Option<String> {
    Some(match value {
        Value::Null => String::new(),
        Value::Bool(is_set) => if *is_set { "yes" } else { "no" }.to_owned(),
        Value::String(text)
            if TIME_FIELDS.contains(&key)
                && let Ok(at) = text.parse() =>
        {
            when(at)
        }
        Value::String(text)
            if !TEXT_FIELDS.contains(&key)
                && let Ok(id) = text.parse() =>
        {
            name(&id)
        }
        Value::String(text) => display::line(text),
        Value::Number(_) | Value::Array(_) => display::line(&value.to_string()),
        Value::Object(_) => Money::deserialize(value).ok()?.to_string(),
    })
}
