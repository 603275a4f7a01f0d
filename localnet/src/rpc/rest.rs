//! The Cosmos SDK REST routes that browser wallets use, implemented on top of the RPC methods.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::routing::{get, post};
use axum::{Json, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use cosmos_sdk_proto::cosmos::auth::v1beta1::{
    BaseAccount, QueryAccountRequest, QueryAccountResponse,
};
use cosmos_sdk_proto::cosmos::bank::v1beta1::{QueryAllBalancesRequest, QueryAllBalancesResponse};
use cosmos_sdk_proto::cosmos::crypto::secp256k1::PubKey;
use cosmos_sdk_proto::cosmos::tx::v1beta1::{SimulateRequest, SimulateResponse};
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    QuerySmartContractStateRequest, QuerySmartContractStateResponse,
};
use prost::Message;
use serde_json::{Value, json};

use super::backend::Backend;
use super::method::{Method, ParamEncoding};
use super::state::{Node, ServerState};

type Failure = (StatusCode, Json<Value>);
type Answer = Result<Json<Value>, Failure>;

pub(super) fn routes<B: Backend>() -> Router<Arc<ServerState<B>>> {
    Router::new()
        .route("/cosmos/base/tendermint/v1beta1/node_info", get(node_info))
        .route("/cosmos/auth/v1beta1/accounts/{address}", get(account))
        .route("/cosmos/bank/v1beta1/balances/{address}", get(balances))
        .route(
            "/cosmos/bank/v1beta1/spendable_balances/{address}",
            get(balances),
        )
        .route("/cosmos/tx/v1beta1/simulate", post(simulate))
        .route("/cosmos/tx/v1beta1/txs", post(broadcast))
        .route(
            "/cosmwasm/wasm/v1/contract/{address}/smart/{*query}",
            get(smart),
        )
}

/// Builds an error with a gRPC status code. Wallets treat "not found" as a new account.
fn failure(message: impl ToString) -> Failure {
    let message = message.to_string();
    let (status, code) = if message.contains("code = NotFound") {
        (StatusCode::NOT_FOUND, 5)
    } else {
        (StatusCode::BAD_REQUEST, 3)
    };
    (
        status,
        Json(json!({ "code": code, "message": message, "details": [] })),
    )
}

async fn call<B: Backend>(node: &Node<B>, name: &str, params: Value) -> Result<Value, Failure> {
    node.0
        .call(Method::parse(name, params, ParamEncoding::Http).map_err(failure)?)
        .await
        .map_err(failure)
}

async fn query<B: Backend, R: Message + Default>(
    node: &Node<B>,
    path: &str,
    request: impl Message,
) -> Result<R, Failure> {
    let answer = call(
        node,
        "abci_query",
        json!({ "path": path, "data": hex::encode(request.encode_to_vec()) }),
    )
    .await?;
    let text = |key: &str| answer["response"][key].as_str().unwrap_or_default();
    if answer["response"]["code"] != 0 {
        return Err(failure(text("log")));
    }
    R::decode(bytes(text("value"))?.as_slice()).map_err(failure)
}

fn bytes(base64: &str) -> Result<Vec<u8>, Failure> {
    BASE64_STANDARD
        .decode(base64.replace('-', "+").replace('_', "/"))
        .map_err(failure)
}

fn tx_bytes(body: &[u8]) -> Result<Vec<u8>, Failure> {
    let body: Value = serde_json::from_slice(body).map_err(failure)?;
    bytes(
        body["tx_bytes"]
            .as_str()
            .ok_or_else(|| failure("the body has no tx_bytes"))?,
    )
}

async fn node_info<B: Backend>(node: Node<B>) -> Answer {
    Ok(Json(
        json!({ "default_node_info": call(&node, "status", json!({})).await?["node_info"] }),
    ))
}

async fn account<B: Backend>(node: Node<B>, Path(address): Path<String>) -> Answer {
    let found: QueryAccountResponse = query(
        &node,
        "/cosmos.auth.v1beta1.Query/Account",
        QueryAccountRequest { address },
    )
    .await?;
    let any = found.account.unwrap_or_default();
    let account = BaseAccount::decode(any.value.as_slice()).map_err(failure)?;
    let key = account.pub_key.and_then(|any| {
        let PubKey { key } = PubKey::decode(any.value.as_slice()).ok()?;
        Some(json!({ "@type": any.type_url, "key": BASE64_STANDARD.encode(key) }))
    });
    Ok(Json(json!({ "account": {
        "@type": any.type_url, "address": account.address, "pub_key": key,
        "account_number": account.account_number.to_string(), "sequence": account.sequence.to_string(),
    }})))
}

async fn balances<B: Backend>(node: Node<B>, Path(address): Path<String>) -> Answer {
    let request = QueryAllBalancesRequest {
        address,
        ..Default::default()
    };
    let found: QueryAllBalancesResponse =
        query(&node, "/cosmos.bank.v1beta1.Query/AllBalances", request).await?;
    let coins: Vec<Value> = found
        .balances
        .iter()
        .map(|coin| json!({ "denom": coin.denom, "amount": coin.amount }))
        .collect();
    Ok(Json(
        json!({ "balances": coins, "pagination": { "next_key": null, "total": coins.len().to_string() } }),
    ))
}

async fn simulate<B: Backend>(node: Node<B>, body: Bytes) -> Answer {
    let request = SimulateRequest {
        tx_bytes: tx_bytes(&body)?,
        ..Default::default()
    };
    let found: SimulateResponse =
        query(&node, "/cosmos.tx.v1beta1.Service/Simulate", request).await?;
    let gas = found.gas_info.unwrap_or_default();
    Ok(Json(
        json!({ "gas_info": { "gas_wanted": gas.gas_wanted.to_string(), "gas_used": gas.gas_used.to_string() } }),
    ))
}

async fn broadcast<B: Backend>(node: Node<B>, body: Bytes) -> Answer {
    let taken = call(
        &node,
        "broadcast_tx_sync",
        json!({ "tx": BASE64_STANDARD.encode(tx_bytes(&body)?) }),
    )
    .await?;
    Ok(Json(json!({ "tx_response": {
        "height": "0", "txhash": taken["hash"], "code": taken["code"], "codespace": taken["codespace"], "raw_log": taken["log"],
    }})))
}

async fn smart<B: Backend>(
    node: Node<B>,
    Path((address, asked)): Path<(String, String)>,
) -> Answer {
    let request = QuerySmartContractStateRequest {
        address,
        query_data: bytes(&asked)?,
    };
    let found: QuerySmartContractStateResponse =
        query(&node, "/cosmwasm.wasm.v1.Query/SmartContractState", request).await?;
    Ok(Json(
        json!({ "data": serde_json::from_slice::<Value>(&found.data).map_err(failure)? }),
    ))
}
