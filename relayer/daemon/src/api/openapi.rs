//! Completes the OpenAPI document that utoipa builds from the handlers.
//!
//! The bodies contain the contract's messages, whose schemas come from schemars. Handlers refer to them by name.

use folkmoot_engine::health::Health;
use folkmoot_engine::intake::{Ballots, Orders};
use folkmoot_http::PROBLEM_JSON;
use folkmoot_protocol::intake::{
    Accepted, BallotForm, BallotRequest, OrderForm, OrderRequest, Problem, Receipt,
    require_defaulted_fields,
};
use schemars::r#gen::{SchemaGenerator, SchemaSettings};
use serde_json::{Value, json};
use utoipa::openapi::OpenApi;

use super::probes::Alive;

/// Builds the OpenAPI 3.1 document.
pub(super) fn document(public: OpenApi, admin: OpenApi) -> Value {
    let operator_paths: Vec<String> = admin.paths.paths.keys().cloned().collect();
    let mut paths = json!(public.merge_from(admin).paths);
    let items = paths.as_object_mut().into_iter().flatten();
    for (_, operation) in items.filter_map(|(_, item)| item.as_object_mut()).flatten() {
        operation["responses"]["default"] = json!({ "$ref": "#/components/responses/Problem" });
        if let Some(body) = operation.get_mut("requestBody") {
            body["required"] = json!(true);
        }
    }
    for path in operator_paths {
        paths[path]["servers"] = json!([{
            "url": "http://{admin_listen}",
            "description": "The operator's address, which is not public.",
            "variables": { "admin_listen": { "default": "127.0.0.1:8081" } },
        }]);
    }
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Folkmoot relayer",
            "description": "Get the message for a wallet to sign, submit the signature, and look up the result. No sign-in is needed. docs/api.md has examples and the problem types.",
            "version": env!("CARGO_PKG_VERSION"),
            "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" },
        },
        "servers": [{ "url": "/" }],
        "security": [],
        "paths": paths,
        "components": {
            "schemas": schemas(),
            "responses": { "Problem": {
                "description": "An error, in the format of RFC 9457. After 429 and 503, try again: the same ballot or order gets the same receipt.",
                "content": { PROBLEM_JSON: { "schema": { "$ref": "#/components/schemas/Problem" } } },
            } },
        },
    })
}

fn schemas() -> Value {
    let settings = SchemaSettings::draft2019_09()
        .with(|settings| settings.definitions_path = "#/components/schemas/".to_owned());
    let mut generator = settings.into_generator();
    for register in [
        SchemaGenerator::subschema_for::<BallotForm>,
        SchemaGenerator::subschema_for::<BallotRequest>,
        SchemaGenerator::subschema_for::<Ballots>,
        SchemaGenerator::subschema_for::<Accepted>,
        SchemaGenerator::subschema_for::<OrderRequest>,
        SchemaGenerator::subschema_for::<OrderForm>,
        SchemaGenerator::subschema_for::<Orders>,
        SchemaGenerator::subschema_for::<Receipt>,
        SchemaGenerator::subschema_for::<Alive>,
        SchemaGenerator::subschema_for::<Health>,
        SchemaGenerator::subschema_for::<Problem>,
    ] {
        register(&mut generator);
    }
    let mut definitions = generator.take_definitions();
    require_defaulted_fields(&mut definitions);
    json!(definitions)
}
