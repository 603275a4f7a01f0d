//! Shows the error codes in a response as sentences, as the relayer and the commands do, so that tests can quote them.

use cw_multi_test::AppResponse;
use folkmoot_group::error::with_sentence;
use serde_json::Value;

/// Rewrites each `reason` in the events, and in the data if that lists ballots' results or warnings.
pub fn in_response(mut response: AppResponse) -> AppResponse {
    let attributes = (response.events.iter_mut()).flat_map(|event| &mut event.attributes);
    for attribute in attributes.filter(|attribute| attribute.key == "reason") {
        attribute.value = with_sentence(&attribute.value);
    }
    if let Some(data) = &mut response.data
        && let Ok(mut value) = serde_json::from_slice(data)
        && in_json(&mut value)
    {
        *data = value.to_string().into_bytes().into();
    }
    response
}

/// Returns whether the value has a reason.
fn in_json(value: &mut Value) -> bool {
    if let Some(Value::String(reason)) = value.get_mut("reason") {
        *reason = with_sentence(reason);
        return true;
    }
    let children: Vec<_> = match value {
        Value::Array(items) => items.iter_mut().collect(),
        Value::Object(fields) => fields.values_mut().collect(),
        _ => Vec::new(),
    };
    let mut has_reason = false;
    for child in children {
        has_reason |= in_json(child);
    }
    has_reason
}
