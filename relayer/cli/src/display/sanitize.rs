//! Sanitises text that members wrote, so that it can't pass for the program's own output.
//!
//! Single-line values stay on one line, the lines of longer texts get a prefix, and invisible characters are made
//! visible. JSON output keeps the original text.

use folkmoot_rules::visible;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// The prefix for each line of a member's text.
const LINE_PREFIX: &str = "| ";
/// The fields that may have several lines.
const MULTILINE_FIELDS: [&str; 5] = ["text", "reason", "duties", "note", "answer"];

/// Sanitises a name, a title or any other single-line value.
pub fn line(text: &str) -> String {
    visible(text, false)
}

/// Sanitises text that continues a line of the program's output. Every further line gets the prefix.
pub fn inline_text(text: &str) -> String {
    visible(text, true).replace('\n', &format!("\n{LINE_PREFIX}"))
}

/// Sanitises a block of text. Every line gets the prefix.
pub fn text(text: &str) -> String {
    format!("{LINE_PREFIX}{}", inline_text(text))
}

/// Returns a copy of a contract's response with every string sanitised.
pub fn sanitized<T: Serialize + DeserializeOwned + Clone>(view: &T) -> T {
    let sanitized = serde_json::to_value(view).map(|value| sanitize_value(value, false));
    // The view was parsed from JSON, so this round trip should succeed.
    sanitized
        .and_then(serde_json::from_value)
        .unwrap_or_else(|_| view.clone())
}

fn sanitize_value(value: Value, multiline: bool) -> Value {
    match value {
        Value::String(one) if multiline => Value::String(inline_text(&one)),
        Value::String(one) => Value::String(line(&one)),
        Value::Array(all) => all
            .into_iter()
            .map(|one| sanitize_value(one, multiline))
            .collect(),
        Value::Object(fields) => fields
            .into_iter()
            .map(|(name, value)| {
                let multiline = MULTILINE_FIELDS.contains(&name.as_str());
                (name, sanitize_value(value, multiline))
            })
            .collect(),
        other => other,
    }
}
