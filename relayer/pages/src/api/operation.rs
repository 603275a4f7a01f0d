//! Connects a typed route to its handler.

use axum::Json;
use axum::body::Bytes;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::site_api::{Method, Route, RouteInfo};
use folkmoot_services::api_tokens::{Grant, TokenAccess};
use futures::future::BoxFuture;
use schemars::JsonSchema;
use schemars::r#gen::SchemaGenerator;
use schemars::schema::Schema;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::error::Refusal;
use crate::request::RequestContext;

/// All operations share this one type, so the code that routes and runs them is compiled once.
type Handler = for<'r> fn(&'r RequestContext, Bytes) -> BoxFuture<'r, Result<Response, Refusal>>;

#[derive(Clone, Copy)]
pub(super) struct Operation {
    pub(super) route: RouteInfo,
    pub(super) handler: Handler,
    pub(super) input_schema: fn(&mut SchemaGenerator) -> Schema,
    pub(super) output_schema: fn(&mut SchemaGenerator) -> Schema,
    only_reads: bool,
    filters_by_token: bool,
}

/// Pairs a `Route<I, O>` with an `async fn(&RequestContext, I) -> Result<O, Refusal>`.
macro_rules! operation {
    ($route:expr, $handler:path) => {
        Operation::new(&$route, |req, body| {
            $crate::future::boxed(async move {
                let input = Operation::parse(&$route, req, &body)?;
                let output = $handler(req, input).await?;
                Ok(Operation::serialize(&$route, &output))
            })
        })
    };
}
pub(super) use operation;

impl Operation {
    pub(super) fn new<I: JsonSchema, O: JsonSchema>(route: &Route<I, O>, handler: Handler) -> Self {
        Self {
            route: route.info,
            handler,
            input_schema: match route.info.method {
                // OpenAPI lists a query's fields one by one, so they are needed in place.
                Method::Get => I::json_schema,
                Method::Post => SchemaGenerator::subschema_for::<I>,
            },
            output_schema: SchemaGenerator::subschema_for::<O>,
            only_reads: route.info.method == Method::Get,
            filters_by_token: false,
        }
    }

    /// Lets a read-only token use a POST route that changes nothing.
    pub(super) const fn only_reads(mut self) -> Self {
        self.only_reads = true;
        self
    }

    /// Lets a token use a route that names no group. The handler must leave out everything of other groups.
    pub(super) const fn filters_by_token(mut self) -> Self {
        self.filters_by_token = true;
        self
    }

    pub(super) const fn is_read_only(&self) -> bool {
        self.only_reads
    }

    pub(super) fn names_group(&self) -> bool {
        self.route.parameters().any(|name| name == "group")
    }

    /// Whether a suspension stops the operation. Members can always read, and delete what is theirs.
    pub(super) fn is_new_action(&self) -> bool {
        let path = self.route.path;
        !self.only_reads && !path.contains("/my-data/") && !path.ends_with("/delete")
    }

    /// Returns the access that a token needs, or `None` if the operation takes no token.
    pub(super) fn token_access(&self) -> Option<TokenAccess> {
        let is_scoped = self.names_group() || self.filters_by_token;
        let access = if self.only_reads {
            TokenAccess::Read
        } else {
            TokenAccess::Write
        };
        (is_scoped && !self.route.needs_session).then_some(access)
    }

    /// Refuses a script's token unless it covers this operation, in the group that the path names.
    pub(super) fn check_token(&self, req: &RequestContext, grant: &Grant) -> Result<(), Refusal> {
        let needed = self.token_access();
        let needed = needed.ok_or_else(|| Refusal::forbidden("session-required"))?;
        if self.names_group() {
            req.services().require_covered(req.segment("group"))?;
        }
        if grant.access < needed {
            return Err(Refusal::forbidden("token-read-only"));
        }
        Ok(())
    }

    pub(super) fn parse<I: DeserializeOwned, O>(
        route: &Route<I, O>,
        req: &RequestContext,
        body: &[u8],
    ) -> Result<I, Refusal> {
        let json: &[u8] = match route.info.method {
            Method::Get => return parse_query(req.uri.query().unwrap_or_default()),
            Method::Post if body.is_empty() => b"{}",
            // Files that are saved on Windows often start with a byte order mark.
            Method::Post => body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body),
        };
        // serde would also read a struct from a list of its fields' values.
        if json.trim_ascii_start().starts_with(b"[") {
            let detail = "the body must be a JSON object, but is a list";
            return Err(malformed(detail));
        }
        serde_json::from_slice(json).map_err(|error| malformed(detail!("body-unreadable", error)))
    }

    /// Takes the route so that the compiler checks the handler's result against it.
    pub(super) fn serialize<I, O: Serialize>(_: &Route<I, O>, output: &O) -> Response {
        Json(json!(output)).into_response()
    }
}

fn parse_query<I: DeserializeOwned>(query: &str) -> Result<I, Refusal> {
    serde_urlencoded::from_str(query)
        .map_err(|error| malformed(format!("the query {query:?} can't be read: {error}")))
}

fn malformed(detail: impl Into<Detail>) -> Refusal {
    Refusal::new(StatusCode::BAD_REQUEST, "malformed").because(detail)
}
