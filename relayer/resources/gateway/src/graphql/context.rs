//! Helpers for resolvers: the request's caller, errors, and the response's size limit.

use std::sync::Arc;

use async_graphql::{Context, Result};
use folkmoot_commons::{Caller, Refusal};
use folkmoot_hub::Hub;
use serde_json::Value;

use super::limits::ResponseSize;

pub(super) type JsonValue = async_graphql::Json<Value>;

pub(super) fn hub_and_caller<'c>(context: &Context<'c>) -> Result<&'c (Arc<Hub>, Caller)> {
    context.data()
}

pub(super) fn to_error(refusal: Refusal) -> async_graphql::Error {
    async_graphql::Error::new_with_source(refusal)
}

pub(super) fn count_bytes(context: &Context<'_>, bytes: usize) -> Result<()> {
    context.data::<ResponseSize>()?.add(bytes).map_err(to_error)
}

/// Returns a field whose size the query doesn't show, unless the response is too large already.
pub(super) fn sized(context: &Context<'_>, value: impl FnOnce() -> Value) -> Result<JsonValue> {
    count_bytes(context, 0)?;
    let value = value();
    count_bytes(context, value.to_string().len())?;
    Ok(value.into())
}
