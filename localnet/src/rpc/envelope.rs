//! JSON-RPC 2.0 requests and responses.

use serde::Deserialize;
use serde_json::{Value, json};

use super::error::RpcError;
use super::method::{Method, ParamEncoding};

/// A request whose parameters have not been parsed yet.
#[derive(Debug, Deserialize)]
pub struct Request {
    /// A request with a missing or null id gets no response.
    #[serde(default)]
    pub id: Option<Id>,
    #[serde(default)]
    method: String,
    #[serde(default)]
    params: Value,
}

/// A request id, which the response repeats.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
pub enum Id {
    Text(String),
    Number(serde_json::Number),
}

impl Id {
    /// The id for a response to a request in a URI, which has no id of its own.
    pub fn none() -> Self {
        Self::Number((-1).into())
    }

    fn to_json(&self) -> Value {
        match self {
            Self::Text(text) => Value::from(text.as_str()),
            Self::Number(number) => Value::Number(number.clone()),
        }
    }
}

impl Request {
    pub fn parse(value: Value) -> Result<Self, RpcError> {
        serde_json::from_value(value).map_err(|error| parse_error(&error))
    }

    /// Parses the method and its parameters.
    pub fn method(self) -> Result<Method, RpcError> {
        Method::parse(&self.method, self.params, ParamEncoding::Json)
    }
}

/// The error for a body that can't be parsed.
pub(crate) fn parse_error(error: &serde_json::Error) -> RpcError {
    RpcError::parse(format!("error unmarshaling request: {error}"))
}

/// Moves a value into an object. `json!` would make a deep copy of it.
pub(crate) fn with_field(mut object: Value, name: &str, value: Value) -> Value {
    object[name] = value;
    object
}

/// Builds a response. `id` is `None` if the request could not be parsed.
pub fn response(id: Option<&Id>, result: Result<Value, RpcError>) -> Value {
    let mut response = match result {
        Ok(result) => with_field(json!({"jsonrpc": "2.0"}), "result", result),
        Err(error) => {
            let mut object = json!({"code": error.code, "message": error.message});
            if !error.data.is_empty() {
                object["data"] = error.data.into();
            }
            json!({"jsonrpc": "2.0", "error": object})
        }
    };
    if let Some(id) = id {
        response["id"] = id.to_json();
    }
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_request_gets_its_json_rpc_error_code() {
        let code = |value: Value| {
            Request::parse(value)
                .and_then(Request::method)
                .unwrap_err()
                .code
        };
        let call =
            |method: &str, params| code(json!({"id": 1, "method": method, "params": params}));
        assert_eq!(code(json!(1)), -32700);
        assert_eq!(code(json!({"id": 1, "method": 5})), -32700);
        assert_eq!(code(json!({"id": [], "method": "health"})), -32700);
        assert_eq!(code(json!({"id": 1})), -32601);
        assert_eq!(code(json!({"id": 1, "method": "nope"})), -32601);
        assert_eq!(call("abci_query", json!({"path": 1})), -32602);
        assert_eq!(call("broadcast_tx_sync", json!({"tx": "%"})), -32602);
        assert_eq!(call("block", json!({"height": 1})), -32602);
    }

    #[test]
    fn an_unparsable_request_is_answered_without_an_id() {
        let answer = response(None, Err(RpcError::parse("x")));
        assert!(answer.get("id").is_none());
        let answer = response(Some(&Id::none()), Err(RpcError::method_not_found()));
        assert_eq!(answer["id"], -1);
        assert!(answer["error"].get("data").is_none());
    }
}
