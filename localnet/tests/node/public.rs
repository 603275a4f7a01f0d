//! The limits on calls through the routes that a site puts on the internet.

use cosmos_sdk_proto::cosmos::tx::v1beta1::SimulateRequest;
use cosmos_sdk_proto::cosmwasm::wasm::v1::QuerySmartContractStateRequest;
use folkmoot_chain::read_rule::ChainReader;
use prost::Message;
use tendermint_rpc::Order;
use tendermint_rpc::client::Client;
use tendermint_rpc::query::Query;

use crate::common::client::HttpClient;
use crate::common::contract::{Ask, Do};
use crate::common::{Draft, Net, execute};

async fn public(net: &Net) -> HttpClient {
    let routes = net.handle.caller().expect("it runs").public_routes();
    let routes = routes.layer(axum::Extension(ChainReader::unrestricted()));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await;
    let listener = listener.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    tokio::spawn(axum::serve(listener, routes).into_future());
    HttpClient::new(url.as_str())
}

async fn log_of(client: &HttpClient, path: &str, request: &impl Message) -> String {
    let (path, data) = (Some(path.to_owned()), request.encode_to_vec());
    let answer = client.abci_query(path, data, None, false).await;
    answer.expect("an answer").log
}

#[tokio::test]
async fn a_public_simulation_has_less_gas_than_a_private_one() {
    let net = Net::start().await;
    let (ann, public) = (net.person(0), public(&net).await);
    let counter = net.counter(&ann, 0).await;
    let path = "/cosmos.tx.v1beta1.Service/Simulate";
    // Writing a byte costs 30 gas.
    for (bytes, is_refused) in [(600_000, false), (700_000, true)] {
        let key = "key".to_owned();
        let draft = Draft::of(&execute(&ann, &counter, &Do::Store { key, bytes }));
        let request = SimulateRequest {
            tx_bytes: net.sign(&ann, draft).await,
            ..Default::default()
        };
        let log = log_of(&public, path, &request).await;
        assert_eq!(log.contains("out of gas"), is_refused, "{log}");
        assert_eq!(log.contains("20000000"), is_refused, "{log}");
        assert_eq!(log_of(&net.client, path, &request).await, "");
    }
}

#[tokio::test]
async fn a_public_query_has_less_gas_than_a_private_one() {
    let net = Net::start().await;
    let (ann, public) = (net.person(0), public(&net).await);
    let request = QuerySmartContractStateRequest {
        address: net.counter(&ann, 0).await,
        query_data: serde_json::to_vec(&Ask::Forever {}).unwrap(),
    };
    let path = "/cosmwasm.wasm.v1.Query/SmartContractState";
    let log = log_of(&public, path, &request).await;
    assert!(log.contains("20000000"), "{log}");
    let log = log_of(&net.client, path, &request).await;
    assert!(log.contains("out of gas") && !log.contains("20000000"));
}

#[tokio::test]
async fn a_long_search_is_refused() {
    let net = Net::start().await;
    let public = public(&net).await;
    for (conditions, is_refused) in [(2, false), (100, true)] {
        let query = (1..conditions).fold(Query::gte("tx.height", 0), |query, _| {
            query.and_gte("tx.height", 0)
        });
        let order = || Order::Ascending;
        let txs = public.tx_search(query.clone(), false, 1, 1, order()).await;
        let blocks = public.block_search(query, 1, 1, order()).await;
        for error in [txs.err(), blocks.err()] {
            let error = error.map(|error| error.to_string()).unwrap_or_default();
            assert_eq!(error.contains("the limit is 512"), is_refused, "{error}");
        }
    }
}

#[tokio::test]
async fn a_transaction_cannot_skip_the_queue_by_not_waiting_for_its_answer() {
    let net = Net::start().await;
    let answer = public(&net).await.broadcast_tx_async(*b"junk").await;
    assert!(answer.unwrap().code.is_err());
}
