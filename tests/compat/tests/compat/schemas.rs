//! Compares a release's `schema/` folder with today's, which other tests keep equal to the code.
//!
//! Fields are compared by their path from the root, so a type may be renamed or moved.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::release::{Release, repository};

/// Whether programs send the JSON or receive it.
#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Sent,
    Received,
}

/// A path, and something that a schema says about the value there.
type Facts = BTreeSet<(String, String)>;

const EXISTS: &str = "present";
const REQUIRED: &str = "required";
const NULLABLE: &str = "of type \"null\"";

#[test]
fn released_messages_answers_events_and_routes_are_kept() {
    for release in Release::all() {
        let mut breaks = Vec::new();
        for file in release.files("schema") {
            let today = std::fs::read_to_string(repository().join(&file)).unwrap();
            let found = compare_files(&file, &release.text(&file), &today);
            breaks.extend(found.iter().map(|found| format!("{file}: {found}")));
        }
        release.assert_kept("schemas", breaks);
    }
}

#[test]
fn a_change_is_judged_by_who_writes_the_json() {
    let old = json!({
        "required": ["a"],
        "properties": { "a": { "$ref": "#/definitions/A" }, "b": { "enum": ["x", "y"] }, "c": {} },
        "definitions": { "A": { "type": "integer" } },
    });
    let new = json!({
        "required": ["d"],
        "properties": { "a": { "type": ["integer", "null"] }, "b": { "enum": ["x", "z"] }, "d": {} },
    });
    let both = [".b is no longer possibly \"y\"", ".c is gone"];
    let compared = |direction| compare(&facts(&old, &old), &facts(&new, &new), direction);
    assert_eq!(
        compared(Direction::Sent),
        [both[0], both[1], ".d is required now"]
    );
    assert_eq!(
        compared(Direction::Received),
        [
            ".a is no longer required",
            both[0],
            both[1],
            ".a may be null now"
        ]
    );
}

