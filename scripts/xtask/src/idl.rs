//! Corrects the schemas that schemars derives from the contract's types.

use serde_json::Value;

/// The variant's own comment, which schemars replaces with that of the `SeatSpec` in it.
const OFFER_SEAT: &str = "From a delegate in a federation: offers a group the sender's vote. The sender's seat ends when \
    that group joins. The new seat gets the sender's standing and weight. Needs contract 0.4.2 or later.";

/// Also finds the message among the definitions, where orders refer to it.
pub fn describe_offer_seat(schema: &mut Value) {
    if schema["required"][0] == "offer_seat" {
        schema["description"] = OFFER_SEAT.into();
        return;
    }
    match schema {
        Value::Object(fields) => fields.values_mut().for_each(describe_offer_seat),
        Value::Array(schemas) => schemas.iter_mut().for_each(describe_offer_seat),
        _ => {}
    }
}

/// Removes each default that is a string from the fields whose type is a reference. ts-codegen would give such a field
/// a type like `Filling & string`, which rejects the variants that have data.
pub fn remove_enum_defaults(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            if fields.contains_key("allOf") && fields.get("default").is_some_and(Value::is_string) {
                fields.retain(|key, _| key != "default");
            }
            fields.values_mut().for_each(remove_enum_defaults);
        }
        Value::Array(schemas) => schemas.iter_mut().for_each(remove_enum_defaults),
        _ => {}
    }
}
