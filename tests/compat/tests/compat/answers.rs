//! Compares a response from the current code with the one that a release gave to the same request.

use std::mem::discriminant;

use serde::Deserialize;
use serde_json::{Value, json};

/// Fields whose values differ between two runs on the same data, or between releases by design.
const VOLATILE: [&str; 3] = ["now", "contract", "checksum"];
/// Fields that hold the outcome of a request or a vote.
const OUTCOMES: [&str; 9] = [
    "state", "status", "outcome", "carried", "ready", "done", "founded", "yes", "no",
];

/// How closely two responses must agree. New fields are always allowed.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "snake_case")]
pub enum Compare {
    /// The response shows stored data, so every value must be equal.
    Values,
    /// Each field has the same type, and outcomes are equal. Hashes, times and wording may differ.
    Shape,
}

impl Compare {
    pub fn differences(self, path: &str, old: &Value, new: &Value) -> Vec<String> {
        match (old, new) {
            (Value::Object(old), Value::Object(new)) => {
                let fields = old.iter().flat_map(|(name, old)| {
                    let path = format!("{path}.{name}");
                    match new.get(name) {
                        Some(new) => self.of_field(name, old).differences(&path, old, new),
                        None => vec![format!("{path} is gone")],
                    }
                });
                fields.collect()
            }
            (Value::Array(old), Value::Array(new)) => {
                let path = format!("{path}[]");
                let pairs = old.iter().zip(new);
                let mut found: Vec<String> = pairs
                    .flat_map(|(old, new)| self.differences(&path, old, new))
                    .collect();
                if (self == Self::Values && new.len() < old.len())
                    || (new.is_empty() && !old.is_empty())
                {
                    found.push(format!(
                        "{path} has {} items instead of {}",
                        new.len(),
                        old.len()
                    ));
                }
                found
            }
            (Value::Null, _) if self == Self::Shape => Vec::new(),
            _ if old == new || (self == Self::Shape && discriminant(old) == discriminant(new)) => {
                Vec::new()
            }
            _ => vec![format!("{path} is {new} instead of {old}")],
        }
    }

    fn of_field(self, name: &str, value: &Value) -> Self {
        if VOLATILE.contains(&name) {
            Self::Shape
        } else if OUTCOMES.contains(&name) && !value.is_object() {
            Self::Values
        } else {
            self
        }
    }
}

#[test]
fn lost_fields_and_rows_and_other_outcomes_are_noticed() {
    let old =
        json!({ "gone": 1, "hash": "a", "now": 1, "rows": [1, 2], "status": "open", "type": 1 });
    let new =
        json!({ "added": 1, "hash": "b", "now": 2, "rows": [1], "status": "passed", "type": "1" });
    let gone = ".gone is gone";
    let (status, kind) = (
        r#".status is "passed" instead of "open""#,
        r#".type is "1" instead of 1"#,
    );
    assert_eq!(
        Compare::Shape.differences("", &old, &new),
        [gone, status, kind]
    );
    let (hash, rows) = (
        r#".hash is "b" instead of "a""#,
        ".rows[] has 1 items instead of 2",
    );
    assert_eq!(
        Compare::Values.differences("", &old, &new),
        [gone, hash, rows, status, kind]
    );
}
