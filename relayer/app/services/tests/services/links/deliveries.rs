//! The published deliveries have their stated outcomes on the real proxy, and the specification names what they contain.

use cosmwasm_std::testing::{MockApi, message_info, mock_dependencies, mock_env};
use cosmwasm_std::{Addr, Timestamp, from_json};
use folkmoot_protocol::links::proxy::contract::{execute, instantiate, query};
use folkmoot_protocol::links::proxy::msg::{InstantiateMsg, ProxyQuery};
use folkmoot_protocol::links::{Envelope, Position, Terms};
use serde_json::{Value, json};

use super::vector;

#[test]
fn each_delivery_has_its_stated_outcome() {
    let terms: Terms = vector("/partner_vote/terms");
    let mut deps = mock_dependencies();
    deps.api = MockApi::default().with_prefix("wasm");
    let mut env = mock_env();
    env.contract.address = Addr::unchecked(&terms.upper.proxy);
    env.block.chain_id.clone_from(&terms.upper.chain_id);
    env.block.time = Timestamp::from_seconds(vector("/deliveries/time"));
    let info = message_info(&Addr::unchecked(&terms.upper.accounts[0]), &[]);
    instantiate(
        deps.as_mut(),
        env.clone(),
        info.clone(),
        InstantiateMsg { terms },
    )
    .unwrap();
    let mut before = Position::default();
    for step in vector::<Vec<Value>>("/deliveries/steps") {
        let message = json!({ "deliver": step["deliver"] });
        let delivered = execute(deps.as_mut(), env.clone(), info.clone(), message);
        let answer = query(deps.as_ref(), env.clone(), ProxyQuery::Position {});
        let after: Position = from_json(answer.unwrap()).unwrap();
        let outcome = match &delivered {
            Err(_) => "rejected",
            Ok(_) if after.halted => "halted",
            Ok(_) if after == before => "ignored",
            Ok(_) => "accepted",
        };
        assert_eq!(step["outcome"], outcome, "{}: {delivered:?}", step["about"]);
        before = after;
    }
    assert_eq!(before.accepted.number, 5);
}

fn fields(value: &Value) -> Vec<String> {
    let all = value.as_object().into_iter().flatten();
    all.map(|(name, _)| name.clone()).collect()
}

#[test]
fn the_specification_names_every_field_of_a_sync_message_and_every_result() {
    let pages = ["site-protocol", "site-statements"].map(|name| {
        let root = env!("CARGO_MANIFEST_DIR");
        std::fs::read_to_string(format!("{root}/../../../docs/integrating/{name}.md")).unwrap()
    });
    let request: Envelope = vector("/sync/request");
    let response: Value = vector("/sync/response");
    let (_, message) = Envelope::parse(response.to_string().as_bytes()).unwrap();
    assert_eq!(message.reply_to, Some(request.hash()));
    let mut names = fields(&json!(message));
    for body in vector::<Vec<Value>>("/bodies") {
        names.extend(fields(&body["result"]));
        names.extend(
            body["result"]["refused"]["code"]
                .as_str()
                .map(str::to_owned),
        );
    }
    for name in names {
        assert!(pages.concat().contains(&format!("`{name}`")), "{name}");
    }
}
