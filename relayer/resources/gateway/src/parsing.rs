//! Request parsing that REST, GraphQL and gRPC share.

use axum::http::{HeaderMap, header};
use folkmoot_commons::{Refusal, Rule};
use serde::Deserializer;
use serde::de::DeserializeOwned;

/// Deserializes a value. The error names the invalid field.
pub(crate) fn parse<'de, T: DeserializeOwned>(
    what: &str,
    from: impl Deserializer<'de>,
) -> Result<T, Refusal> {
    serde_path_to_error::deserialize(from)
        .map_err(|error| Rule::Invalid.because(format!("{what} can't be read: {error}")))
}

/// Returns the bearer token, or an empty string if there is none.
pub(crate) fn bearer(headers: &HeaderMap) -> &str {
    let given = headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.split_once(' '));
    given
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map_or("", |(_, token)| token.trim())
}
