//! Compares the last release's `schema/` folder with today's, which other tests keep equal to the code.
//!
//! Fields are compared by their path from the root, so a type may be renamed or moved.

mod breaks;
mod comparison;
mod outline;

use std::collections::BTreeSet;

use serde_json::Value;

use self::comparison::{Direction, compare_routes, compare_schemas};
use crate::release::{Release, repository};

#[test]
fn released_messages_answers_events_and_routes_are_kept() {
    let release = Release::latest();
    let mut breaks = Vec::new();
    for file in release.files("schema") {
        let today = std::fs::read_to_string(repository().join(&file)).unwrap();
        let found = compare_files(&file, &release.text(&file), &today);
        breaks.extend(found.iter().map(|found| format!("{file}: {found}")));
    }
    release.assert_kept("schemas", breaks);
}

fn compare_files(file: &str, old: &str, new: &str) -> Vec<String> {
    if !file.ends_with(".json") {
        let gone = &declarations(old) - &declarations(new);
        return gone.iter().map(|line| format!("{line} is gone")).collect();
    }
    let [old, new] = [old, new].map(|text| serde_json::from_str::<Value>(text).unwrap());
    match file.rsplit('/').next().unwrap() {
        "openapi.json" => [Direction::Sent, Direction::Received]
            .map(|direction| compare_routes(&old, &new, direction))
            .concat(),
        "answers.json" => compare_each(&old, &new, |old, new| {
            compare_schemas(old, new, Direction::Received)
        }),
        "events.json" => compare_each(&old, &new, |old, new| {
            let gone = items(old).filter(|name| !items(new).any(|kept| kept == *name));
            gone.map(|name| format!(" attribute {name} is gone"))
                .collect()
        }),
        "permissions.json" => compare_each(&old, &new, |old, new| {
            (old != new)
                .then(|| format!(" is for {new} instead of {old}"))
                .into_iter()
                .collect::<Vec<_>>()
        }),
        "asyncapi.json" => compare_each(&old["channels"], &new["channels"], |_, _| Vec::new()),
        _ => compare_schemas(&old, &new, Direction::Sent),
    }
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn compare_each(
    old: &Value,
    new: &Value,
    compare: impl Fn(&Value, &Value) -> Vec<String>,
) -> Vec<String> {
    let breaks = members(old).flat_map(|(name, old)| {
        let found = new
            .get(name)
            .map_or_else(|| vec![" is gone".to_owned()], |new| compare(old, new));
        found.into_iter().map(move |found| format!("{name}{found}"))
    });
    breaks.collect()
}

/// The lines of a Protocol Buffers or GraphQL schema, each with the block that it is in.
fn declarations(schema: &str) -> BTreeSet<String> {
    let (mut lines, mut block) = (BTreeSet::new(), "");
    for line in schema.split("\"\"\"").step_by(2).flat_map(str::lines) {
        let line = line.split("//").next().unwrap().trim();
        if line.ends_with('{') {
            block = line;
        } else if line == "}" {
            block = "";
        } else if !line.is_empty() {
            lines.insert(format!("{block} {line}"));
        }
    }
    lines
}
