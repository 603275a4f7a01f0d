//! Reads the responses of relayers of other releases.
//!
//! A relayer always writes every field of a response. A client requires only the fields that it can't work without,
//! so the others have defaults.

use schemars::schema::Schema;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

/// The schema names of the responses that have defaults.
const RESPONSES: [&str; 6] = [
    "BallotForm",
    "OrderForm",
    "PaymentFormat",
    "Problem",
    "Receipt",
    "UnsignedOrder",
];

/// Reads a field, or returns its default if it has a form that this release doesn't know.
pub(super) fn or_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: DeserializeOwned + Default,
{
    let value = Value::deserialize(deserializer)?;
    Ok(serde_json::from_value(value).unwrap_or_default())
}

/// Makes the schemas of responses describe what a relayer writes. As derived, they describe what a client accepts.
pub fn require_defaulted_fields(definitions: &mut schemars::Map<String, Schema>) {
    for name in RESPONSES {
        let Some(Schema::Object(schema)) = definitions.get_mut(name) else {
            continue;
        };
        let object = schema.object();
        for (field, property) in &mut object.properties {
            if let Schema::Object(property) = property
                && property.metadata().default.take().is_some()
            {
                object.required.insert(field.clone());
            }
        }
    }
}
