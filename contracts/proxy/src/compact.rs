//! Reads and writes the group's largest types with its compact codec. Serde's code for them wouldn't fit in the wasm.

use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Deserializer, de};
use serde_json::Value;

/// For `#[serde(deserialize_with)]`.
pub(crate) fn deserialize<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: Decode,
{
    from_value(&Value::deserialize(deserializer)?).map_err(de::Error::custom)
}

pub(crate) fn from_value<T: Decode>(value: &Value) -> serde_json::Result<T> {
    folkmoot_wire::from_json(&serde_json::to_vec(value)?).map_err(de::Error::custom)
}

pub(crate) fn to_value<T: Encode>(value: &T) -> serde_json::Result<Value> {
    serde_json::from_slice(&folkmoot_wire::to_json(value))
}
