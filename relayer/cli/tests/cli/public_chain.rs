//! Commands and the relayer on a chain that differs from its node's settings, as public chains do.

use axum::routing::post;
use axum::{Json, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use cosmos_sdk_proto::cosmos::base::node::v1beta1::ConfigResponse;
use cosmos_sdk_proto::cosmos::base::v1beta1::DecCoin;
use cosmos_sdk_proto::traits::Message;
use harness::http;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::harness::{CommandOutput, Daemon, Net, assert_has};
use super::operator;

const NODE_CONFIG: &str = "/cosmos.base.node.v1beta1.Service/Config";
const FEE_MARKET: &str = "/feemarket.feemarket.v1.Query/GasPrice";

async fn call(node: &str, request: &Value) -> Value {
    let response = http::client().post(node).json(request).send().await;
    response.unwrap().json().await.unwrap()
}

/// The embedded chain behind a proxy that advertises 0.0025ustake and another coin, whatever the chain really charges.
struct Chain {
    net: Net,
    proxy: String,
    runtime: Runtime,
}

impl Chain {
    /// `market` is the price that the proxy's fee market reports, in units of 10⁻¹⁸.
    fn charging(price: &str, market: Option<&'static str>) -> Self {
        let (net, runtime) = (Net::start(), Runtime::new().unwrap());
        let node = net.started["rpc"].as_str().unwrap().to_owned();
        let request = json!({ "jsonrpc": "2.0", "id": 1, "method": "folkmoot_set_gas_price", "params": { "price": price } });
        assert_eq!(
            runtime.block_on(call(&node, &request))["result"]["price"],
            price
        );
        let forward = move |Json(mut request): Json<Value>| async move {
            let answer = response_for(request["params"]["path"].as_str(), market);
            if answer.is_some() {
                request["params"]["path"] = NODE_CONFIG.into();
            }
            let mut response = call(&node, &request).await;
            if let Some(answer) = answer {
                response["result"]["response"]["value"] = BASE64_STANDARD.encode(answer).into();
            }
            Json(response)
        };
        let listener = runtime
            .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
            .unwrap();
        let proxy = format!("http://{}", listener.local_addr().unwrap());
        let routes = Router::new().route("/", post(forward));
        runtime.spawn(async { axum::serve(listener, routes).await });
        Self {
            net,
            proxy,
            runtime,
        }
    }

    /// Founds a group through the proxy.
    fn create_group(&self, more: &[&str]) -> CommandOutput {
        let member = format!("Sam={}", self.net.address(1));
        let create = [
            "group",
            "create",
            "--json",
            "--name",
            "Club",
            "--member",
            &member,
            "--node",
            &self.proxy,
        ];
        self.net.run(0, &[&create, more].concat())
    }

    /// The fee and the simulated gas of a dry run.
    fn estimate(&self, more: &[&str]) -> (u64, u64) {
        cost(&self.create_group(&[more, &["--dry-run"]].concat()).json())
    }

    /// The gas used and the gas limit of the chain's last transaction.
    fn last_gas(&self) -> (u64, u64) {
        let request = json!({ "jsonrpc": "2.0", "id": 1, "method": "block_results", "params": {} });
        let block = self.runtime.block_on(call(&self.proxy, &request));
        let gas = |key| {
            block["result"]["txs_results"][0][key]
                .as_str()
                .unwrap()
                .parse()
                .unwrap()
        };
        (gas("gas_used"), gas("gas_wanted"))
    }
}

fn response_for(path: Option<&str>, market: Option<&str>) -> Option<Vec<u8>> {
    match path? {
        NODE_CONFIG => {
            let config = ConfigResponse {
                minimum_gas_price: "0.003000000000000000ibc/C4CF,0.002500000000000000ustake"
                    .to_owned(),
                ..ConfigResponse::default()
            };
            Some(config.encode_to_vec())
        }
        FEE_MARKET => {
            let price = DecCoin {
                denom: "ustake".to_owned(),
                amount: market?.to_owned(),
            };
            // Encode the price as field 1 of the response.
            Some([vec![0x0a], price.encode_length_delimited_to_vec()].concat())
        }
        _ => None,
    }
}

fn cost(report: &Value) -> (u64, u64) {
    let cost = &report["transactions"][0]["cost"];
    let fee = cost["fee"].as_str().unwrap_or_else(|| panic!("{report}"));
    (
        fee.trim_end_matches("ustake").parse().unwrap(),
        cost["gas"].as_u64().unwrap(),
    )
}

#[test]
fn the_fee_markets_price_is_paid_for_150_percent_of_the_gas() {
    let chain = Chain::charging("2", Some("2000000000000000000"));
    let (fee, gas) = chain.estimate(&[]);
    assert_eq!(fee, 2 * (gas * 150 / 100));
    let (fee, gas) = chain.estimate(&["--gas-percent", "200"]);
    assert_eq!(fee, 2 * 2 * gas);
    chain.create_group(&["--gas-percent", "300"]).json();
    let (used, limit) = chain.last_gas();
    assert!(limit > 2 * used, "{used} of {limit}");
    assert_eq!(chain.create_group(&["--gas-percent", "99"]).code, 2);
}

#[test]
fn a_refused_fee_is_raised_unless_the_price_was_given() {
    let chain = Chain::charging("0.075", None);
    let error = chain.create_group(&["--gas-price", "0.0025"]).error();
    assert_has(&error, &["insufficient fees", "FOLKMOOT_GAS_PRICE"]);
    chain.create_group(&[]).json();
}

#[test]
fn a_much_higher_price_is_paid_only_when_given() {
    let chain = Chain::charging("5", None);
    let error = chain.create_group(&[]).error();
    assert_has(
        &error,
        &["price of 5ustake", "limit is 0.25ustake", "--gas-price"],
    );
    chain.create_group(&["--gas-price", "5"]).json();
}

#[test]
fn a_wrong_denomination_is_refused_with_the_right_one() {
    let error = Chain::charging("0.075", None)
        .create_group(&["--denom", "uatom"])
        .error();
    assert_has(&error, &["required: ", "ustake", "FOLKMOOT_DENOM"]);
}

#[test]
fn an_embedded_chain_without_a_price_is_free() {
    let net = Net::start();
    let member = format!("Sam={}", net.address(1));
    let create = [
        "group",
        "create",
        "--name",
        "Club",
        "--member",
        &member,
        "--dry-run",
    ];
    assert_eq!(cost(&net.json(0, &create)).0, 0);
}

#[test]
fn the_pages_give_wallets_the_public_addresses() {
    let net = Net::start();
    operator::prepared(&net);
    operator::run(&net, &["relay", "init"]).text();
    let wallet_page = |settings: &[(&str, &str)]| {
        let mut relay = operator::command(&net, &["relay", "--json"]);
        relay
            .env("FOLKMOOT_PAGES", "true")
            .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
            .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0")
            .envs(settings.iter().copied());
        let (relay, started) = Daemon::start(relay);
        let url = format!("{}/wallet", started["api"].as_str().unwrap());
        let (status, page) = http::get(&url);
        assert_eq!(status, 200, "{page}");
        relay.stop();
        page
    };
    assert!(!wallet_page(&[]).contains("suggest"));
    let page = wallet_page(&[
        ("FOLKMOOT_PUBLIC_RPC", "https://rpc.example.org/"),
        ("FOLKMOOT_PUBLIC_REST", "https://rest.example.org"),
    ]);
    assert_has(
        &page,
        &[
            "suggest",
            "https://rpc.example.org",
            "https://rest.example.org",
        ],
    );
}

#[test]
fn a_new_relayer_pays_in_the_coin_that_its_operator_chose() {
    let chain = Chain::charging("0.0025", None);
    let net = &chain.net;
    let init = ["relay", "init", "--home", "first", "--node", &chain.proxy];
    assert_has(&net.error(0, &init), &["ibc/C4CF, ustake", "--denom"]);
    net.text(0, &[&init[..], &["--denom", "ustake"]].concat());

    let file = format!(
        "[relayer]\nhome = 'second'\n[[groups]]\nname = 'A'\nseats = [{{ name = 'Sam', wallet = '{}' }}]",
        net.address(1)
    );
    std::fs::write(net.folder.path().join("a.toml"), file).unwrap();
    net.text(0, &["deploy", "a.toml", "--node", &chain.proxy]);
    for home in ["first", "second"] {
        let settings = std::fs::read_to_string(net.folder.path().join(home).join("relay.toml"));
        assert_has(
            &settings.unwrap(),
            &["\ndenom = \"ustake\"", "\ngas_price = \"0.0025\""],
        );
    }
}

#[test]
fn relay_check_counts_votes_and_budgets_at_the_price_that_the_relayer_pays() {
    let chain = Chain::charging("0.1", None);
    let net = &chain.net;
    operator::prepared(net);
    operator::run(net, &["relay", "init"]).text();
    let check = |budget: &str| {
        let mut command = operator::command(net, &["relay", "check"]);
        command.env("FOLKMOOT_GAS_PRICE", "0.001");
        CommandOutput::of(&command.env("FOLKMOOT_BUDGET", budget).output().unwrap())
    };
    let said = check("3000000").text();
    let (before, after) = said.split_once(" ustake: enough to submit ").unwrap();
    let balance: u128 = before.rsplit(' ').next().unwrap().parse().unwrap();
    // A vote takes 240,000 gas, at 110% of the chain's price.
    assert!(
        after.starts_with(&format!("{} ", balance / 26_400)),
        "{said}"
    );
    assert_has(&said, &["can cost at most 3000000 ustake a day"]);

    let said = check("20000");
    assert_ne!(said.code, 0);
    assert_has(&said.stdout, &["budget of 20000ustake", "raise `budget`"]);
}
