//! Builds the contracts' IDLs, and corrects the schemas that schemars derives from their types.

use schemars::schema_for;
use serde_json::{Value, json};

/// The schemas of one contract. An entry point that accepts nothing has null.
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
        for (entry_point, title) in [
            ("instantiate", "InstantiateMsg"),
            ("execute", "ExecuteMsg"),
            ("query", "QueryMsg"),
        ] {
            if let Some(schema) = idl[entry_point].as_object_mut() {
                schema.insert("title".into(), title.into());
            }
        }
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

/// Leaves out the group contract's messages, which only the proxy's own group can send to it.
pub fn proxy() -> Interface {
    use cosmwasm_std::HexBinary;
    use folkmoot_api::joint_books::JointBooks;
    use folkmoot_api::msg::ProposalId;
    use folkmoot_proxy::msg;
    use folkmoot_proxy::statement::Profile;

    // These answers have only some fields of a group's answer, and no Rust type.
    let partial =
        json!({ "title": "PartialAnswer", "type": "object", "additionalProperties": true });
    // ts-codegen spells the derived title, `Nullable_uint64`, in two ways.
    let mut local_proposal = json!(schema_for!(Option<ProposalId>));
    local_proposal["title"] = "NullableProposalId".into();
    Interface {
        instantiate: json!(schema_for!(msg::InstantiateMsg)),
        execute: json!(schema_for!(msg::ProxyMsg)),
        query: json!(schema_for!(msg::ProxyQuery)),
        migrate: Value::Null,
        responses: json!({
            "link": schema_for!(msg::LinkView),
            "position": schema_for!(msg::Position),
            "statements": schema_for!(Vec<msg::Sent>),
            "received": schema_for!(Option<msg::Received>),
            "accepted_hash": schema_for!(Option<HexBinary>),
            "progress": schema_for!(Option<msg::Sent>),
            "remote_proposal": schema_for!(Option<msg::RemoteProposal>),
            "local_proposal": local_proposal,
            "profile": schema_for!(Option<Profile>),
            "conflicts": schema_for!(Vec<msg::Conflict>),
            "evidence": schema_for!(Vec<msg::Evidence>),
            "readable": schema_for!(Vec<u64>),
            "joint_books": schema_for!(JointBooks),
            "has_ballots": schema_for!(bool),
            "group": partial, "proposal_view": partial, "content": partial, "document": partial,
        }),
    }
}

/// A group reaches this contract only by a migration, and answers no query until it has left it.
pub fn upgrade() -> Interface {
    Interface {
        instantiate: Value::Null,
        execute: json!(schema_for!(folkmoot_upgrade::contract::ExecuteMsg)),
        query: Value::Null,
        migrate: json!(schema_for!(folkmoot_api::msg::MigrateMsg)),
        responses: json!({}),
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
