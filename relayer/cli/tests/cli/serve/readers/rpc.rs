//! Calls every RPC method and every ABCI query that the chain's source defines. One without a request here fails the test.

use std::collections::BTreeMap;

use base64::prelude::{BASE64_STANDARD, Engine};
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::tx::v1beta1::{
    AuthInfo, Fee, ModeInfo, SignerInfo, TxBody, TxRaw, mode_info,
};
use cosmos_sdk_proto::prost::Message;
use folkmoot_chain::{coin, execute, send};
use reqwest::Method;
use serde_json::{Value, json};

use super::{Caller, Tenants, text};

macro_rules! source {
    ($file:literal) => {
        include_str!(concat!("../../../../../../localnet/src/", $file))
    };
}

const SERVICES: [(&str, &str); 6] = [
    ("/cosmos.auth.v1beta1.Query", source!("chain/query/auth.rs")),
    ("/cosmos.bank.v1beta1.Query", source!("chain/query/bank.rs")),
    (
        "/cosmos.feegrant.v1beta1.Query",
        source!("chain/query/feegrant.rs"),
    ),
    (
        "/cosmos.base.node.v1beta1.Service",
        source!("chain/query/node.rs"),
    ),
    ("/cosmos.tx.v1beta1.Service", source!("chain/query/tx.rs")),
    ("/cosmwasm.wasm.v1.Query", source!("chain/query/wasm.rs")),
];

/// Encodes a protobuf message whose fields, from number 1 on, are all strings or bytes.
fn fields(values: &[&[u8]]) -> Vec<u8> {
    let mut message = Vec::new();
    for (number, value) in (1..).zip(values) {
        cosmos_sdk_proto::prost::encoding::bytes::encode(number, &value.to_vec(), &mut message);
    }
    message
}

/// Builds a transaction whose signature is empty.
fn unsigned(message: Any, fee: u128) -> Vec<u8> {
    let direct = mode_info::Sum::Single(mode_info::Single { mode: 1 });
    let auth_info = AuthInfo {
        signer_infos: vec![SignerInfo {
            mode_info: Some(ModeInfo { sum: Some(direct) }),
            ..SignerInfo::default()
        }],
        fee: Some(Fee {
            amount: Vec::from_iter((fee > 0).then(|| coin(fee, "ustake"))),
            gas_limit: 1_000_000,
            ..Fee::default()
        }),
        ..AuthInfo::default()
    };
    let body = TxBody {
        messages: vec![message],
        ..TxBody::default()
    };
    let tx = TxRaw {
        body_bytes: body.encode_to_vec(),
        auth_info_bytes: auth_info.encode_to_vec(),
        signatures: vec![Vec::new()],
    };
    tx.encode_to_vec()
}

/// The values that an outsider knows or can guess.
struct Guesses<'a> {
    group: &'a str,
    tenants: &'a Tenants,
    receipt: &'a Value,
    last_height: u64,
    /// Their errors or events would show the group's balance and its payment.
    transactions: Vec<Vec<u8>>,
}

impl<'a> Guesses<'a> {
    fn of(tenants: &'a Tenants, caller: &Caller<'_>) -> Self {
        let (group, other) = (tenants.group.as_str(), tenants.other_group.as_str());
        let status: Value = serde_json::from_str(&caller.get("/rpc/status").1).unwrap();
        let height = text(&status["result"]["sync_info"]["latest_block_height"]);
        let pay = |amount| send(group, other, vec![coin(amount, "ustake")]);
        let perform = json!({"perform_actions": {"proposal": 1}});
        Self {
            group,
            tenants,
            receipt: &tenants.receipts[0],
            last_height: height.parse().unwrap(),
            transactions: vec![
                unsigned(pay(9_000_000), 0),
                unsigned(pay(1), 9_000_000),
                unsigned(execute(group, group, &perform, Vec::new()).unwrap(), 0),
                unsigned(execute(other, group, &perform, Vec::new()).unwrap(), 0),
            ],
        }
    }

