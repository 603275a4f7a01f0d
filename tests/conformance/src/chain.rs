//! A raw JSON-RPC client. It doesn't retry or repair responses, so tests see exactly what a node sent.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::proto::cosmos::auth::v1beta1::{
    BaseAccount, QueryAccountRequest, QueryAccountResponse,
};
use prost::Message;
use serde_json::{Value, json};

use crate::draft::Person;

/// How long to wait for a transaction's inclusion, or for a block.
const INCLUSION: Duration = Duration::from_secs(30);
const LOOK_AGAIN: Duration = Duration::from_millis(100);

/// A client for one chain under test.
#[derive(Debug)]
pub struct Chain {
    /// The node's RPC URL.
    pub rpc: String,
    /// The chain ID that transactions are signed for.
    pub id: String,
    /// Funded accounts, in the same order on both chains.
    pub people: Vec<Person>,
    http: reqwest::Client,
}

impl Chain {
    /// Creates a client for the node at `rpc`.
    #[must_use]
    pub fn new(rpc: String, id: String, people: Vec<Person>) -> Self {
        Self {
            rpc,
            id,
            people,
            http: folkmoot_outbound::tls::http_client()
                .build()
                .expect("the default settings are valid"),
        }
    }

    /// Posts `body` unchanged. Returns an object with the status in `http`, whether the content type is JSON in `json`,
    /// and the response in `body`, parsed if possible.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn post(&self, body: &str) -> Result<Value> {
        let request = self.http.post(&self.rpc);
        let request = request.header("content-type", "application/json");
        read(request.body(body.to_owned()).send().await?).await
    }

    /// Sends a GET request for a path such as `/status`.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn get(&self, path: &str) -> Result<Value> {
        read(self.http.get(format!("{}{path}", self.rpc)).send().await?).await
    }

    /// Sends a request with extra headers, as a browser does. Returns the status and the CORS headers.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn cors(&self, method: &str, headers: &[(&str, &str)]) -> Result<Value> {
        let method = reqwest::Method::from_bytes(method.as_bytes())?;
        let mut request = self.http.request(method, &self.rpc);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let answer = request.send().await?;
        let header = |name: &str| {
            let value = answer.headers().get(name);
            value.map_or(Value::Null, |value| {
                Value::from(value.to_str().unwrap_or_default())
            })
        };
        Ok(json!({
            "http": answer.status().as_u16(),
            "origin": header("access-control-allow-origin"),
            "methods": header("access-control-allow-methods"),
            "headers": header("access-control-allow-headers"),
        }))
    }

    /// Calls a JSON-RPC method, and returns the whole response as [`Chain::post`] does.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn call(&self, method: &str, params: &Value) -> Result<Value> {
        let body = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        self.post(&body.to_string()).await
    }

    /// Calls a JSON-RPC method, and returns only its result.
    ///
    /// # Errors
    /// Fails if the response has no result.
    pub async fn result(&self, method: &str, params: &Value) -> Result<Value> {
        let answer = self.call(method, params).await?;
        let result = &answer["body"]["result"];
        ensure!(!result.is_null(), "{method} {params}: {answer}");
        Ok(result.clone())
    }

    /// Sends an ABCI query.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn query(&self, path: &str, data: &[u8]) -> Result<Value> {
        let params = json!({"path": path, "data": hex::encode(data), "prove": false});
        self.call("abci_query", &params).await
    }

    /// Sends an ABCI query and decodes the response. Returns `None` if the application returned an error.
    ///
    /// # Errors
    /// Fails if the node does not respond, or the response can't be decoded.
    pub async fn ask<A: Message + Default>(
        &self,
        path: &str,
        asked: &impl Message,
    ) -> Result<Option<A>> {
        let answer = self.query(path, &asked.encode_to_vec()).await?;
        let response = &answer["body"]["result"]["response"];
        if response["code"] != 0 {
            return Ok(None);
        }
        let bytes = BASE64_STANDARD.decode(response["value"].as_str().unwrap_or_default())?;
        Ok(Some(A::decode(bytes.as_slice()).context(path.to_owned())?))
    }

    /// Fetches an account's current number and sequence.
    ///
    /// # Errors
    /// Fails if the account doesn't exist.
    pub async fn account(&self, address: &str) -> Result<BaseAccount> {
        let asked = QueryAccountRequest {
            address: address.to_owned(),
        };
        let path = "/cosmos.auth.v1beta1.Query/Account";
        let answer: Option<QueryAccountResponse> = self.ask(path, &asked).await?;
        let any = answer.and_then(|answer| answer.account);
        let any = any.with_context(|| format!("account {address}"))?;
        Ok(BaseAccount::decode(any.value.as_slice())?)
    }

    /// Sends a transaction with an RPC method such as `broadcast_tx_sync`.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn broadcast(&self, method: &str, tx: &[u8]) -> Result<Value> {
        self.call(method, &json!({"tx": BASE64_STANDARD.encode(tx)}))
            .await
    }

    /// Waits for a transaction to be included, and returns the `tx` response.
    ///
    /// # Errors
    /// Times out after 30 seconds.
    pub async fn included(&self, hash: &str) -> Result<Value> {
        let from = Instant::now();
        let hash = BASE64_STANDARD.encode(hex::decode(hash)?);
        loop {
            let answer = self.call("tx", &json!({"hash": hash})).await?;
            if answer["body"].get("result").is_some() {
                return Ok(answer);
            }
            if from.elapsed() > INCLUSION {
                bail!("{hash} is in no block after {INCLUSION:?}: {answer}");
            }
            tokio::time::sleep(LOOK_AGAIN).await;
        }
    }

    /// Returns the latest block height.
    ///
    /// # Errors
    /// Fails if the node does not respond.
    pub async fn height(&self) -> Result<u64> {
        let status = self.result("status", &json!({})).await?;
        let height = status["sync_info"]["latest_block_height"].as_str();
        Ok(height.unwrap_or_default().parse()?)
    }

    /// Waits until there is a new block and queries reflect its state.
    ///
    /// # Errors
    /// Times out after 30 seconds.
    pub async fn pass_block(&self) -> Result<()> {
        self.reach(self.height().await? + 2).await
    }

    /// Waits until the chain reaches `height`.
    ///
    /// # Errors
    /// Times out after 30 seconds.
    pub async fn reach(&self, height: u64) -> Result<()> {
        let from = Instant::now();
        while self.height().await? < height {
            ensure!(
                from.elapsed() < INCLUSION,
                "no block {height} after {INCLUSION:?}"
            );
            tokio::time::sleep(LOOK_AGAIN).await;
        }
        Ok(())
    }
}

async fn read(answer: reqwest::Response) -> Result<Value> {
    let status = answer.status().as_u16();
    let kind = answer.headers().get("content-type");
    let kind = kind.map(|kind| kind.to_str().unwrap_or_default().to_owned());
    let text = answer.text().await?;
    let body = serde_json::from_str(&text).unwrap_or_else(|_| Value::from(text.trim()));
    let is_json = kind.is_some_and(|kind| kind.starts_with("application/json"));
    Ok(json!({"http": status, "json": is_json, "body": body}))
}
