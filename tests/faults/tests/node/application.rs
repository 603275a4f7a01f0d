//! Faults in ABCI queries and in broadcasts.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use conformance::draft::{Draft, Person};
use cosmrs::proto::cosmos::tx::v1beta1::{SimulateRequest, SimulateResponse};
use cosmrs::proto::cosmwasm::wasm::v1::{
    MsgInstantiateContract, QuerySmartContractStateRequest, QuerySmartContractStateResponse,
};
use faults::{Fault, Rule};
use prost::Message;
use serde_json::{Value, json};

use super::stage::{Stage, height};

pub async fn a_refusal_has_its_code_and_text(stage: &Stage) {
    let real = stage.real.height().await.unwrap();
    stage.proxy.set(Fault::Refused {
        code: 11,
        log: "out of gas in location: wasm contract".to_owned(),
    });
    let query = json!({"path": "/cosmos.bank.v1beta1.Query/TotalSupply", "data": ""});
    let answer = &stage.see("abci_query", &query).await["response"];
    assert_eq!(answer["code"], 11);
    assert_eq!(answer["codespace"], "sdk");
    assert_eq!(answer["log"], "out of gas in location: wasm contract");
    assert_eq!(answer["value"], Value::Null);
    assert!(height(&answer["height"]) >= real);
    stage.proxy.clear();
    assert_eq!(stage.see("abci_query", &query).await["response"]["code"], 0);
}

pub async fn a_simulation_tells_too_little_gas(stage: &Stage) {
    let request = SimulateRequest {
        tx_bytes: stage.gift().await,
        ..SimulateRequest::default()
    };
    let data = hex::encode(request.encode_to_vec());
    let query = json!({"path": "/cosmos.tx.v1beta1.Service/Simulate", "data": data});
    let gas = async || {
        let answer = stage.see("abci_query", &query).await;
        let value = BASE64_STANDARD.decode(answer["response"]["value"].as_str().unwrap());
        let answer = SimulateResponse::decode(value.unwrap().as_slice()).unwrap();
        answer.gas_info.unwrap().gas_used
    };
    let real = gas().await;
    stage.proxy.set(Fault::Underestimated);
    let percent = gas().await * 100 / real;
    assert!((45..=55).contains(&percent), "{percent} % of {real}");
}

pub async fn a_transaction_is_swallowed(stage: &Stage) {
    stage.proxy.set(Fault::Swallowed);
    let tx = stage.gift().await;
    let answer = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    let answer = &answer.unwrap()["body"]["result"];
    assert_eq!(answer["code"], 0, "{answer}");
    let hash = answer["hash"].as_str().unwrap().to_owned();
    stage.blocks(2).await;
    let found = stage.look_up(&hash).await;
    assert_eq!(found["error"]["data"], format!("tx ({hash}) not found"));

    // An invalid transaction is still rejected.
    let answer = stage.seen.broadcast("broadcast_tx_sync", b"no transaction");
    let answer = &answer.await.unwrap()["body"]["result"];
    assert_eq!(
        (&answer["code"], &answer["codespace"]),
        (&json!(2), &json!("sdk"))
    );

    stage.proxy.clear();
    let answer = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    assert_eq!(answer.unwrap()["body"]["result"]["hash"], hash);
    stage.real.included(&hash).await.unwrap();
}

/// Runs only on the embedded chain, whose genesis includes the group contract's code.
pub async fn a_newer_contract(stage: &Stage) {
    let (one, other) = (founded(stage).await, founded(stage).await);
    stage.proxy.set(Rule::of(Fault::Newer).about(&one));
    let field = "not_known_to_anybody_yet";
    let ask = async |group: &str, query: Value| {
        let request = QuerySmartContractStateRequest {
            address: group.to_owned(),
            query_data: query.to_string().into_bytes(),
        };
        let data = hex::encode(request.encode_to_vec());
        let params = json!({"path": "/cosmwasm.wasm.v1.Query/SmartContractState", "data": data});
        let answer = stage.see("abci_query", &params).await;
        let value = answer["response"]["value"].as_str().unwrap();
        let value = BASE64_STANDARD.decode(value).unwrap();
        let answer = QuerySmartContractStateResponse::decode(value.as_slice()).unwrap();
        serde_json::from_slice::<Value>(&answer.data).unwrap()
    };
    let view = ask(&one, json!({"group": {}})).await;
    assert_eq!(
        (&view["name"], &view[field]),
        (&json!("Swim"), &json!(true))
    );
    let seats = ask(&one, json!({"seats": {}})).await;
    assert_eq!(
        (&seats[0]["seat"], &seats[0][field]),
        (&json!(1), &json!(true))
    );
    let view = ask(&other, json!({"group": {}})).await;
    assert_eq!(
        (&view["name"], &view[field]),
        (&json!("Swim"), &Value::Null)
    );
    stage.proxy.clear();
    stage.proxy.set(Rule::of(Fault::Exchanged).about(&one));
    assert_eq!(ask(&one, json!({"group": {}})).await, json!({"count": 1}));
}

async fn founded(stage: &Stage) -> String {
    let founder: &Person = &stage.real.people[0];
    let founding = MsgInstantiateContract {
        sender: founder.address.clone(),
        admin: String::new(),
        code_id: 1,
        label: "group".to_owned(),
        msg: group(&founder.address).to_string().into_bytes(),
        funds: vec![],
    };
    let account = stage.real.account(&founder.address).await.unwrap();
    let tx = Draft::of(&founding).sign(founder, &stage.real.id, &account);
    let sent = stage
        .real
        .broadcast("broadcast_tx_sync", &tx.unwrap())
        .await;
    let hash = sent.unwrap()["body"]["result"]["hash"]
        .as_str()
        .unwrap()
        .to_owned();
    let found = stage.real.included(&hash).await.unwrap();
    let result = &found["body"]["result"]["tx_result"];
    assert_eq!(result["code"], 0, "{}", result["log"]);
    let mut events = result["events"].as_array().unwrap().iter();
    let event = events.find(|event| event["type"] == "instantiate").unwrap();
    let mut attributes = event["attributes"].as_array().unwrap().iter();
    let address = attributes
        .find(|one| one["key"] == "_contract_address")
        .unwrap();
    address["value"].as_str().unwrap().to_owned()
}

fn group(founder: &str) -> Value {
    use folkmoot_group::charter::CharterSpec;
    use folkmoot_group::msg::{InstantiateMsg, SeatSpec, Standing};
    use folkmoot_group::wallet::{Holder, Wallet};
    use folkmoot_rules::{Rule, Seconds};
    json!(InstantiateMsg {
        name: "Swim".to_owned(),
        charter: CharterSpec::simple(Rule::majority(), Seconds::days(1)),
        seats: vec![SeatSpec {
            name: "Ann".to_owned(),
            holder: Holder::person(vec![Wallet::Cosmos(founder.to_owned())]),
            standing: Standing::Core,
            weight: None,
        }],
        founded: true,
    })
}