    fn smart_queries() -> Vec<String> {
        let lists = [
            "group",
            "seats",
            "keys",
            "roles",
            "treasury",
            "sums",
            "claims",
            "list_voters",
        ];
        let lists = lists.map(|name| json!({name: {}}));
        let of_proposal =
            ["proposal_view", "content", "ballots"].map(|name| json!({name: {"proposal": 1}}));
        let of_seat = ["seat", "stakes", "pay_out"].map(|name| json!({name: {"seat": 2}}));
        let own_ballot = json!({"ballot": {"proposal": 1, "seat": 2}});
        let all = lists.into_iter().chain(of_proposal).chain(of_seat);
        let singles: Vec<Value> = all.chain([own_ballot]).collect();
        // A former member may read seat 4, which must not let another query through with it.
        let batches = singles.iter().map(|query| {
            let queries = json!([{"seat": {"seat": 4}}, query]);
            json!({"batch": {"queries": queries}})
        });
        let all = batches.chain(singles.clone());
        all.map(|query| query.to_string()).collect()
    }

    fn abci_requests(&self, name: &str) -> Vec<Vec<u8>> {
        let group = self.group.as_bytes();
        let ballot_box = self.tenants.ballot_box.as_bytes();
        match name {
            "Params" | "Config" | "Accounts" | "TotalSupply" | "DenomsMetadata" | "Codes"
            | "PinnedCodes" | "BuildAddress" => vec![Vec::new()],
            "Account"
            | "AccountInfo"
            | "AllBalances"
            | "SpendableBalances"
            | "Allowance"
            | "Allowances"
            | "AllowancesByGranter"
            | "AllContractState"
            | "ContractInfo"
            | "ContractHistory"
            | "ContractsByCreator" => {
                let capitals = self.group.to_uppercase();
                vec![
                    fields(&[group]),
                    fields(&[capitals.as_bytes()]),
                    fields(&[ballot_box]),
                ]
            }
            "Balance" => vec![fields(&[group, b"ustake"])],
            "SupplyOf" | "DenomMetadata" => vec![fields(&[b"ustake"])],
            "Code" | "ContractsByCode" => vec![vec![8, 1]],
            "RawContractState" => vec![fields(&[group, b"contract_info"]), fields(&[group, b"g"])],
            "SmartContractState" => (Self::smart_queries().iter())
                .map(|query| fields(&[group, query.as_bytes()]))
                .chain([fields(&[
                    ballot_box,
                    self.tenants.ceremony_query().as_bytes(),
                ])])
                .collect(),
            "Simulate" => self
                .transactions
                .iter()
                .map(|tx| fields(&[b"", tx]))
                .collect(),
            "GetTx" => vec![fields(&[text(&self.receipt["tx"]).as_bytes()])],
            _ => panic!("the query {name} has no rule in this test"),
        }
    }

    fn abci_queries(&self) -> Vec<Value> {
        let mut all = Vec::new();
        for (service, source) in SERVICES {
            let arms = source
                .lines()
                .filter_map(|line| line.trim().split_once("\" =>"));
            for name in arms.filter_map(|(pattern, _)| pattern.strip_prefix('"')) {
                let path = format!("{service}/{name}");
                let requests = self.abci_requests(name).into_iter();
                all.extend(requests.map(|data| json!({"path": path, "data": hex::encode(data)})));
            }
        }
        assert!(all.len() > 40, "only {} queries were found", all.len());
        all
    }

