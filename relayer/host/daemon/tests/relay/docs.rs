//! Runs the examples in docs/integrating/api.md as written, and validates them against the OpenAPI document.

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_daemon::config::{Config, Site};
use folkmoot_group::msg::SeatSpec;
use folkmoot_group::wallet::{Holder, Wallet};
use harness::builders::{charter, member, signer};
use harness::openapi::ApiSpec;
use harness::world::World;
use serde_json::{Value, json};

const TEXT: &str = include_str!("../../../../../docs/integrating/api.md");
/// The key of the wallet in the examples.
const KEY: &str = "4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318";
/// The placeholder for an omitted value.
const ANY: &str = "…";
/// Numbers at least this large are timestamps, which vary between runs.
const TIMES: u64 = 1_000_000_000;

/// A documented request and its expected response.
struct Example {
    method: &'static str,
    path: &'static str,
    body: Option<Value>,
    answer: Value,
}

fn examples() -> Vec<Example> {
    let mut blocks = TEXT.split("```http\n").skip(1).map(|rest| {
        let (request, rest) = rest
            .split_once("```\n```json\n")
            .expect("an answer follows");
        let (answer, _) = rest.split_once("```").unwrap();
        let (line, body) = request.split_once('\n').unwrap();
        let (method, path) = line.split_once(' ').unwrap();
        let body = Some(body.trim()).filter(|body| !body.is_empty());
        Example {
            method,
            path,
            body: body.map(|body| serde_json::from_str(body).unwrap()),
            answer: serde_json::from_str(answer).unwrap(),
        }
    });
    blocks.by_ref().collect()
}

/// Returns whether the response `found` matches the documented response `told`.
fn matches_example(told: &Value, found: &Value) -> bool {
    match (told, found) {
        (Value::String(text), _) if text == ANY => true,
        (Value::Object(told), Value::Object(found)) => {
            told.len() == found.len()
                && told.iter().all(|(key, told)| {
                    found
                        .get(key)
                        .is_some_and(|found| matches_example(told, found))
                })
        }
        (Value::Array(told), Value::Array(found)) => {
            let mut pairs = told.iter().zip(found);
            told.len() == found.len() && pairs.all(|(told, found)| matches_example(told, found))
        }
        (Value::Number(told), Value::Number(found)) => {
            let is_time = |number: &serde_json::Number| number.as_u64() >= Some(TIMES);
            told == found || is_time(told) && is_time(found)
        }
        _ => told == found,
    }
}

/// Fills in the values that vary between runs: the fields of the last signing form, and the wallet's signature.
fn fill(body: &mut Value, form: &Value) {
    let Some(digest) = form["digest"].as_str() else {
        return;
    };
    let digest = hex::decode(digest).unwrap().try_into().unwrap();
    let signer = EthereumSigner::from_hex(&KEY.into()).unwrap();
    let signature = format!("0x{}", hex::encode(signer.sign_digest(&digest).unwrap()));
    for key in ["number", "expires"] {
        let told = form["order"].get(key).or(form.get(key));
        if let (Some(value), Some(told)) = (body.get_mut(key), told) {
            *value = told.clone();
        }
    }
    if body.get("signature").is_some() {
        body["signature"] = json!(signature);
    }
    if body.get("signatures").is_some() {
        body["signatures"][0]["signature"] = json!(signature);
    }
}

#[tokio::test]
async fn the_api_examples_work_as_written() {
    let world = World::with(&["founder", "carrier", "Ann", "Grill Club's relayer"]).await;
    let wallet = EthereumSigner::from_hex(&KEY.into()).unwrap().address();
    let bob = SeatSpec {
        holder: Holder::person(vec![Wallet::Ethereum(wallet)]),
        ..signer("Bob")
    };
    let group = world
        .create_group("Grill Club", charter(3), vec![member("Ann"), bob])
        .await;
    world.propose("Ann", &group, "A barbecue", vec![]).await;
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    let relay = world.relay_from(&config, &[("Grill Club", &group)]).await;
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();
    let (mut form, mut receipt) = (Value::Null, String::new());
    let (examples, described) = (examples(), ApiSpec::by(&world, &relay).await);
    assert!(examples.len() >= 6, "{}", examples.len());
    for Example {
        method,
        path,
        body,
        answer: told,
    } in examples
    {
        let path = path.replace("GROUP", &group).replace("RECEIPT", &receipt);
        let (status, found) = match body {
            Some(mut body) => {
                fill(&mut body, &form);
                described.check_request(&path, &body).unwrap();
                world.post(&relay, &path, &body).await
            }
            None => loop {
                let (status, found) = world.get(&relay, &path).await;
                if found["state"] != "received" {
                    break (status, found);
                }
            },
        };
        assert!(
            matches_example(&told, &found),
            "{method} {path}:\n{told:#}\n{found:#}"
        );
        described.answers(&path, status, &found).unwrap();
        if let Some(number) = found["receipt"].as_str() {
            receipt = number.to_owned();
        }
        form = found;
    }
}
