//! Walks a released document and today's side by side, and lists the changes that would break a program.

use std::collections::{HashSet, VecDeque};

use serde_json::Value;

use super::outline::{NULLABLE, Outline, resolve};
use super::{items, members};

/// Whether programs send the JSON or receive it.
#[derive(Clone, Copy, PartialEq)]
pub enum Direction {
    Sent,
    Received,
}

/// Identifies a field by the places of its schemas in their document.
type FieldId = Vec<*const Value>;

struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    direction: Direction,
    /// Many paths can lead to one definition. Its fields are compared only on the first path that gives each pair.
    compared: HashSet<[FieldId; 2]>,
    /// First in, first out, so that a break is reported at its shortest path.
    waiting: VecDeque<(String, Outline<'a>, Outline<'a>)>,
    breaks: Vec<String>,
}

pub fn compare_schemas(old: &Value, new: &Value, direction: Direction) -> Vec<String> {
    let mut comparison = Comparison::new(old, new, direction);
    comparison.queue_field(String::new(), &[old], &[new]);
    comparison.finish()
}

pub fn compare_routes(old: &Value, new: &Value, direction: Direction) -> Vec<String> {
    let mut comparison = Comparison::new(old, new, direction);
    for (route, methods) in members(&old["paths"]) {
        for (method, released) in members(methods).filter(|(_, value)| value.is_object()) {
            let path = format!("{method} {route}");
            match new["paths"][route].get(method) {
                Some(today) => comparison.compare_outlines(
                    &path,
                    &outline_operation(old, released, direction),
                    &outline_operation(new, today, direction),
                ),
                None => comparison.breaks.push(format!("{path} is gone")),
            }
        }
    }
    comparison.finish()
}

/// Treats an operation's parameters and bodies as its fields.
fn outline_operation<'a>(
    document: &'a Value,
    operation: &'a Value,
    direction: Direction,
) -> Outline<'a> {
    let mut outline = Outline::default();
    let mut bodies = Vec::new();
    if direction == Direction::Sent {
        bodies.push(("request", &operation["requestBody"]));
        for parameter in items(&operation["parameters"]) {
            let name = format!(".{}", parameter["name"].as_str().unwrap());
            if parameter["required"] == true {
                outline.required.insert(name.clone());
            }
            outline.add_field(name, &parameter["schema"]);
        }
    } else {
        let responses = members(&operation["responses"]);
        bodies.extend(responses.map(|(status, body)| (status.as_str(), body)));
    }
    for (name, body) in bodies {
        for (media_type, content) in members(&resolve(document, body)["content"]) {
            outline.add_field(format!(" {name} {media_type} "), &content["schema"]);
        }
    }
    outline
}

fn field_id(schemas: &[&Value]) -> FieldId {
    schemas.iter().copied().map(std::ptr::from_ref).collect()
}

impl<'a> Comparison<'a> {
    fn new(old: &'a Value, new: &'a Value, direction: Direction) -> Self {
        Self {
            old,
            new,
            direction,
            compared: HashSet::new(),
            waiting: VecDeque::new(),
            breaks: Vec::new(),
        }
    }

    fn queue_field(&mut self, path: String, old: &[&'a Value], new: &[&'a Value]) {
        if self.compared.insert([field_id(old), field_id(new)]) {
            let old = Outline::of(self.old, old);
            let new = Outline::of(self.new, new);
            self.waiting.push_back((path, old, new));
        }
    }

    fn finish(mut self) -> Vec<String> {
        while let Some((path, old, new)) = self.waiting.pop_front() {
            self.compare_outlines(&path, &old, &new);
        }
        self.breaks
    }

    fn compare_outlines(&mut self, path: &str, old: &Outline<'a>, new: &Outline<'a>) {
        for lost in old.possibilities.difference(&new.possibilities) {
            if self.direction == Direction::Sent || lost != NULLABLE {
                self.breaks.push(format!("{path} is no longer {lost}"));
            }
        }
        match self.direction {
            Direction::Sent => {
                for name in new.required.difference(&old.required) {
                    self.breaks.push(format!("{path}{name} is required now"));
                }
            }
            Direction::Received => {
                if new.possibilities.contains(NULLABLE) && !old.possibilities.contains(NULLABLE) {
                    self.breaks.push(format!("{path} may be null now"));
                }
                let optional = old.required.difference(&new.required);
                for name in optional.filter(|name| new.fields.contains_key(*name)) {
                    self.breaks
                        .push(format!("{path}{name} is no longer required"));
                }
            }
        }
        for (name, released) in &old.fields {
            let path = format!("{path}{name}");
            match new.fields.get(name) {
                Some(today) => self.queue_field(path, released, today),
                None => self.breaks.push(format!("{path} is gone")),
            }
        }
    }
}
