//! Request decoding and errors that all gRPC services share.

use prost::Message;

use crate::chain::error::{AbciError, Kind};

pub fn unknown() -> AbciError {
    AbciError::new(Kind::UnknownRequest, "unknown query path")
}

pub fn request<M: Message + Default>(data: &[u8]) -> Result<M, AbciError> {
    M::decode(data).map_err(|error| AbciError::new(Kind::InvalidRequest, error))
}

/// Formats an error as a gRPC status.
pub fn status(code: &str, kind: Kind, detail: impl std::fmt::Display) -> AbciError {
    AbciError::new(kind, format!("rpc error: code = {code} desc = {detail}"))
}
