//! JSON-RPC errors, with the codes and messages that CometBFT uses.

/// A JSON-RPC error object.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message} ({code}): {data}")]
pub struct RpcError {
    /// The JSON-RPC error code.
    pub code: i32,
    /// The standard description of the code.
    pub message: &'static str,
    /// Details of this error. May be empty.
    pub data: String,
}

impl RpcError {
    fn new(code: i32, message: &'static str, data: impl Into<String>) -> Self {
        Self {
            code,
            message,
            data: data.into(),
        }
    }

    /// The body can't be parsed as a request.
    pub fn parse(data: impl Into<String>) -> Self {
        Self::new(-32700, "Parse error. Invalid JSON", data)
    }

    /// The body is JSON, but the request is not acceptable.
    pub(crate) fn invalid_request(data: impl Into<String>) -> Self {
        Self::new(-32600, "Invalid Request", data)
    }

    /// There is no such method.
    pub(crate) fn method_not_found() -> Self {
        Self::new(-32601, "Method not found", "")
    }

    /// The parameters are invalid for the method.
    pub(crate) fn invalid_params(data: impl Into<String>) -> Self {
        Self::new(-32602, "Invalid params", data)
    }

    /// Whether this is an "Invalid params" error.
    pub(crate) fn is_about_params(&self) -> bool {
        self.code == Self::invalid_params("").code
    }

    /// The request was valid, but handling it failed.
    pub fn internal(data: impl Into<String>) -> Self {
        Self::new(-32603, "Internal error", data)
    }
}