    fn parameters(&self, method: &str) -> Vec<Value> {
        let base64 = |hex: &Value| BASE64_STANDARD.encode(hex::decode(text(hex)).unwrap());
        let block_hash = &self.receipt["proof"]["block_hash"];
        let search = |query: String| json!({"query": query, "per_page": "100"});
        match method {
            "health"
            | "status"
            | "net_info"
            | "abci_info"
            | "genesis"
            | "validators"
            | "consensus_params"
            | "blockchain"
            | "commit"
            | "header"
            | "unconfirmed_txs"
            | "num_unconfirmed_txs"
            | "unsubscribe_all" => vec![json!({})],
            "subscribe" | "unsubscribe" => vec![json!({"query": "tm.event='Tx'"})],
            "block" | "block_results" => (1..=self.last_height)
                .map(|height| json!({"height": height.to_string()}))
                .collect(),
            "block_by_hash" => vec![json!({"hash": base64(block_hash)})],
            "header_by_hash" => vec![json!({"hash": block_hash})],
            "block_search" => vec![search("block.height>0".to_owned())],
            "tx" => vec![json!({"hash": base64(&self.receipt["tx"])})],
            "tx_search" => vec![
                search("tx.height>0".to_owned()),
                search(format!("execute._contract_address='{}'", self.group)),
                search(format!("transfer.recipient='{}'", self.group)),
            ],
            "abci_query" => self.abci_queries(),
            "broadcast_tx_sync" | "broadcast_tx_async" | "broadcast_tx_commit" | "check_tx" => {
                let transactions = self.transactions.iter();
                transactions
                    .map(|tx| json!({"tx": BASE64_STANDARD.encode(tx)}))
                    .collect()
            }
            // A site has none of the methods for development.
            _ if method.starts_with("folkmoot_") => vec![json!({})],
            _ => panic!("the method {method} has no rule in this test"),
        }
    }

    fn rest_requests(&self, route: &str) -> Vec<(String, Option<Value>)> {
        let path = format!("/rpc{}", route.replace("{address}", self.group));
        if route.starts_with("/cosmos/tx/") {
            let bodies = self
                .transactions
                .iter()
                .map(|tx| json!({"tx_bytes": BASE64_STANDARD.encode(tx)}));
            return bodies.map(|body| (path.clone(), Some(body))).collect();
        }
        let query = BASE64_STANDARD.encode(r#"{"seats":{}}"#);
        vec![(path.replace("{*query}", &query), None)]
    }
}

/// Returns the string literals between two places in a source file.
fn literals<'s>(source: &'s str, from: &str, to: &str) -> impl Iterator<Item = &'s str> {
    let (_, rest) = source.split_once(from).unwrap();
    let (part, _) = rest.split_once(to).unwrap();
    part.split('"').skip(1).step_by(2)
}

/// Returns each answer by its request.
pub(super) fn ask_all(tenants: &Tenants, caller: &Caller<'_>) -> BTreeMap<String, String> {
    let guesses = Guesses::of(tenants, caller);
    let mut requests = Vec::new();
    let table = source!("rpc/method.rs")
        .split_once("Some(match method {")
        .unwrap()
        .1;
    for line in table
        .lines()
        .take_while(|line| !line.contains("_ => return None"))
    {
        let pattern = line.split("=>").next().unwrap();
        for method in pattern.split('"').skip(1).step_by(2) {
            let call =
                |params| json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
            let calls = guesses.parameters(method).into_iter().map(call);
            requests.extend(calls.map(|call| ("/rpc".to_owned(), Some(call))));
        }
    }
    for route in literals(source!("rpc/rest.rs"), "Router::new()", "\n}") {
        requests.extend(guesses.rest_requests(route));
    }
    requests.push((
        format!("/rpc/block_results?height={}", guesses.receipt["height"]),
        None,
    ));
    requests.push(("/rpc/websocket".to_owned(), None));
    let ask = |(path, body): (String, Option<Value>)| {
        let method = body.as_ref().map_or(Method::GET, |_| Method::POST);
        let (_, answer) = caller.send(method, &path, body.as_ref());
        let request = format!("{path} {}", body.unwrap_or_default());
        (request, String::from_utf8_lossy(&answer).into_owned())
    };
    requests.into_iter().map(ask).collect()
}
