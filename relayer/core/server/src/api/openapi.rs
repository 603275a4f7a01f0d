//! Completes the OpenAPI document that utoipa builds from the handlers.
//!
//! The bodies contain the contract's messages, whose schemas come from schemars. Handlers refer to them by name.

use folkmoot_engine::intake::{Ballots, Orders};
use folkmoot_protocol::intake::{
    Accepted, BallotForm, BallotRequest, GroupOrderRequest, OrderForm, Problem, Receipt,
    require_defaulted_fields,
};
use schemars::r#gen::{SchemaGenerator, SchemaSettings};
use serde_json::{Map, Value, json};
use utoipa::openapi::{
    ComponentsBuilder, Content, Info, LicenseBuilder, OpenApi, Ref, RefOr, Required,
    ResponseBuilder, Server, ServerBuilder, ServerVariableBuilder,
};

use super::links::{LinkEnvelope, LinkRevocation};
use super::probes::{Alive, Readiness};
use super::problem::PROBLEM_JSON;

/// Returns a site's path items, and adds their bodies to the generator.
pub(super) type SitePaths = fn(&mut SchemaGenerator) -> Map<String, Value>;

/// Builds the OpenAPI 3.1 document.
pub(super) fn document(public: OpenApi, mut admin: OpenApi, site_paths: SitePaths) -> Value {
    for item in admin.paths.paths.values_mut() {
        item.servers = Some(vec![operator_server()]);
    }
    let mut api = OpenApi::new(info(), public.merge_from(admin).paths);
    api.servers = Some(vec![Server::new("/")]);
    api.security = Some(Vec::new());
    api.components = Some(
        ComponentsBuilder::new()
            .response("Problem", problem())
            .build(),
    );
    for item in api.paths.paths.values_mut() {
        let operations = [
            &mut item.get,
            &mut item.post,
            &mut item.put,
            &mut item.patch,
            &mut item.delete,
        ];
        for operation in operations.into_iter().flatten() {
            let problem = RefOr::Ref(Ref::from_response_name("Problem"));
            let responses = &mut operation.responses.responses;
            responses.insert("default".to_owned(), problem);
            if let Some(RefOr::T(body)) = &mut operation.request_body {
                body.required = Some(Required::True);
            }
        }
    }
    let mut document = json!(api);
    let mut generator = schemas();
    for (path, item) in site_paths(&mut generator) {
        document["paths"][path] = item;
    }
    let mut definitions = generator.take_definitions();
    require_defaulted_fields(&mut definitions);
    document["components"]["schemas"] = json!(definitions);
    document["components"]["securitySchemes"] = json!({
        "bearer": { "type": "http", "scheme": "bearer", "description": "A session from /api/v1/sign-in." },
        "token": { "type": "http", "scheme": "bearer", "description": "A member's token for one group, with `read` or `write` access." },
    });
    convert_tuples(&mut document);
    document
}

/// OpenAPI 3.1 uses JSON Schema 2020-12, which lists a tuple's types under `prefixItems`. Schemars writes an older draft.
fn convert_tuples(value: &mut Value) {
    match value {
        Value::Object(schema) => {
            if schema.contains_key("type")
                && schema.get("items").is_some_and(Value::is_array)
                && let Some(types) = schema.remove("items")
            {
                schema.insert("prefixItems".to_owned(), types);
            }
            schema.values_mut().for_each(convert_tuples);
        }
        Value::Array(values) => values.iter_mut().for_each(convert_tuples),
        _ => {}
    }
}

fn info() -> Info {
    let description = "Get the message for a wallet to sign, submit the signature, and look up the result. Only private data needs a sign-in. docs/integrating/api.md has examples and the problem types.";
    let license = LicenseBuilder::new()
        .name("Apache-2.0")
        .identifier(Some("Apache-2.0"));
    let mut info = Info::new("Folkmoot relayer", env!("CARGO_PKG_VERSION"));
    info.description = Some(description.to_owned());
    info.license = Some(license.build());
    info
}

fn operator_server() -> Server {
    let address = ServerVariableBuilder::new().default_value("127.0.0.1:8081");
    ServerBuilder::new()
        .url("http://{admin_listen}")
        .description(Some("The operator's address, which is not public."))
        .parameter("admin_listen", address.build())
        .build()
}

fn problem() -> ResponseBuilder {
    let description = "An error, in the format of RFC 9457. After 429 and 503, try again: the same ballot or order gets the same receipt.";
    let content = Content::new(Some(Ref::from_schema_name("Problem")));
    ResponseBuilder::new()
        .description(description)
        .content(PROBLEM_JSON, content)
}

fn schemas() -> SchemaGenerator {
    let settings = SchemaSettings::draft2019_09()
        .with(|settings| settings.definitions_path = "#/components/schemas/".to_owned());
    let mut generator = settings.into_generator();
    for register in [
        SchemaGenerator::subschema_for::<BallotForm>,
        SchemaGenerator::subschema_for::<BallotRequest>,
        SchemaGenerator::subschema_for::<Ballots>,
        SchemaGenerator::subschema_for::<Accepted>,
        SchemaGenerator::subschema_for::<GroupOrderRequest>,
        SchemaGenerator::subschema_for::<OrderForm>,
        SchemaGenerator::subschema_for::<Orders>,
        SchemaGenerator::subschema_for::<Receipt>,
        SchemaGenerator::subschema_for::<LinkEnvelope>,
        SchemaGenerator::subschema_for::<LinkRevocation>,
        SchemaGenerator::subschema_for::<Alive>,
        SchemaGenerator::subschema_for::<Readiness>,
        SchemaGenerator::subschema_for::<Problem>,
    ] {
        register(&mut generator);
    }
    generator
}
