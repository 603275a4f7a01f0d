//! Describes the routes for the relayer's OpenAPI document.

use folkmoot_protocol::site_api::Method;
use schemars::r#gen::SchemaGenerator;
use schemars::schema::Schema;
use serde_json::{Map, Value, json};

use super::operation::Operation;
use super::routes::operations;

/// Returns OpenAPI's path items, and adds their bodies to `generator`. They refer to the response `Problem`
/// and the security schemes `bearer` and `token`.
pub fn site_api_paths(generator: &mut SchemaGenerator) -> Map<String, Value> {
    let mut paths = Map::new();
    for operation in operations() {
        let route = operation.route;
        let output = content(&(operation.output_schema)(generator));
        let mut described = json!({
            "operationId": route.id,
            "summary": route.summary,
            "parameters": route.parameters().map(parameter).collect::<Vec<_>>(),
            "responses": {
                "200": { "description": "OK", "content": output },
                "default": { "$ref": "#/components/responses/Problem" },
            },
        });
        if !route.is_public || operation.names_group() {
            described["security"] = security(&operation);
        }
        let item = paths.entry(route.path).or_insert(Value::Null);
        let input = (operation.input_schema)(generator);
        match route.method {
            Method::Get => {
                let in_path = route.parameters().map(parameter);
                described["parameters"] = in_path.chain(query_parameters(input)).collect();
                item["get"] = described;
            }
            Method::Post => {
                described["requestBody"] = json!({ "required": true, "content": content(&input) });
                item["post"] = described;
            }
        }
    }
    paths
}

/// Lists the credentials that an operation accepts. An empty requirement stands for none.
fn security(operation: &Operation) -> Value {
    let mut accepted = vec![json!({ "bearer": [] })];
    let access = operation.token_access();
    accepted.extend(access.map(|access| json!({ "token": [access] })));
    accepted.extend(operation.route.is_public.then(|| json!({})));
    Value::Array(accepted)
}

fn parameter(name: &str) -> Value {
    json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } })
}

fn query_parameters(query: Schema) -> Vec<Value> {
    let fields = query.into_object().object.unwrap_or_default();
    let describe = |(name, schema): (&String, &Schema)| {
        let mut schema = json!(schema);
        // A parameter can be missing, but can't be null.
        if let Some(types) = schema["type"].as_array() {
            schema["type"] = types[0].clone();
        }
        if let Some(alternatives) = schema["anyOf"].as_array() {
            let first = alternatives[0].clone();
            schema = json!({ "description": schema["description"].as_str().unwrap_or_default(), "allOf": [first] });
        }
        let is_required = fields.required.contains(name);
        json!({ "name": name, "in": "query", "required": is_required, "schema": schema })
    };
    fields.properties.iter().map(describe).collect()
}

fn content(schema: &Schema) -> Value {
    json!({ "application/json": { "schema": schema } })
}
