//! Validates requests and responses against a relayer's OpenAPI document.

use folkmoot_server::Relayer;
use serde_json::Value;

use crate::world::World;

/// The OpenAPI document that a relayer serves.
pub struct ApiSpec(pub Value);

impl ApiSpec {
    pub async fn by(world: &World, relay: &Relayer) -> Self {
        let (status, document) = world.get(relay, "/api/v1/relayer/openapi.json").await;
        assert_eq!(status, 200, "{document}");
        Self(document)
    }

    pub fn check_request(&self, path: &str, body: &Value) -> Result<(), String> {
        let content = &self.operation(path)["requestBody"]["content"];
        self.validate(&content["application/json"]["schema"], body)
    }

    pub fn answers(&self, path: &str, status: u16, body: &Value) -> Result<(), String> {
        let responses = &self.operation(path)["responses"];
        let (response, kind) = match responses.get(status.to_string()) {
            Some(response) => (response, "application/json"),
            None => (
                self.named(&responses["default"]),
                "application/problem+json",
            ),
        };
        self.validate(&response["content"][kind]["schema"], body)
    }

    fn operation(&self, path: &str) -> &Value {
        let path = path.split('?').next().unwrap();
        let is_it = |pattern: &str| {
            let mut parts = pattern.split('/').zip(path.split('/'));
            pattern.split('/').count() == path.split('/').count()
                && parts.all(|(told, part)| told == part || told.starts_with('{'))
        };
        let mut paths = self.0["paths"].as_object().unwrap().iter();
        let (_, item) = paths.find(|(pattern, _)| is_it(pattern)).expect(path);
        item.get("post").unwrap_or(&item["get"])
    }

    fn named(&self, reference: &Value) -> &Value {
        let pointer = reference["$ref"].as_str().unwrap();
        self.0.pointer(&pointer[1..]).expect(pointer)
    }

    /// Validates a value. Unlike JSON Schema, this rejects undocumented properties unless the schema explicitly allows
    /// them.
    fn validate(&self, schema: &Value, value: &Value) -> Result<(), String> {
        let all = |key: &str| schema[key].as_array().into_iter().flatten();
        let fitting = |key| {
            all(key)
                .filter(|one| self.validate(one, value).is_ok())
                .count()
        };
        let kind = match value {
            Value::Null => "null",
            Value::Bool(_) => "boolean",
            Value::Number(_) => "integer",
            Value::String(_) => "string",
            Value::Array(_) => "array",
            Value::Object(_) => "object",
        };
        let rules = [
            (
                "type",
                schema["type"] == kind || all("type").any(|one| one == kind),
            ),
            ("enum", all("enum").any(|one| one == value)),
            ("oneOf", fitting("oneOf") == 1),
            ("anyOf", fitting("anyOf") > 0),
            ("allOf", fitting("allOf") == all("allOf").count()),
            (
                "required",
                all("required").all(|key| value.get(key.as_str().unwrap()).is_some()),
            ),
        ];
        let is_broken = |(key, holds): &(&str, bool)| schema.get(key).is_some() && !holds;
        if schema.is_null() || schema == false || rules.iter().any(is_broken) {
            return Err(format!("{value} does not fit {schema}"));
        }
        if schema.get("$ref").is_some() {
            self.validate(self.named(schema), value)?;
        }
        if let Some((items, values)) = schema.get("items").zip(value.as_array()) {
            values
                .iter()
                .try_for_each(|one| self.validate(items, one))?;
        }
        if let Some((known, members)) = schema.get("properties").zip(value.as_object()) {
            for (key, one) in members {
                self.validate(
                    known.get(key).unwrap_or(&schema["additionalProperties"]),
                    one,
                )?;
            }
        }
        Ok(())
    }
}
