//! Generates the published API schemas from the code that serves them.

use axum::http::StatusCode;
use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Kind, Permission};
use serde_json::{Value, json};
use utoipa::PartialSchema;

use crate::rest::PROBLEM_JSON;
use crate::topics::TOPICS;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Returns the name and content of each generated file in `schema/icn`.
pub fn schemas() -> [(&'static str, String); 4] {
    let permissions: Value = Permission::ALL
        .iter()
        .map(|one| (one.as_str(), json!(one.roles())))
        .collect();
    [
        ("openapi.json", format!("{:#}\n", openapi())),
        ("asyncapi.json", format!("{:#}\n", asyncapi())),
        ("permissions.json", format!("{permissions:#}\n")),
        ("schema.graphql", crate::graphql::SCHEMA.sdl()),
    ]
}

pub(crate) fn openapi() -> Value {
    let mut api = json!(crate::rest::documented_routes().into_openapi());
    api["info"] = json!({ "title": "ICN API", "version": VERSION, "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" } });
    api["servers"] = json!([{ "url": "/" }]);
    api["security"] = json!([{ "bearer": [] }]);
    let components = &mut api["components"];
    components["securitySchemes"] =
        json!({ "bearer": { "type": "http", "scheme": "bearer", "bearerFormat": "JWT" } });
    components["schemas"]["Problem"] = json!(Problem::schema());
    components["schemas"]["Kind"] = json!(Kind::schema());
    components["responses"]["Problem"] = json!({
        "description": "An error, in the format of RFC 9457. After 429 and 503, try again with the same idempotency key.",
        "content": { PROBLEM_JSON: { "schema": { "$ref": "#/components/schemas/Problem" } } },
    });
    for (_, operation) in fields(&mut api["paths"]).flat_map(|(_, path)| fields(path)) {
        for (status, response) in fields(&mut operation["responses"]) {
            response["description"] = json!(
                status
                    .parse::<StatusCode>()
                    .ok()
                    .and_then(|status| status.canonical_reason())
            );
        }
        let parameters = operation
            .get_mut("parameters")
            .and_then(Value::as_array_mut);
        for parameter in parameters.into_iter().flatten() {
            widen_unsigned(&mut parameter["schema"]);
        }
        for status in ["4XX", "503"] {
            operation["responses"][status] = json!({ "$ref": "#/components/responses/Problem" });
        }
    }
    widen_unsigned(&mut api["components"]["schemas"]);
    api
}

/// utoipa describes unsigned integers with the signed formats, although the server accepts twice their range.
fn widen_unsigned(schema: &mut Value) {
    let is_unsigned = schema["minimum"] == 0 && schema.get("maximum").is_none();
    if is_unsigned && schema["format"] == "int32" {
        (schema["format"], schema["maximum"]) = (json!("int64"), json!(u32::MAX));
    } else if is_unsigned && schema["format"] == "int64" {
        schema["format"] = json!("uint64");
    }
    match schema {
        Value::Array(items) => items.iter_mut().for_each(widen_unsigned),
        Value::Object(members) => members.values_mut().for_each(widen_unsigned),
        _ => {}
    }
}

fn fields(object: &mut Value) -> impl Iterator<Item = (&String, &mut Value)> {
    object.as_object_mut().into_iter().flatten()
}

fn asyncapi() -> Value {
    let channel = |(name, about)| {
        (
            name,
            json!({ "address": name, "description": about, "messages": { "EconomicEvent": { "$ref": "#/components/messages/EconomicEvent" } } }),
        )
    };
    let operation = |(name, _)| {
        (
            format!("send.{name}"),
            json!({ "action": "send", "channel": { "$ref": format!("#/channels/{name}") } }),
        )
    };
    json!({
        "asyncapi": "3.0.0",
        "info": { "title": "ICN Event Topics", "version": VERSION },
        "defaultContentType": "application/json",
        "channels": Value::from_iter(TOPICS.map(channel)),
        "operations": Value::from_iter(TOPICS.map(operation)),
        "components": {
            "messages": { "EconomicEvent": { "name": "EconomicEvent", "payload": { "$ref": "#/components/schemas/EconomicEvent" } } },
            "schemas": {
                "EconomicEvent": {
                    "description": "An event may be delivered more than once. On an economic topic it also has the other fields of OpenAPI's Event.",
                    "type": "object",
                    "required": ["event_id", "event_type", "aggregate_id", "timestamp", "event_data"],
                    "properties": {
                        "event_id": { "type": "string", "format": "uuid" },
                        "event_type": { "type": "string" },
                        "aggregate_id": { "type": "string", "format": "uuid" },
                        "timestamp": { "type": "string", "format": "date-time" },
                        "event_data": { "type": "object" },
                    },
                },
            },
        },
    })
}
