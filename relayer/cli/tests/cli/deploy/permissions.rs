//! A chain that restricts who may store code and instantiate it. The embedded chain has no such rules, so a proxy
//! reports them.

use axum::routing::post;
use axum::{Json, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    AccessConfig, AccessType, Params, QueryCodesResponse, QueryParamsResponse,
};
use cosmos_sdk_proto::traits::Message;
use harness::http;
use serde_json::Value;
use tokio::runtime::Runtime;

use super::relayer::write_groups;
use crate::cli::harness::{Net, assert_has};

type CodesChange = fn(&mut QueryCodesResponse);

fn nobody() -> Option<AccessConfig> {
    Some(AccessConfig {
        permission: AccessType::Nobody.into(),
        addresses: Vec::new(),
    })
}

fn restrict(path: &str, answer: &[u8], change: CodesChange) -> Option<Vec<u8>> {
    match path {
        "/cosmwasm.wasm.v1.Query/Codes" => {
            let mut codes = QueryCodesResponse::decode(answer).unwrap();
            change(&mut codes);
            Some(codes.encode_to_vec())
        }
        "/cosmwasm.wasm.v1.Query/Params" => {
            let params = Some(Params {
                code_upload_access: nobody(),
                instantiate_default_permission: AccessType::Everybody.into(),
            });
            Some(QueryParamsResponse { params }.encode_to_vec())
        }
        _ => None,
    }
}

/// Returns the URL of a node on which only governance may store code.
fn start_proxy(runtime: &Runtime, net: &Net, change: CodesChange) -> String {
    let node = net.started["rpc"].as_str().unwrap().to_owned();
    let forward = move |Json(request): Json<Value>| async move {
        let response = http::client().post(node).json(&request).send().await;
        let mut response: Value = response.unwrap().json().await.unwrap();
        let path = request["params"]["path"].as_str().unwrap_or_default();
        if let Some(value) = response.pointer_mut("/result/response/value") {
            let answer = BASE64_STANDARD.decode(value.as_str().unwrap_or_default());
            if let Some(changed) = restrict(path, &answer.unwrap(), change) {
                *value = BASE64_STANDARD.encode(changed).into();
            }
        }
        Json(response)
    };
    let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0"));
    let listener = listener.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let routes = Router::new().route("/", post(forward));
    runtime.spawn(async { axum::serve(listener, routes).await });
    url
}

#[test]
fn a_dry_run_and_doctor_report_what_the_chain_forbids() {
    let (net, runtime) = (Net::start(), Runtime::new().unwrap());
    write_groups(&net, "1ustake", &["North"]);
    let without_code: CodesChange = |codes| codes.code_infos.clear();
    let closed_code: CodesChange = |codes| {
        for code in &mut codes.code_infos {
            code.instantiate_permission = nobody();
        }
    };
    for (change, refusal, finding) in [
        (
            without_code,
            "may not store code there",
            "governance may store code",
        ),
        (
            closed_code,
            "may not create contracts from code 1",
            "governance may instantiate it",
        ),
    ] {
        let node = start_proxy(&runtime, &net, change);
        let dry_run = ["deploy", "federation.toml", "--dry-run", "--node", &node];
        assert_has(
            &net.error(0, &dry_run),
            &[refusal, "Ask the chain's governance"],
        );
        assert_has(&net.run(0, &["doctor", "--node", &node]).stdout, &[finding]);
    }
}

#[test]
fn doctor_warns_if_the_only_code_is_no_release_of_the_contract() {
    let (net, runtime) = (Net::start(), Runtime::new().unwrap());
    let node = start_proxy(&runtime, &net, |codes| {
        codes.code_infos.truncate(1);
        codes.code_infos[0].data_hash = vec![7; 32];
    });
    let warning = "is no release of the group contract";
    let unnamed = net.run(0, &["doctor", "--node", &node]).stdout;
    assert_has(&unnamed, &[warning, "name it with --code"]);
    let named = net
        .run(0, &["doctor", "--node", &node, "--code", "1"])
        .stdout;
    assert_has(&named, &["code 1 ("]);
    assert!(!named.contains(warning), "{named}");
}

#[test]
fn a_dry_run_fails_for_a_deployer_without_an_account() {
    let net = Net::start();
    let seat = format!("{{ name = \"Ann\", wallet = \"{}\" }}", net.address(1));
    super::write_file(
        &net,
        &format!("[[groups]]\nname = \"North\"\nseats = [{seat}]\n"),
    );
    let mut command = net.command(0);
    command.env("FOLKMOOT_MNEMONIC_PATH", "m/44'/118'/0'/0/9999");
    let output = command
        .args(["deploy", "federation.toml", "--dry-run"])
        .output();
    let error = crate::cli::harness::CommandOutput::of(&output.unwrap()).error();
    assert_has(&error, &["the chain has no such account"]);
}
