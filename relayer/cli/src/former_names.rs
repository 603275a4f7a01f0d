//! Repeats renamed fields of the contract's answers under their former names, for scripts that read `--json` output.
//!
//! Charters are left alone: people edit them and read them back in, and two names for one setting could disagree.

use serde::ser::Error as _;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value};

/// Today's name and the former one.
const RENAMED: [(&str, &str); 7] = [
    ("ballot_options", "slate"),
    ("concerned_objections", "concerned_blocks"),
    ("max_lead_time", "longest_lead"),
    ("max_objections", "blocks_allowed"),
    ("max_stand_asides", "stand_asides_allowed"),
    ("min_seats", "least_seats"),
    ("min_yes", "least_yes"),
];

/// For `#[serde(serialize_with)]` on a view of a proposal, a group or its admission conditions.
pub fn add<S: Serializer>(view: &impl Serialize, serializer: S) -> Result<S::Ok, S::Error> {
    let mut value = serde_json::to_value(view).map_err(S::Error::custom)?;
    visit(&mut value);
    value.serialize(serializer)
}

fn visit(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(visit),
        Value::Object(fields) => {
            fields.values_mut().for_each(visit);
            repeat(fields);
        }
        _ => {}
    }
}

fn repeat(fields: &mut Map<String, Value>) {
    for (name, former) in RENAMED {
        if let Some(value) = fields.get(name).cloned() {
            fields.insert(former.to_owned(), value);
        }
    }
    if let Some(Value::Object(condition)) = fields.get_mut("lead_time")
        && let Some(max) = condition.get("max").cloned()
    {
        condition.insert("longest".to_owned(), max);
    }
    // `course` was `consent` with `rounds` inside it.
    if let (Some(Value::Object(consent)), Some(rounds)) =
        (fields.get("consent"), fields.get("rounds"))
    {
        let mut course = consent.clone();
        course.insert("rounds".to_owned(), rounds.clone());
        fields.insert("course".to_owned(), course.into());
    }
}
