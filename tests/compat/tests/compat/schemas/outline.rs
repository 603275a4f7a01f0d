//! A JSON schema's constraints on one value, without looking into the value's fields.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{items, members};

pub const NULLABLE: &str = "of type \"null\"";

#[derive(Default)]
pub struct Outline<'a> {
    /// The value's types and constants, such as `of type "integer"`.
    pub possibilities: BTreeSet<String>,
    /// The schemas of each field, by its part of a path: `.name`, or `[]` for the items of a list or a map.
    pub fields: BTreeMap<String, Vec<&'a Value>>,
    pub required: BTreeSet<String>,
    /// The references that lead to the schema being read, so that a cycle of references ends.
    followed: Vec<&'a str>,
}

pub fn resolve<'a>(document: &'a Value, schema: &'a Value) -> &'a Value {
    match schema["$ref"].as_str() {
        Some(reference) => document.pointer(&reference[1..]).unwrap(),
        None => schema,
    }
}

impl<'a> Outline<'a> {
    /// A field has several schemas if several alternatives have a field of that name.
    pub fn of(document: &'a Value, schemas: &[&'a Value]) -> Self {
        let mut outline = Self::default();
        for schema in schemas {
            outline.read(document, schema, false);
        }
        outline
    }

    pub fn add_field(&mut self, name: String, schema: &'a Value) {
        let schemas = self.fields.entry(name).or_default();
        if !schemas.iter().any(|known| std::ptr::eq(*known, schema)) {
            schemas.push(schema);
        }
    }

    /// The fields of one alternative among several aren't required of the value as a whole.
    fn read(&mut self, document: &'a Value, schema: &'a Value, is_alternative: bool) {
        if let Some(reference) = schema["$ref"].as_str()
            && !self.followed.contains(&reference)
        {
            self.followed.push(reference);
            self.read(document, resolve(document, schema), is_alternative);
            self.followed.pop();
        }
        let kind = &schema["type"];
        for kind in items(kind).chain(kind.is_string().then_some(kind)) {
            self.possibilities.insert(format!("of type {kind}"));
        }
        for value in items(&schema["enum"]) {
            self.possibilities.insert(format!("possibly {value}"));
        }
        for name in items(&schema["required"]).filter(|_| !is_alternative) {
            self.required.insert(format!(".{}", name.as_str().unwrap()));
        }
        for (name, field) in members(&schema["properties"]) {
            self.add_field(format!(".{name}"), field);
        }
        for key in ["items", "prefixItems", "additionalProperties"] {
            let inner = &schema[key];
            for inner in items(inner).chain(inner.is_object().then_some(inner)) {
                self.add_field("[]".to_owned(), inner);
            }
        }
        for part in items(&schema["allOf"]) {
            self.read(document, part, is_alternative);
        }
        let alternatives: Vec<_> = items(&schema["oneOf"])
            .chain(items(&schema["anyOf"]))
            .collect();
        // An optional value is written as a choice between its type and null.
        let choices = alternatives
            .iter()
            .filter(|choice| choice["type"] != "null")
            .count();
        for alternative in alternatives {
            self.read(document, alternative, is_alternative || choices > 1);
        }
    }
}
