//! Compares a release's answer with the current one.

use folkmoot_api::error::with_sentence;
use serde_json::{Map, Value};

/// The fields and variants that release f30740b renamed.
const RENAMED: [(&str, &str); 11] = [
    ("at_least", "min_ballots"),
    ("blocks_allowed", "max_objections"),
    ("concerned_blocks", "concerned_objections"),
    ("course", "consent"),
    ("least_blocks", "min_height_delta"),
    ("least_seats", "min_seats"),
    ("least_yes", "min_yes"),
    ("longest", "max"),
    ("longest_lead", "max_lead_time"),
    ("slate", "ballot_options"),
    ("stand_asides_allowed", "max_stand_asides"),
];

/// Lists each value of the released answer that the current answer lacks. The current answer may have more fields.
pub fn differences(path: &str, released: &Value, current: &Value) -> Vec<String> {
    match (released, current) {
        (Value::Object(released), Value::Object(current)) => modernise(released)
            .iter()
            .flat_map(|(name, value)| {
                let current = current.get(name).unwrap_or(&Value::Null);
                differences(&format!("{path}.{name}"), value, current)
            })
            .collect(),
        (Value::Array(released), Value::Array(current)) if released.len() == current.len() => {
            let pairs = released.iter().zip(current).enumerate();
            pairs
                .flat_map(|(index, (old, new))| differences(&format!("{path}[{index}]"), old, new))
                .collect()
        }
        _ if is_simulator_error(released) && is_simulator_error(current) => Vec::new(),
        _ if released == current => Vec::new(),
        // A failure after the upgrade is stored as its code.
        (Value::String(sentence), Value::String(code))
            if path.ends_with(".failure") && with_sentence(code) == *sentence =>
        {
            Vec::new()
        }
        _ => vec![format!("{path} was {released} and is {current}")],
    }
}

/// The text of a cw-multi-test error depends on `RUST_BACKTRACE` and on the build, so only its presence is compared.
fn is_simulator_error(value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default();
    text.starts_with("StdError(InnerError { backtrace:")
}

/// Applies the changes that release f30740b made to answers, and drops the contract's version.
fn modernise(released: &Map<String, Value>) -> Map<String, Value> {
    let mut fields = released.clone();
    if fields.contains_key("charter_version") {
        fields.remove("contract");
    }
    let course = fields.get_mut("course").and_then(Value::as_object_mut);
    if let Some(rounds) = course.and_then(|course| course.remove("rounds")) {
        fields.insert("rounds".to_owned(), rounds);
    }
    for name in ["held_until", "last_cycle"] {
        if let Some(value) = fields.get_mut(name).filter(|value| **value == 0) {
            *value = Value::Null;
        }
    }
    // A ratification has no translation any more, and a treasury omits denominations with nothing to show.
    if fields
        .get("origin")
        .is_some_and(|origin| !origin["review"].is_null())
    {
        fields.remove("translation");
    }
    if let Some(Value::Array(sums)) = fields.get_mut("sums") {
        sums.retain(|sum| {
            ["balance", "given", "paid"]
                .iter()
                .any(|part| sum[part]["amount"] != "0")
        });
    }
    for (old, new) in RENAMED {
        if let Some(value) = fields.remove(old) {
            fields.insert(new.to_owned(), value);
        }
    }
    fields
}
