//! HTTP handlers: JSON-RPC over POST, and URI requests over GET.

use std::collections::HashMap;

use axum::body::Bytes;
use axum::extract::{Path, Query};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde_json::{Map, Value};

use super::backend::Backend;
use super::envelope::{Id, Request, parse_error, response};
use super::error::RpcError;
use super::method::{Method, ParamEncoding};
use super::origin::Source;
use super::state::Node;
use super::uri;

/// The most requests in one batch: CometBFT's default.
const MAX_BATCH: usize = 10;

const INDEX: &str =
    "Folkmoot localnet: CometBFT RPC by POST on /, by GET on /<method>, and on /websocket.\n";

fn json(status: StatusCode, body: &Value) -> Response {
    let headers = [(header::CONTENT_TYPE, "application/json")];
    (status, headers, body.to_string()).into_response()
}

fn failed(error: RpcError) -> Response {
    let status = StatusCode::INTERNAL_SERVER_ERROR;
    json(status, &response(None, Err(error)))
}

/// Handles one request or a batch. Like CometBFT, it unwraps a batch that has only one response.
pub async fn post<B: Backend>(Node(backend): Node<B>, headers: HeaderMap, body: Bytes) -> Response {
    if body.is_empty() {
        return INDEX.into_response();
    }
    let requests = match read(&body) {
        Ok(requests) => requests,
        Err(error) => return failed(error),
    };
    if requests.len() > MAX_BATCH {
        let detail =
            format!("batch request exceeds maximum ({MAX_BATCH}) allowed number of requests");
        let refused = response(None, Err(RpcError::invalid_request(detail)));
        return json(StatusCode::OK, &refused);
    }
    let mut answers = Vec::with_capacity(requests.len());
    for request in requests {
        answers.extend(answer(&backend, request, Source::of(&headers)).await);
    }
    match answers.len() {
        0 => StatusCode::OK.into_response(),
        1 => json(StatusCode::OK, &answers.remove(0)),
        _ => json(StatusCode::OK, &Value::Array(answers)),
    }
}

fn read(body: &[u8]) -> Result<Vec<Request>, RpcError> {
    let parsed = serde_json::from_slice(body).map_err(|error| parse_error(&error))?;
    match parsed {
        Value::Array(batch) => batch.into_iter().map(Request::parse).collect(),
        single => Ok(vec![Request::parse(single)?]),
    }
}

/// Handles a request. A request without an id is ignored.
pub async fn answer<B: Backend>(backend: &B, request: Request, source: Source) -> Option<Value> {
    let id = request.id.clone()?;
    let result = match request.method().and_then(|method| source.admit(method)) {
        Ok(method) => backend.call(method).await,
        Err(error) => Err(error),
    };
    Some(response(Some(&id), result))
}

/// Handles a request in a URI, such as `/block?height=5` or `/tx?hash=0xAB…`.
pub async fn get<B: Backend>(
    Node(backend): Node<B>,
    Path(name): Path<String>,
    Query(query): Query<HashMap<String, String>>,
    headers: HeaderMap,
) -> Response {
    let params = query.into_iter();
    let params = params.map(|(key, text)| Ok((key.clone(), uri::value(&name, &key, &text)?)));
    let params: Result<Map<String, Value>, String> = params.collect();
    let method = params
        .map_err(|error| ParamEncoding::Http.invalid_params(error))
        .and_then(|params| Method::parse(&name, Value::Object(params), ParamEncoding::Http))
        .and_then(|method| Source::of(&headers).admit(method));
    let result = match method {
        Ok(method) => backend.call(method).await,
        Err(error) => Err(error),
    };
    let status = match &result {
        Ok(_) => StatusCode::OK,
        Err(error) if *error == RpcError::method_not_found() => {
            return (StatusCode::NOT_FOUND, "404 page not found\n").into_response();
        }
        Err(_) => StatusCode::INTERNAL_SERVER_ERROR,
    };
    json(status, &response(Some(&Id::none()), result))
}

/// Describes the server to someone who opens it in a browser.
pub async fn index() -> &'static str {
    INDEX
}
