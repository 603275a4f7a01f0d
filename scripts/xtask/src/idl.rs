//! Builds the contracts' IDLs, and corrects the schemas that schemars derives from their types.

use schemars::schema_for;
use serde_json::{Value, json};

/// The schemas of one contract. A contract that can't be migrated has null for `migrate`.
pub struct Interface {
    pub instantiate: Value,
    pub execute: Value,
    pub query: Value,
    pub migrate: Value,
    /// An object with the schema of each query's answer.
    pub responses: Value,
}

impl Interface {
    /// Returns the format that cosmwasm-schema writes and ts-codegen reads.
    pub fn into_idl(self, name: &str, version: &str) -> Value {
        let mut idl = json!({
            "contract_name": name, "contract_version": version, "idl_version": "1.0.0",
            "instantiate": self.instantiate, "execute": self.execute, "query": self.query,
            "migrate": self.migrate, "sudo": null, "responses": self.responses,
        });
        // ts-codegen finds the messages by these titles.
        idl["instantiate"]["title"] = "InstantiateMsg".into();
        idl["execute"]["title"] = "ExecuteMsg".into();
        idl["query"]["title"] = "QueryMsg".into();
        remove_enum_defaults(&mut idl);
        idl
    }
}

pub fn ballot_box() -> Interface {
    use folkmoot_api::ballot_box::{
        BoxBallot, BoxMsg, BoxQuery, CeremonyView, ElectionResult, VoteView,
    };

    Interface {
        instantiate: json!(schema_for!(cosmwasm_std::Empty)),
        execute: json!(schema_for!(BoxMsg)),
        query: json!(schema_for!(BoxQuery)),
        migrate: Value::Null,
        responses: json!({
            "vote": schema_for!(VoteView), "ballots": schema_for!(Vec<BoxBallot>),
            "winners": schema_for!(ElectionResult), "ceremony": schema_for!(CeremonyView),
        }),
    }
}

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
fn remove_enum_defaults(schema: &mut Value) {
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