fn compare_files(file: &str, old: &str, new: &str) -> Vec<String> {
    if !file.ends_with(".json") {
        let gone = &declarations(old) - &declarations(new);
        return gone.iter().map(|line| format!("{line} is gone")).collect();
    }
    let [old, new] = [old, new].map(|text| serde_json::from_str::<Value>(text).unwrap());
    match file.rsplit('/').next().unwrap() {
        "openapi.json" => compare_routes(&old, &new),
        "answers.json" => compare_each(&old, &new, |old, new| {
            compare(&facts(old, old), &facts(new, new), Direction::Received)
        }),
        "events.json" => compare_each(&old, &new, |old, new| {
            let gone = items(old).filter(|name| !items(new).any(|kept| kept == *name));
            gone.map(|name| format!(" attribute {name} is gone"))
                .collect()
        }),
        "permissions.json" => compare_each(&old, &new, |old, new| {
            Vec::from_iter((old != new).then(|| format!(" is for {new} instead of {old}")))
        }),
        "asyncapi.json" => compare_each(&old["channels"], &new["channels"], |_, _| Vec::new()),
        _ => compare(&facts(&old, &old), &facts(&new, &new), Direction::Sent),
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

fn compare_routes(old: &Value, new: &Value) -> Vec<String> {
    let [sent, received] = [Direction::Sent, Direction::Received].map(|direction| {
        compare(
            &route_facts(old, direction),
            &route_facts(new, direction),
            direction,
        )
    });
    [sent, received].concat()
}

fn route_facts(document: &Value, direction: Direction) -> Facts {
    let mut walk = Walk::of(document);
    for (route, methods) in members(&document["paths"]) {
        for (method, operation) in members(methods).filter(|(_, one)| one.is_object()) {
            let at = format!("{method} {route}");
            walk.visit(&at, &Value::Null, false);
            let mut bodies = Vec::new();
            if direction == Direction::Sent {
                bodies.push((format!("{at} request"), &operation["requestBody"]));
                for parameter in items(&operation["parameters"]) {
                    let at = format!("{at}.{}", parameter["name"].as_str().unwrap());
                    walk.visit(&at, &parameter["schema"], false);
                    if parameter["required"] == true {
                        walk.note(&at, REQUIRED);
                    }
                }
            } else {
                let responses = members(&operation["responses"]);
                bodies.extend(responses.map(|(status, body)| (format!("{at} {status}"), body)));
            }
            for (at, body) in bodies {
                for (media_type, content) in members(&walk.resolve(body)["content"]) {
                    walk.visit(&format!("{at} {media_type} "), &content["schema"], false);
                }
            }
        }
    }
    walk.facts
}

fn facts(document: &Value, schema: &Value) -> Facts {
    let mut walk = Walk::of(document);
    walk.visit("", schema, false);
    walk.facts
}

struct Walk<'a> {
    document: &'a Value,
    /// The references that lead to the schema being visited. A recursive type is followed once.
    followed: Vec<&'a str>,
    facts: Facts,
}

impl<'a> Walk<'a> {
    fn of(document: &'a Value) -> Self {
        Self {
            document,
            followed: Vec::new(),
            facts: Facts::new(),
        }
    }

    fn resolve(&self, schema: &'a Value) -> &'a Value {
        let reference = schema["$ref"].as_str();
        reference.map_or(schema, |reference| {
            self.document.pointer(&reference[1..]).unwrap()
        })
    }

    fn note(&mut self, path: &str, fact: &str) {
        self.facts.insert((path.to_owned(), fact.to_owned()));
    }

    /// The fields of one alternative among several aren't required of the value as a whole.
    fn visit(&mut self, path: &str, schema: &'a Value, is_alternative: bool) {
        self.note(path, EXISTS);
        if let Some(reference) = schema["$ref"].as_str()
            && !self.followed.contains(&reference)
        {
            self.followed.push(reference);
            self.visit(path, self.resolve(schema), is_alternative);
            self.followed.pop();
        }
        let kind = &schema["type"];
        for kind in items(kind).chain(kind.is_string().then_some(kind)) {
            self.note(path, &format!("of type {kind}"));
        }
        for value in items(&schema["enum"]) {
            self.note(path, &format!("possibly {value}"));
        }
        for name in items(&schema["required"]).filter(|_| !is_alternative) {
            self.note(&format!("{path}.{}", name.as_str().unwrap()), REQUIRED);
        }
        for (name, field) in members(&schema["properties"]) {
            self.visit(&format!("{path}.{name}"), field, false);
        }
        for key in ["items", "prefixItems", "additionalProperties"] {
            let inner = &schema[key];
            for inner in items(inner).chain(inner.is_object().then_some(inner)) {
                self.visit(&format!("{path}[]"), inner, false);
            }
        }
        for part in items(&schema["allOf"]) {
            self.visit(path, part, is_alternative);
        }
        let alternatives: Vec<_> = items(&schema["oneOf"])
            .chain(items(&schema["anyOf"]))
            .collect();
        // An optional value is written as a choice between its type and null.
        let choices = alternatives
            .iter()
            .filter(|one| one["type"] != "null")
            .count();
        for alternative in alternatives {
            self.visit(path, alternative, is_alternative || choices > 1);
        }
    }
}

fn compare(old: &Facts, new: &Facts, direction: Direction) -> Vec<String> {
    let has = |facts: &Facts, path: &str| facts.contains(&(path.to_owned(), EXISTS.to_owned()));
    let parent = |path: &str| match path.strip_suffix("[]") {
        Some(list) => Some(list.to_owned()),
        None => path.rsplit_once('.').map(|(parent, _)| parent.to_owned()),
    };
    let parent_in =
        |facts: &Facts, path: &str| parent(path).is_none_or(|parent| has(facts, &parent));
    let lost = old
        .difference(new)
        .filter_map(|(path, fact)| match (fact.as_str(), direction) {
            // Don't list the children of a field that is gone.
            (EXISTS, _) => parent_in(new, path).then(|| format!("{path} is gone")),
            (REQUIRED, Direction::Sent) | (NULLABLE, Direction::Received) => None,
            _ => has(new, path).then(|| format!("{path} is no longer {fact}")),
        });
    let gained = new
        .difference(old)
        .filter_map(|(path, fact)| match (fact.as_str(), direction) {
            (REQUIRED, Direction::Sent) => {
                parent_in(old, path).then(|| format!("{path} is required now"))
            }
            (NULLABLE, Direction::Received) => {
                has(old, path).then(|| format!("{path} may be null now"))
            }
            _ => None,
        });
    lost.chain(gained).collect()
}
