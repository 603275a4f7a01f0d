//! One value both routes and documents an endpoint, so that the OpenAPI document can't miss any.

use axum::Router;
use axum::handler::Handler;
use axum::http::StatusCode;
use axum::routing::{MethodRouter, get, post};
use folkmoot_protocol::intake::{Problem, require_defaulted_fields};
use schemars::JsonSchema;
use schemars::r#gen::{SchemaGenerator, SchemaSettings};
use schemars::schema::Schema;
use serde_json::{Value, json};

use super::AppState;

const JSON: &str = "application/json";

/// Returns a type's schema, and registers the schemas that it refers to.
type Shape = fn(&mut SchemaGenerator) -> Schema;

/// A route with its handler and documentation.
pub(super) struct Endpoint {
    method: &'static str,
    path: &'static str,
    handler: MethodRouter<AppState>,
    /// The operation ID, which generated clients use.
    name: &'static str,
    summary: &'static str,
    body: Option<Shape>,
    query: Option<Shape>,
    /// The responses, each with its media type.
    answers: Vec<(StatusCode, &'static str, Shape)>,
}

impl Endpoint {
    pub(super) fn get<T: 'static>(path: &'static str, handler: impl Handler<T, AppState>) -> Self {
        Self::new("get", path, get(handler))
    }

    pub(super) fn post<T: 'static>(path: &'static str, handler: impl Handler<T, AppState>) -> Self {
        Self::new("post", path, post(handler))
    }

    fn new(method: &'static str, path: &'static str, handler: MethodRouter<AppState>) -> Self {
        Self {
            method,
            path,
            handler,
            name: "",
            summary: "",
            body: None,
            query: None,
            answers: Vec::new(),
        }
    }

    /// Sets the operation ID and the summary.
    pub(super) fn named(self, name: &'static str, summary: &'static str) -> Self {
        Self {
            name,
            summary,
            ..self
        }
    }

    /// Documents the JSON request body.
    pub(super) fn takes<T: JsonSchema>(self) -> Self {
        Self {
            body: Some(SchemaGenerator::subschema_for::<T>),
            ..self
        }
    }

    /// Documents each field of `T` as a parameter of the query string.
    pub(super) fn takes_query<T: JsonSchema>(self) -> Self {
        Self {
            query: Some(T::json_schema),
            ..self
        }
    }

    /// Documents a JSON response.
    pub(super) fn answers<T: JsonSchema>(mut self, status: StatusCode) -> Self {
        self.answers
            .push((status, JSON, SchemaGenerator::subschema_for::<T>));
        self
    }

    /// Documents a text response of this media type.
    pub(super) fn answers_text(mut self, kind: &'static str) -> Self {
        self.answers.push((
            StatusCode::OK,
            kind,
            SchemaGenerator::subschema_for::<String>,
        ));
        self
    }

    fn operation(&self, schemas: &mut SchemaGenerator) -> Value {
        let names = self
            .path
            .split('/')
            .filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
        let query = self.query.map(|shape| query_parameters(shape(schemas)));
        let mut operation = json!({
            "operationId": self.name,
            "summary": self.summary,
            "parameters": names.map(parameter).chain(query.into_iter().flatten()).collect::<Value>(),
            "responses": { "default": { "$ref": "#/components/responses/Problem" } },
        });
        if let Some(body) = self.body {
            operation["requestBody"] =
                json!({ "required": true, "content": { JSON: { "schema": body(schemas) } } });
        }
        for (status, kind, shape) in &self.answers {
            operation["responses"][status.as_str()] = json!({
                "description": status.canonical_reason(),
                "content": { *kind: { "schema": shape(schemas) } },
            });
        }
        operation
    }
}

fn parameter(name: &str) -> Value {
    let (kind, description) = match name {
        "group" => ("string", "The address of the group's contract."),
        "proposal" => ("integer", "The proposal's number in its group."),
        _ => ("string", "As it was given out."),
    };
    json!({ "name": name, "in": "path", "required": true, "description": description, "schema": { "type": kind } })
}

fn query_parameters(fields: Schema) -> Vec<Value> {
    let fields = fields.into_object().object.unwrap_or_default();
    let parameters = fields.properties.iter().map(|(name, schema)| {
        let required = fields.required.contains(name);
        json!({ "name": name, "in": "query", "required": required, "schema": schema })
    });
    parameters.collect()
}

pub(super) fn router(endpoints: Vec<Endpoint>) -> Router<AppState> {
    endpoints.into_iter().fold(Router::new(), |router, one| {
        router.route(one.path, one.handler)
    })
}

/// Builds the OpenAPI 3.1 document.
pub(super) fn document(public: &[Endpoint], admin: &[Endpoint]) -> Value {
    let settings = SchemaSettings::draft2019_09()
        .with(|settings| settings.definitions_path = "#/components/schemas/".to_owned());
    let (mut schemas, mut paths) = (settings.into_generator(), json!({}));
    for one in public {
        paths[one.path][one.method] = one.operation(&mut schemas);
    }
    for one in admin {
        paths[one.path][one.method] = one.operation(&mut schemas);
        paths[one.path]["servers"] = json!([{
            "url": "http://{admin_listen}",
            "description": "The operator's address, which the world does not see.",
            "variables": { "admin_listen": { "default": "127.0.0.1:8081" } },
        }]);
    }
    let problem = schemas.subschema_for::<Problem>();
    let mut definitions = schemas.take_definitions();
    require_defaulted_fields(&mut definitions);
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Folkmoot relayer",
            "description": "Says what a wallet signs, takes what it answered, and tells what became of it. Signatures are all that it asks for. Examples and the types of problems are in docs/api.md.",
            "version": env!("CARGO_PKG_VERSION"),
            "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" },
        },
        "servers": [{ "url": "/" }],
        "security": [],
        "paths": paths,
        "components": {
            "schemas": definitions,
            "responses": { "Problem": {
                "description": "A refusal, as RFC 9457 has it. After 429 and 503, try again: the same ballot or order has the same receipt.",
                "content": { super::problem::MEDIA_TYPE: { "schema": problem } },
            } },
        },
    })
}
