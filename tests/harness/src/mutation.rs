//! Changes one value of a JSON document, for fuzzing parsers.

use proptest::prelude::{Strategy, any};
use proptest::sample::Index;
use serde_json::Value;

/// Selects a value, and what happens to it.
pub type Change = (Index, Index);

pub fn change() -> impl Strategy<Value = Change> {
    any::<Change>()
}

fn pointers(value: &Value, path: String, found: &mut Vec<String>) {
    for (key, field) in value.as_object().into_iter().flatten() {
        let key = key.replace('~', "~0").replace('/', "~1");
        pointers(field, format!("{path}/{key}"), found);
    }
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        pointers(item, format!("{path}/{index}"), found);
    }
    found.push(path);
}

/// Mostly keeps the value's type, so that the result gets past the parser.
pub fn mutate(mut json: Value, (place, how): Change) -> Value {
    let mut paths = Vec::new();
    pointers(&json, String::new(), &mut paths);
    match json.pointer_mut(place.get::<String>(&paths)).unwrap() {
        Value::Number(number) => {
            *number = (*how.get(&[0, 1, 2, 9, 255, u32::MAX.into(), u64::MAX])).into();
        }
        Value::Bool(flag) => *flag = !*flag,
        Value::String(text) => *text = other_text(text, how),
        Value::Array(items) if !items.is_empty() => {
            let length = how.index(2 * items.len() + 1);
            *items = items.iter().cycle().take(length).cloned().collect();
        }
        other => *other = Value::Null,
    }
    json
}

fn other_text(text: &str, how: Index) -> String {
    let length = text.chars().count();
    let start: String = text.chars().take(how.index(length + 1)).collect();
    let rest: String = text.chars().skip(start.chars().count() + 1).collect();
    let others = [
        String::new(),
        u128::MAX.to_string(),
        format!("{start}0{rest}"),
        format!("{start}\u{0}<b>é{rest}"),
        text.repeat(40),
        start,
    ];
    others[how.index(997) % others.len()].clone()
}
