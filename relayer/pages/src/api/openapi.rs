//! Describes the routes for the relayer's OpenAPI document.

use folkmoot_protocol::site_api::Method;
use schemars::r#gen::SchemaGenerator;
use schemars::schema::Schema;
use serde_json::{Map, Value, json};

use super::routes::operations;

/// Internal. Returns OpenAPI's path items, and adds their bodies to `generator`. They refer to the response `Problem`
/// and the security scheme `bearer`.
pub fn site_api_paths(generator: &mut SchemaGenerator) -> Map<String, Value> {
    let mut paths = Map::new();
    for operation in operations() {
        let route = operation.route;
        let output = content(&(operation.output_schema)(generator));
        let mut described = json!({
            "operationId": route.id,
            "summary": route.summary,
            "parameters": Vec::from_iter(route.parameters().map(parameter)),
            "responses": {
                "200": { "description": "OK", "content": output },
                "default": { "$ref": "#/components/responses/Problem" },
            },
        });
        if !route.is_public {
            described["security"] = json!([{ "bearer": [] }]);
        }
        let item = paths.entry(route.path).or_insert(Value::Null);
        match route.method {
            Method::Get => item["get"] = described,
            Method::Post => {
                let input = content(&(operation.input_schema)(generator));
                described["requestBody"] = json!({ "required": true, "content": input });
                item["post"] = described;
            }
        }
    }
    paths
}

fn parameter(name: &str) -> Value {
    json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } })
}

fn content(schema: &Schema) -> Value {
    json!({ "application/json": { "schema": schema } })
}
