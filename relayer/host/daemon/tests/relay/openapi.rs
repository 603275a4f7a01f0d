//! Checks the OpenAPI document against the relayer's behaviour. `docs.rs` also validates the examples in
//! docs/integrating/api.md with it.

use folkmoot_daemon::relay::Relay;
use folkmoot_rules::Choice;
use harness::builders::{charter, member, signer};
use harness::world::World;
use serde_json::{Value, json};

/// The OpenAPI document that a relayer serves.
pub struct ApiSpec(Value);

impl ApiSpec {
    pub async fn by(world: &World, relay: &Relay) -> Self {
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

#[tokio::test]
async fn the_openapi_document_has_the_routes_and_real_answers_fit_it() {
    let world = World::with(&["founder", "carrier", "Ann", "club's relayer"]).await;
    let seats = vec![member("Ann"), signer("Eve")];
    let group = world.create_group("club", charter(3), seats).await;
    let proposal = world.propose("Ann", &group, "A tent", vec![]).await;
    let relay = world.relay(&[("club", &group)]).await;
    relay.settle().await.unwrap();
    let described = ApiSpec::by(&world, &relay).await;
    let kept = include_str!("../../../../../schema/relayer/openapi.json");
    assert!(
        described.0 == serde_json::from_str::<Value>(kept).unwrap(),
        "run `cargo xtask gen`"
    );

    let paths = described.0["paths"].as_object().unwrap();
    for (pattern, item) in paths {
        assert!(
            include_str!("../../../../../docs/integrating/api.md").contains(&format!("{pattern}`")),
            "{pattern}"
        );
        let path = pattern
            .replace("{group}", &group)
            .replace("{proposal}", "1")
            .replace("{receipt}", "0");
        let origin = match item.get("servers") {
            Some(_) => relay.admin_url(),
            None => relay.api_url(),
        };
        for method in ["get", "post", "put", "delete"] {
            let request = world.http.request(
                method.to_uppercase().parse().unwrap(),
                format!("{origin}{path}"),
            );
            let answer = request.send().await.unwrap();
            let status = answer.status().as_u16();
            assert_eq!(status != 405, item.get(method).is_some(), "{method} {path}");
            let kind = answer.headers()["content-type"]
                .to_str()
                .unwrap()
                .to_owned();
            let Ok(body) = answer.json::<Value>().await else {
                let told = &item[method]["responses"]["200"]["content"];
                assert!(
                    told.get(kind.split(';').next().unwrap()).is_some(),
                    "{kind}"
                );
                continue;
            };
            assert_ne!(body["type"], "/problems/no-such-path");
            described.answers(&path, status, &body).unwrap();
        }
    }

    let path = format!("/api/v1/groups/{group}/proposals/1/ballots");
    let mut ballots = Vec::new();
    for name in ["Eve", "Mallory"] {
        ballots.push(world.ballot(name, &group, proposal, Choice::Yes).await);
    }
    let batch = json!({ "ballots": ballots });
    described.check_request(&path, &batch).unwrap();
    let (status, answer) = world.post(&relay, &path, &batch).await;
    assert_eq!(answer["results"][1]["problem"]["status"], 403, "{answer}");
    described.answers(&path, status, &answer).unwrap();

    for wrong in [
        json!({ "receipt": 7 }),
        json!({ "results": [{}] }),
        json!({}),
    ] {
        described.answers(&path, 202, &wrong).unwrap_err();
    }
    let maybe = json!({ "choice": "maybe", "revision": 1, "expires": 1 });
    described.check_request(&path, &maybe).unwrap_err();
}
